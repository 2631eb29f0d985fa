package pravegagen;

import com.azure.storage.blob.models.AppendBlobItem;
import com.azure.storage.blob.models.BlobProperties;
import io.pravega.segmentstore.storage.chunklayer.InvalidOffsetException;
import io.pravega.storage.azure.AzureClient;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.io.InputStream;

/** Keeps each write within the limits of an append blob. Pravega sends it as one block, and retries a rejected one indefinitely. */
public final class AzureBlocks {
    private static final int MOST_BLOCKS = 50_000;
    private static final int BLOCK_BYTES = 4 << 20;

    private AzureBlocks() {}

    /**
     * If a chunk is longer than expected, Pravega continues in a new one, with the same stream of data. A full blob is therefore reported
     * in that way, and before any data is read. Azure's own rejection would come too late.
     */
    public static AppendBlobItem append(AzureClient client, BlobProperties blob, String name, long offset, long length, InputStream data)
            throws IOException {
        Integer blocks = blob.getCommittedBlockCount();
        long needed = (length + BLOCK_BYTES - 1) / BLOCK_BYTES;
        if (blocks != null && blocks + needed > MOST_BLOCKS) throw new InvalidOffsetException(name, offset + 1, offset, "the blob is full");
        // Pravega tolerates a partial write, as on a file system.
        long done = 0;
        for (; length - done > BLOCK_BYTES; done += BLOCK_BYTES) {
            client.appendBlock(name, offset + done, BLOCK_BYTES, new ByteArrayInputStream(data.readNBytes(BLOCK_BYTES)));
        }
        return client.appendBlock(name, offset + done, length - done, data);
    }
}
