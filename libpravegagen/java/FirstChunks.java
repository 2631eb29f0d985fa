package pravegagen;

import io.pravega.segmentstore.storage.metadata.ChunkMetadata;
import io.pravega.segmentstore.storage.metadata.MetadataTransaction;
import io.pravega.segmentstore.storage.metadata.SegmentMetadata;

/**
 * Lets a segment container start although its journal has two first chunks for one system segment.
 *
 * Storage can keep a journal record whose write seems to have failed. Pravega then repeats the write with a new chunk. Its recovery lets
 * the later chunk replace the earlier one, except at the start of a segment: there, every start fails with "Chunk count must be 0".
 */
public final class FirstChunks {
    private FirstChunks() {}

    /**
     * Runs before the recovery adds a chunk at offset 0. The writer of that record had an empty segment, so no earlier write was acknowledged.
     * The transaction already contains these entries, so the calls do not block.
     */
    public static void dropFailedWrites(MetadataTransaction transaction, String name) {
        SegmentMetadata segment = (SegmentMetadata) transaction.get(name).join();
        if (segment.getFirstChunk() == null) return;
        for (String chunk = segment.getFirstChunk(); chunk != null;) {
            String next = ((ChunkMetadata) transaction.get(chunk).join()).getNextChunk();
            transaction.delete(chunk);
            chunk = next;
        }
        segment.setFirstChunk(null);
        segment.setLastChunk(null);
        segment.setChunkCount(0);
        segment.setLastChunkStartOffset(0);
        segment.setLength(0);
        transaction.update(segment);
        System.out.println("storage: ignores a failed first write to " + name);
    }
}
