package pravegagen;

import com.azure.storage.blob.BlobContainerClient;
import com.azure.storage.blob.models.ListBlobsOptions;
import com.google.cloud.storage.Storage;
import io.pravega.segmentstore.storage.chunklayer.ChunkStorage;
import io.pravega.storage.azure.AzureStorageConfig;
import io.pravega.storage.extendeds3.ExtendedS3StorageConfig;
import io.pravega.storage.filesystem.FileSystemStorageConfig;
import io.pravega.storage.gcp.GCPStorageConfig;
import io.pravega.storage.hdfs.HDFSStorageConfig;
import io.pravega.storage.s3.S3StorageConfig;
import java.io.FileNotFoundException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Objects;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.apache.hadoop.fs.FileSystem;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.model.ListObjectsRequest;

/** Lists the files of the segment containers in long-term storage. ChunkStorage cannot list, so this uses the client inside it. */
final class ContainerFiles {
    static final String DIRECTORY = "_system/containers";
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private ContainerFiles() {}

    /** Returns the file names that start with the prefix, or null for the storage of a plugin. The stream reads pages on demand. */
    static Stream<String> list(ChunkStorage chunks, String prefix) throws Exception {
        try {
            Stream<String> paths = paths(chunks, DIRECTORY + "/" + prefix);
            if (paths == null) return null;
            return paths.map(path -> path.substring(path.lastIndexOf('/') + 1)).filter(name -> name.startsWith(prefix));
        } catch (NoSuchFileException | FileNotFoundException noDirectory) {
            return Stream.empty();
        }
    }

    private static Stream<String> paths(ChunkStorage chunks, String prefix) throws Exception {
        switch (chunks.getClass().getName()) {
            case "io.pravega.storage.filesystem.FileSystemChunkStorage":
                return Files.list(Path.of(((FileSystemStorageConfig) field(chunks, "config")).getRoot(), DIRECTORY)).map(Path::toString);
            case "io.pravega.storage.hdfs.HDFSChunkStorage":
                String directory = ((HDFSStorageConfig) field(chunks, "config")).getHdfsRoot() + "/" + DIRECTORY;
                return Stream.of(((FileSystem) field(chunks, "fileSystem")).listStatus(new org.apache.hadoop.fs.Path(directory)))
                        .map(file -> file.getPath().getName());
            case "io.pravega.storage.s3.S3ChunkStorage":
                return s3Keys((S3Client) field(chunks, "client"), (S3StorageConfig) field(chunks, "config"), prefix);
            case "io.pravega.storage.extendeds3.ExtendedS3ChunkStorage":
                ExtendedS3StorageConfig ecs = (ExtendedS3StorageConfig) field(chunks, "config");
                com.emc.object.s3.S3Client client = (com.emc.object.s3.S3Client) field(chunks, "client");
                return Stream.iterate(client.listObjects(ecs.getBucket(), ecs.getPrefix() + prefix), Objects::nonNull,
                                page -> page.isTruncated() ? client.listMoreObjects(page) : null)
                        .flatMap(page -> page.getObjects().stream()).map(object -> object.getKey());
            case "io.pravega.storage.azure.AzureChunkStorage":
                ListBlobsOptions options = new ListBlobsOptions().setPrefix(((AzureStorageConfig) field(chunks, "config")).getPrefix() + prefix);
                BlobContainerClient container = (BlobContainerClient) field(field(chunks, "client"), "blobContainerClient");
                return container.listBlobs(options, TIMEOUT).stream().map(blob -> blob.getName());
            case "io.pravega.storage.gcp.GCPChunkStorage":
                GCPStorageConfig gcp = (GCPStorageConfig) field(chunks, "config");
                var page = ((Storage) field(chunks, "storage")).list(gcp.getBucket(), Storage.BlobListOption.prefix(gcp.getPrefix() + prefix));
                return StreamSupport.stream(page.iterateAll().spliterator(), false).map(blob -> blob.getName());
            default:
                return null;
        }
    }

    /** More S3-compatible stores support the first version of this request than the second. */
    private static Stream<String> s3Keys(S3Client client, S3StorageConfig config, String prefix) {
        ListObjectsRequest.Builder request = ListObjectsRequest.builder().bucket(config.getBucket()).prefix(config.getPrefix() + prefix);
        return Stream.iterate(client.listObjects(request.build()), Objects::nonNull, page -> {
            if (!page.isTruncated()) return null;
            return client.listObjects(request.marker(page.contents().get(page.contents().size() - 1).key()).build());
        }).flatMap(page -> page.contents().stream()).map(object -> object.key());
    }

    static Object field(Object object, String name) throws ReflectiveOperationException {
        Field field = object.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field.get(object);
    }
}
