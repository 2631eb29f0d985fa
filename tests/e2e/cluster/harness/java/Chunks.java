import io.pravega.segmentstore.server.host.StorageLoader;
import io.pravega.segmentstore.server.store.ServiceBuilder;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import io.pravega.segmentstore.storage.SimpleStorageFactory;
import io.pravega.segmentstore.storage.StorageLayoutType;
import io.pravega.segmentstore.storage.chunklayer.ChunkHandle;
import io.pravega.segmentstore.storage.chunklayer.ChunkStorage;
import java.io.ByteArrayInputStream;
import java.util.concurrent.Executors;

/** `Chunks create|read NAME` creates a small chunk, or prints a chunk if it exists, in the storage that the system properties select. */
public class Chunks {
    public static void main(String[] arguments) throws Exception {
        ServiceBuilderConfig config = ServiceBuilderConfig.builder().include(System.getProperties()).build();
        String type = System.getProperty("pravegaservice.storage.impl.name");
        ChunkStorage storage = ((SimpleStorageFactory) new StorageLoader().load(new ServiceBuilder.ConfigSetupHelper(config), type,
                StorageLayoutType.CHUNKED_STORAGE, Executors.newScheduledThreadPool(1, task -> {
                    Thread thread = new Thread(task);
                    thread.setDaemon(true);
                    return thread;
                }))).createChunkStorage();
        String name = arguments[1];
        if (arguments[0].equals("create")) {
            storage.createWithContent(name, 1, new ByteArrayInputStream(new byte[1])).get();
        } else if (storage.exists(name).get()) {
            byte[] data = new byte[(int) storage.getInfo(name).get().getLength()];
            storage.read(ChunkHandle.readHandle(name), 0, data.length, data, 0).get();
            System.out.write(data);
            System.out.flush();
        }
        System.exit(0);
    }
}
