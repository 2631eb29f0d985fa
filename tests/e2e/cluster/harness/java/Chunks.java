import io.pravega.segmentstore.server.host.StorageLoader;
import io.pravega.segmentstore.server.store.ServiceBuilder;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import io.pravega.segmentstore.storage.SimpleStorageFactory;
import io.pravega.segmentstore.storage.StorageLayoutType;
import io.pravega.segmentstore.storage.chunklayer.ChunkHandle;
import io.pravega.segmentstore.storage.chunklayer.ChunkStorage;
import java.io.ByteArrayInputStream;
import java.util.Arrays;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import java.util.stream.Collectors;

/**
 * Works on the storage that the system properties select. `Chunks create NAME...` creates small chunks, and `Chunks read NAME` prints a chunk
 * if it exists. `Chunks large NAME` writes 9 MiB at once, and prints whether it reads the same bytes.
 */
public class Chunks {
    public static void main(String[] arguments) throws Exception {
        ServiceBuilderConfig config = ServiceBuilderConfig.builder().include(System.getProperties()).build();
        String type = System.getProperty("pravegaservice.storage.impl.name");
        ChunkStorage storage = ((SimpleStorageFactory) new StorageLoader().load(new ServiceBuilder.ConfigSetupHelper(config), type,
                StorageLayoutType.CHUNKED_STORAGE, Executors.newScheduledThreadPool(8, task -> {
                    Thread thread = new Thread(task);
                    thread.setDaemon(true);
                    return thread;
                }))).createChunkStorage();
        String name = arguments[1];
        if (arguments[0].equals("create")) {
            Arrays.stream(arguments).skip(1).map(one -> storage.createWithContent(one, 1, new ByteArrayInputStream(new byte[1])))
                    .collect(Collectors.toList()).forEach(CompletableFuture::join);
        } else if (arguments[0].equals("large")) {
            byte[] data = new byte[9 << 20];
            byte[] copy = new byte[data.length];
            new Random(1).nextBytes(data);
            storage.createWithContent(name, data.length, new ByteArrayInputStream(data)).get();
            storage.read(ChunkHandle.readHandle(name), 0, copy.length, copy, 0).get();
            System.out.println("equal: " + Arrays.equals(data, copy));
        } else if (storage.exists(name).get()) {
            byte[] data = new byte[(int) storage.getInfo(name).get().getLength()];
            storage.read(ChunkHandle.readHandle(name), 0, data.length, data, 0).get();
            System.out.write(data);
            System.out.flush();
        }
        Runtime.getRuntime().halt(0);
    }
}
