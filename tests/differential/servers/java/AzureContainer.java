import com.azure.core.http.HttpHeaders;
import com.azure.core.http.HttpResponse;
import com.azure.storage.blob.models.AppendBlobItem;
import com.azure.storage.blob.models.BlobErrorCode;
import com.azure.storage.blob.models.BlobProperties;
import com.azure.storage.blob.models.BlobStorageException;
import io.pravega.common.util.ByteArraySegment;
import io.pravega.segmentstore.contracts.AttributeId;
import io.pravega.segmentstore.contracts.AttributeUpdate;
import io.pravega.segmentstore.contracts.AttributeUpdateCollection;
import io.pravega.segmentstore.contracts.AttributeUpdateType;
import io.pravega.segmentstore.contracts.Attributes;
import io.pravega.segmentstore.contracts.SegmentType;
import io.pravega.segmentstore.contracts.StreamSegmentStore;
import io.pravega.segmentstore.server.store.ServiceBuilder;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import io.pravega.segmentstore.storage.chunklayer.ChunkStorage;
import io.pravega.segmentstore.storage.chunklayer.ChunkedSegmentStorageConfig;
import io.pravega.storage.azure.AzureChunkStorage;
import io.pravega.storage.azure.AzureClient;
import io.pravega.storage.azure.AzureSimpleStorageFactory;
import io.pravega.storage.azure.AzureStorageConfig;
import java.io.BufferedReader;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.time.Duration;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * Runs one segment container with Pravega's Azure binding, on append blobs in memory. Each line of the input is a command, and each command
 * prints one line of JSON with the size of the last snapshot, and the bytes and blocks of every blob.
 *
 * <pre>
 * start KEY=VALUE...                      Starts the container with these options.
 * write PERIODS SEGMENTS BYTES ROLLOVER   In each period, appends BYTES to each segment, and waits for the flush.
 * </pre>
 */
public class AzureContainer implements AzureClient {
    private static final String STREAM = "production/customer-events/";
    private static final int BLOCK_LIMIT = 4 << 20;
    private static final Duration TIMEOUT = Duration.ofMinutes(2);

    private static final class Blob extends ByteArrayOutputStream {
        int blocks;

        InputStream range(int offset, int length) {
            return new ByteArrayInputStream(buf, offset, Math.min(length, count - offset));
        }
    }

    private final Map<String, Blob> blobs = new HashMap<>();
    private final Set<String> segments = new HashSet<>();
    private final Semaphore flushedBytes = new Semaphore(0);
    private final AttributeId writer = AttributeId.randomUUID();
    private ServiceBuilder server;
    private long events;
    private long snapshotBytes;

    /** The binding reads only the error code of a response. */
    private static final class ErrorResponse extends HttpResponse {
        private final HttpHeaders headers = new HttpHeaders();

        ErrorResponse(BlobErrorCode code) {
            super(null);
            headers.set("x-ms-error-code", code.toString());
        }

        @Override public int getStatusCode() { return 400; }
        @Override public HttpHeaders getHeaders() { return headers; }
        @Override public String getHeaderValue(String name) { return headers.getValue(name); }
        @Override public Flux<ByteBuffer> getBody() { return Flux.empty(); }
        @Override public Mono<byte[]> getBodyAsByteArray() { return Mono.empty(); }
        @Override public Mono<String> getBodyAsString() { return Mono.empty(); }
        @Override public Mono<String> getBodyAsString(Charset charset) { return Mono.empty(); }
    }

    private static BlobStorageException failure(BlobErrorCode code) {
        return new BlobStorageException(code.toString(), new ErrorResponse(code), null);
    }

    private Blob existing(String name) {
        if (!blobs.containsKey(name)) throw failure(BlobErrorCode.BLOB_NOT_FOUND);
        return blobs.get(name);
    }

    @Override
    public synchronized AppendBlobItem create(String name) {
        if (blobs.putIfAbsent(name, new Blob()) != null) throw failure(BlobErrorCode.BLOB_ALREADY_EXISTS);
        return null;
    }

    @Override
    public synchronized boolean exists(String name) {
        return blobs.containsKey(name);
    }

    @Override
    public synchronized void delete(String name) {
        if (blobs.remove(name) == null) throw failure(BlobErrorCode.BLOB_NOT_FOUND);
    }

