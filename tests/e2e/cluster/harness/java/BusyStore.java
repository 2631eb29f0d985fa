import io.pravega.common.util.ByteArraySegment;
import io.pravega.segmentstore.contracts.SegmentType;
import io.pravega.segmentstore.contracts.StreamSegmentInformation;
import io.pravega.segmentstore.contracts.StreamSegmentStore;
import io.pravega.segmentstore.server.host.StorageLoader;
import io.pravega.segmentstore.server.store.ServiceBuilder;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import io.pravega.segmentstore.storage.StorageLayoutType;
import io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperConfig;
import io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperLogFactory;
import java.time.Duration;
import java.util.Scanner;
import java.util.UUID;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;
import org.apache.zookeeper.CreateMode;

/**
 * Runs the segment containers on bookies and on the storage that the system properties select, and registers as a segment store.
 * For each line of its input, it writes, merges, truncates and deletes segments, and then prints "flushed". The line "append" only
 * extends an existing chunk. It stops at the end of the input.
 */
public class BusyStore {
    static final Duration TIMEOUT = Duration.ofMinutes(1);
    static final int BYTES = 1000;

    static void write(StreamSegmentStore store, String name) throws Exception {
        store.createStreamSegment(name, SegmentType.STREAM_SEGMENT, null, TIMEOUT).get();
        store.append(name, new ByteArraySegment(new byte[BYTES]), null, TIMEOUT).get();
        awaitFlush(store, name, BYTES);
    }

    static void awaitFlush(StreamSegmentStore store, String name, long bytes) throws Exception {
        while (((StreamSegmentInformation) store.getStreamSegmentInfo(name, TIMEOUT).get()).getStorageLength() != bytes) Thread.sleep(20);
    }

    /** Returns the name of a segment that remains. */
    static String work(StreamSegmentStore store) throws Exception {
        String name = "scope/stream/" + UUID.randomUUID();
        String transaction = name + "#transaction." + "0".repeat(32);
        for (String one : new String[] {name, transaction, name + "-deleted"}) write(store, one);
        store.mergeStreamSegment(name, transaction, TIMEOUT).get();
        awaitFlush(store, name, 2 * BYTES);
        store.truncateStreamSegment(name, BYTES + 1, TIMEOUT).get();
        store.deleteStreamSegment(name + "-deleted", TIMEOUT).get();
        write(store, name + "-kept");
        return name + "-kept";
    }

    public static void main(String[] arguments) {
        // Each flush of the storage metadata causes another one, so a shorter time would fill the storage with journals.
        System.setProperty("writer.flush.threshold.milliseconds", "1000");
        try (CuratorFramework zookeeper = CuratorFrameworkFactory.builder().connectString(System.getProperty("pravegaservice.zk.connect.uri"))
                     .namespace("pravega/" + System.getProperty("pravegaservice.clusterName")).retryPolicy(new RetryOneTime(0)).build()) {
            zookeeper.start();
            String type = System.getProperty("pravegaservice.storage.impl.name");
            ServiceBuilder server = ServiceBuilder.newInMemoryBuilder(ServiceBuilderConfig.builder().include(System.getProperties()).build())
                    .withDataLogFactory(setup -> new BookKeeperLogFactory(setup.getConfig(BookKeeperConfig::builder), zookeeper, setup.getCoreExecutor()))
                    .withStorageFactory(setup -> new StorageLoader().load(setup, type, StorageLayoutType.CHUNKED_STORAGE, setup.getStorageExecutor()));
            server.initialize();
            zookeeper.create().creatingParentsIfNeeded().withMode(CreateMode.EPHEMERAL).forPath("/cluster/hosts/busy");
            StreamSegmentStore store = server.createStreamSegmentService();
            String kept = null;
            for (Scanner input = new Scanner(System.in); input.hasNextLine();) {
                if (input.nextLine().equals("append")) {
                    awaitFlush(store, kept, store.append(kept, new ByteArraySegment(new byte[BYTES]), null, TIMEOUT).get());
                } else {
                    kept = work(store);
                }
                System.out.println("flushed");
            }
        } catch (Exception failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
