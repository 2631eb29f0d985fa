package pravegagen;

import io.pravega.segmentstore.storage.metadata.ChunkMetadata;
import java.io.IOException;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Proves that long-term storage is the one to which the cluster has written last. Foreign storage and an outdated copy both lack some of the
 * chunks in the logs.
 *
 * A copy that is complete now becomes outdated with the next write to the original. So if other segment stores run, the proof includes a
 * chunk that they create after it has begun.
 */
final class StorageProof implements AutoCloseable {
    // A segment store flushes within 30 seconds, unless it is idle or its storage is full.
    private static final long QUIET_SECONDS = 45;

    private final LongTermStorage storage;
    private final LoggedChunks log;
    private final Set<Integer> readContainers = new HashSet<>();
    private final Map<String, ChunkMetadata> unchecked = new LinkedHashMap<>();
    private final Set<String> found = new HashSet<>();
    private long firstReadEnd;
    private boolean hasNewChunk;

    StorageProof(LongTermStorage storage, LoggedChunks log) {
        this.storage = storage;
        this.log = log;
    }

    /** Continues the previous call. Returns false if the logs list no chunk, and throws an IOException while the proof is incomplete. */
    boolean require(ContainerLogs logs, boolean hasOtherStores) throws Exception {
        boolean isFirstRead = readContainers.isEmpty();
        Exception failure = null;
        for (Map.Entry<Integer, byte[]> container : logs.contents.entrySet()) {
            try {
                read(container.getKey(), container.getValue());
            } catch (Exception error) {
                failure = error;
            }
        }
        if (isFirstRead) firstReadEnd = System.nanoTime();
        for (ChunkMetadata chunk : List.copyOf(unchecked.values())) {
            if (storage.lengthOf(chunk.getName()) < chunk.getLength()) {
                throw new Refusal("Long-term storage (" + storage.place() + ") lacks the chunks that the cluster has written last, such as "
                        + chunk.getName() + ". It is an outdated copy, or other storage. Set spec.pravega.longtermStorage to its previous value.");
            }
            found.add(unchecked.remove(chunk.getName()).getName());
        }
        // One damaged log must not keep the other segment containers from running.
        if (failure != null && found.isEmpty()) throw new IOException("cannot read the logs of the segment containers from the bookies", failure);
        if (hasOtherStores && !hasNewChunk && IdentityCheck.secondsSince(firstReadEnd) < QUIET_SECONDS) {
            throw new IOException("the next chunk of the other segment stores must appear in " + storage);
        }
        return !found.isEmpty();
    }

    /** Each chunk is looked up once, because a network file system would repeat its previous length. */
    private void read(int container, byte[] content) throws Exception {
        for (ChunkMetadata chunk : log.readNew(content)) {
            unchecked.remove(chunk.getName());
            if (!chunk.isActive() || found.contains(chunk.getName())) continue;
            unchecked.put(chunk.getName(), chunk);
            // A chunk is logged again when it gets a successor.
            if (readContainers.contains(container) && chunk.getNextChunk() == null) hasNewChunk = true;
        }
        readContainers.add(container);
    }

    @Override
    public void close() {
        log.close();
    }
}