    @Override
    public synchronized InputStream getInputStream(String name, long offset, long length) {
        return existing(name).range((int) offset, (int) length);
    }

    @Override
    public synchronized AppendBlobItem appendBlock(String name, long offset, long length, InputStream data) {
        if (name.contains(".snapshot") && !name.contains("snapshot_info")) snapshotBytes = length;
        if (length > BLOCK_LIMIT) throw failure(BlobErrorCode.REQUEST_BODY_TOO_LARGE);
        Blob blob = existing(name);
        try {
            blob.writeBytes(data.readNBytes((int) length));
        } catch (IOException cause) {
            throw new UncheckedIOException(cause);
        }
        blob.blocks++;
        if (name.contains(STREAM) && !name.contains("$attributes")) flushedBytes.release((int) length);
        return null;
    }

    @Override
    public synchronized BlobProperties getBlobProperties(String name) {
        return new BlobProperties(null, null, null, existing(name).size(), null, null, null, null, null, null, null, null, null, null, null,
                null, null, null, null, null, null, null, null, null, null, null, null, null, null, null, null);
    }

    @Override
    public void close() {
        // The blobs are only in memory.
    }

    private void start(String options) throws Exception {
        Properties properties = new Properties();
        properties.load(new StringReader(options.replace(' ', '\n')));
        server = ServiceBuilder.newInMemoryBuilder(ServiceBuilderConfig.builder().include(properties).build());
        server.withStorageFactory(setup -> {
            AzureStorageConfig azure = setup.getConfig(AzureStorageConfig::builder);
            return new AzureSimpleStorageFactory(setup.getConfig(ChunkedSegmentStorageConfig::builder), azure, setup.getStorageExecutor()) {
                @Override
                public ChunkStorage createChunkStorage() {
                    return new AzureChunkStorage(AzureContainer.this, azure, getExecutor(), true);
                }
            };
        }).initialize();
    }

    private void write(int periods, int count, int bytes, long rollover) throws Exception {
        StreamSegmentStore store = server.createStreamSegmentService();
        for (int period = 0; period < periods; period++) {
            CompletableFuture<?>[] appends = new CompletableFuture<?>[count];
            for (int number = 0; number < count; number++) {
                String name = STREAM + number + ".#epoch.0";
                if (segments.add(name)) {
                    AttributeUpdate size = new AttributeUpdate(Attributes.ROLLOVER_SIZE, AttributeUpdateType.Replace, rollover);
                    store.createStreamSegment(name, SegmentType.STREAM_SEGMENT, AttributeUpdateCollection.from(size), TIMEOUT).get();
                }
                // A writer stores the number of its last event in an attribute.
                AttributeUpdate event = new AttributeUpdate(writer, AttributeUpdateType.Replace, ++events);
                AttributeUpdateCollection updates = number == 0 ? AttributeUpdateCollection.from(event) : null;
                appends[number] = store.append(name, new ByteArraySegment(new byte[bytes]), updates, TIMEOUT);
            }
            CompletableFuture.allOf(appends).get();
            if (!flushedBytes.tryAcquire(count * bytes, TIMEOUT.toSeconds(), TimeUnit.SECONDS)) throw new IOException("The flush has stalled.");
        }
    }

    private synchronized String report() {
        StringJoiner list = new StringJoiner(", ", "{\"snapshot\": " + snapshotBytes + ", \"blobs\": {", "}}");
        blobs.forEach((name, blob) -> list.add(String.format("\"%s\": [%d, %d]", name, blob.size(), blob.blocks)));
        return list.toString();
    }

    public static void main(String[] arguments) {
        AzureContainer container = new AzureContainer();
        try (BufferedReader input = new BufferedReader(new InputStreamReader(System.in))) {
            for (String line; (line = input.readLine()) != null;) {
                String[] words = line.split(" ");
                if (words[0].equals("start")) {
                    container.start(line.substring("start ".length()));
                } else {
                    container.write(Integer.parseInt(words[1]), Integer.parseInt(words[2]), Integer.parseInt(words[3]), Long.parseLong(words[4]));
                }
                System.out.println(container.report());
            }
        } catch (Exception failure) {
            failure.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
        Runtime.getRuntime().halt(0);
    }
}
