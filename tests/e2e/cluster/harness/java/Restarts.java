import io.pravega.common.util.ByteArraySegment;
import io.pravega.segmentstore.contracts.SegmentType;
import io.pravega.segmentstore.contracts.StreamSegmentInformation;
import io.pravega.segmentstore.contracts.StreamSegmentStore;
import io.pravega.segmentstore.server.host.StorageLoader;
import io.pravega.segmentstore.server.store.ServiceBuilder;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import io.pravega.segmentstore.storage.DurableDataLog;
import io.pravega.segmentstore.storage.DurableDataLogFactory;
import io.pravega.segmentstore.storage.StorageLayoutType;
import io.pravega.segmentstore.storage.mocks.InMemoryDurableDataLogFactory;
import java.time.Duration;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * `Restarts LEDGERS...` starts one segment container on the storage that the system properties select, with its log in memory. Before each
 * start, the epoch of the log rises as it would with that many ledgers. Each start writes a segment, and checks the earlier ones.
 */
public class Restarts {
    static final Duration TIMEOUT = Duration.ofMinutes(2);
    static final int BYTES = 1000;
    static final DurableDataLogFactory LOG = new InMemoryDurableDataLogFactory(Executors.newScheduledThreadPool(1)) {
        @Override
        public void close() {
            // The log outlasts a restart.
        }
    };

    static void run(int start, int ledgers) throws Exception {
        for (int ledger = 0; ledger < ledgers; ledger++) {
            try (DurableDataLog log = LOG.createDurableDataLog(0)) {
                log.initialize(TIMEOUT);
            }
        }
        String type = System.getProperty("pravegaservice.storage.impl.name");
        ServiceBuilder server = ServiceBuilder.newInMemoryBuilder(ServiceBuilderConfig.builder().include(System.getProperties()).build())
                .withDataLogFactory(setup -> LOG)
                .withStorageFactory(setup -> new StorageLoader().load(setup, type, StorageLayoutType.CHUNKED_STORAGE, setup.getStorageExecutor()));
        long began = System.nanoTime();
        server.initialize();
        System.out.printf("started after %d ledgers in %d ms%n", ledgers, (System.nanoTime() - began) / 1_000_000);
        StreamSegmentStore store = server.createStreamSegmentService();
        store.createStreamSegment("scope/stream/" + start, SegmentType.STREAM_SEGMENT, null, TIMEOUT).get();
        store.append("scope/stream/" + start, new ByteArraySegment(new byte[BYTES]), null, TIMEOUT).get();
        for (int number = 0; number <= start; number++) {
            String name = "scope/stream/" + number;
            while (((StreamSegmentInformation) store.getStreamSegmentInfo(name, TIMEOUT).get()).getStorageLength() != BYTES) Thread.sleep(20);
        }
        // Closing the whole server would wait for the timers of Pravega 0.10.
        ServiceBuilder.ComponentSetup parts = new ServiceBuilder.ComponentSetup(server);
        parts.getContainerRegistry().close();
        parts.getStorageExecutor().shutdownNow();
        parts.getStorageExecutor().awaitTermination(10, TimeUnit.SECONDS);
    }

    public static void main(String[] arguments) {
        try {
            for (int start = 0; start < arguments.length; start++) run(start, Integer.parseInt(arguments[start]));
        } catch (Exception failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
