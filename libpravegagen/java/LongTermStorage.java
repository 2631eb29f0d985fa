package pravegagen;

import io.pravega.segmentstore.server.store.ServiceBuilder;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import io.pravega.segmentstore.server.store.ServiceConfig;
import io.pravega.segmentstore.storage.SimpleStorageFactory;
import io.pravega.segmentstore.storage.Storage;
import io.pravega.segmentstore.storage.StorageFactoryCreator;
import io.pravega.segmentstore.storage.StorageFactoryInfo;
import io.pravega.segmentstore.storage.StorageLayoutType;
import io.pravega.segmentstore.storage.chunklayer.ChunkHandle;
import io.pravega.segmentstore.storage.chunklayer.ChunkNotFoundException;
import io.pravega.segmentstore.storage.chunklayer.ChunkStorage;
import io.pravega.segmentstore.storage.chunklayer.ChunkedSegmentStorage;
import io.pravega.segmentstore.storage.mocks.InMemoryMetadataStore;
import io.pravega.segmentstore.storage.noop.StorageExtraConfig;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.Properties;
import java.util.ServiceLoader;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.stream.Stream;

/** Reads and writes the marker through the segment store's own storage plugin. Every method throws if it gets no certain answer. */
final class LongTermStorage implements AutoCloseable {
    static final String MARKER = "_system/cluster.identity";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    /** The settings that select the bucket or volume on the server. */
    final String location;
    final String endpoint;
    private final ChunkedSegmentStorage adapter;
    private final ChunkStorage chunks;

    private LongTermStorage(ServiceBuilderConfig config, String type, ChunkedSegmentStorage adapter) {
        this.adapter = adapter;
        chunks = adapter.getChunkStorage();
        Set<String> parts = new TreeSet<>();
        config.forEach((key, value) -> {
            String[] name = key.toString().split("\\.", 2);
            boolean isOwn = name.length == 2 && name[0].equalsIgnoreCase(type);
            if (isOwn && name[1].matches("root|hdfsRoot|bucket|container|prefix")) {
                parts.add(key + "=" + value.toString().replaceAll("/+$", ""));
            }
        });
        String claim = System.getenv("STORAGE_CLAIM");
        if (claim != null) parts.add("claimName=" + claim);
        location = parts.isEmpty() ? type : String.join(", ", parts);
        endpoint = StorageEndpoint.of(config, type);
    }

    static String place(String endpoint, String location) {
        return endpoint.isEmpty() ? location : "endpoint=" + endpoint + ", " + location;
    }

    String place() {
        return place(endpoint, location);
    }

    /** Returns null if the storage keeps no data, or if its plugin has only the rolling layout. */
    static LongTermStorage open(ServiceBuilderConfig config, ScheduledExecutorService executor) throws IOException {
        ServiceConfig service = config.getConfig(ServiceConfig::builder);
        String type = service.getStorageImplementation();
        if (type.equals("INMEMORY") || config.getConfig(StorageExtraConfig::builder).isStorageNoOpMode()) return null;
        for (StorageFactoryCreator creator : ServiceLoader.load(StorageFactoryCreator.class)) {
            for (StorageFactoryInfo info : creator.getStorageFactories()) {
                // Both layouts of a plugin use the same location.
                if (!info.getName().equals(type) || info.getStorageLayoutType() != StorageLayoutType.CHUNKED_STORAGE) continue;
                SimpleStorageFactory factory =
                        (SimpleStorageFactory) creator.createFactory(info, new ServiceBuilder.ConfigSetupHelper(config), executor);
                // Before 0.12, only an adapter gives access to the chunks. It writes nothing until it is initialized.
                Storage adapter = factory.createStorageAdapter(0, new InMemoryMetadataStore(factory.getChunkedSegmentStorageConfig(), executor));
                return new LongTermStorage(config, type, (ChunkedSegmentStorage) adapter);
            }
        }
        if (service.getStorageLayout() == StorageLayoutType.ROLLING_STORAGE) return null;
        throw new IOException("no plugin provides the long-term storage " + type);
    }

    /** Returns null if there is no marker. The marker is empty if its writer was killed before it wrote the content. */
    Properties readMarker() throws IOException, InterruptedException {
        long length = lengthOf(MARKER);
        if (length < 0) return null;
        byte[] data = new byte[Math.toIntExact(length)];
        for (int done = 0; done < data.length;) {
            int count = await(chunks.read(ChunkHandle.readHandle(MARKER), done, data.length - done, data, done));
            if (count <= 0) throw new IOException("the marker in " + this + " ends too early");
            done += count;
        }
        return Identity.parse(data);
    }

    /** Writes the marker unless one with an ID exists. */
    void createMarker(byte[] data) throws IOException, InterruptedException {
        long length = lengthOf(MARKER);
        if (length > 0) return;
        if (length == 0) await(chunks.delete(ChunkHandle.writeHandle(MARKER)));
        await(chunks.createWithContent(MARKER, data.length, new ByteArrayInputStream(data)));
    }

    /** Returns -1 for a missing chunk. For a file system, `exists` would also return false after an I/O error. */
    long lengthOf(String chunk) throws IOException, InterruptedException {
        try {
            return await(chunks.getInfo(chunk)).getLength();
        } catch (ChunkNotFoundException absent) {
            return -1;
        }
    }

    /** Returns whether a segment container has ever written here. */
    boolean hasContainerFiles() throws Exception {
        try (Stream<String> names = ContainerFiles.list(chunks, "")) {
            if (names != null) return names.findAny().isPresent();
        }
        // A plugin finds the directory, or only the first journal.
        return await(chunks.exists(ContainerFiles.DIRECTORY)) || lengthOf(ContainerFiles.DIRECTORY + "/_sysjournal.epoch1.container0.file1") >= 0;
    }

    private <T> T await(CompletableFuture<T> result) throws IOException, InterruptedException {
        try {
            return result.get(TIMEOUT.getSeconds(), TimeUnit.SECONDS);
        } catch (ExecutionException | TimeoutException error) {
            if (error.getCause() instanceof ChunkNotFoundException) throw (ChunkNotFoundException) error.getCause();
            throw new IOException("cannot access " + this, error);
        }
    }

    @Override
    public String toString() {
        return "long-term storage (" + place() + ")";
    }

    @Override
    public void close() {
        adapter.close();
    }
}
