package pravegagen;

import io.pravega.segmentstore.storage.metadata.ChunkMetadata;
import java.io.IOException;
import java.util.HashMap;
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
 * chunk that they create or extend after it has begun.
 */
final class StorageProof implements AutoCloseable {
    // A segment store flushes within 30 seconds, unless it is idle or its storage is full.
    private static final long QUIET_SECONDS = 45;
    // An NFS client can repeat the previous length of a file for 60 seconds.
    private static final long CACHE_SECONDS = 65;

    private final LongTermStorage storage;
    private final LoggedChunks log;
    private final Set<Integer> readContainers = new HashSet<>();
    private final Map<String, ChunkMetadata> unchecked = new LinkedHashMap<>();
    private final Map<String, Long> foundLengths = new HashMap<>();
    // The log shows that these chunks have grown since they were found. The values are the times at which it first did.
    private final Map<String, Long> extended = new LinkedHashMap<>();
    private long firstReadEnd;
    private boolean hasNewData;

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
            long length = storage.lengthOf(chunk.getName());
            if (length < chunk.getLength()) throw outdated(chunk.getName());
            foundLengths.put(chunk.getName(), length);
            unchecked.remove(chunk.getName());
        }
        // One damaged log must not keep the other segment containers from running.
        if (failure != null && foundLengths.isEmpty()) {
            throw new IOException("cannot read the logs of the segment containers from the bookies", failure);
        }
        if (hasOtherStores) requireNewData();
        return !foundLengths.isEmpty();
    }

    private void requireNewData() throws Exception {
        for (Map.Entry<String, Long> chunk : extended.entrySet()) {
            hasNewData = hasNewData || storage.lengthOf(chunk.getKey()) > foundLengths.get(chunk.getKey());
            if (!hasNewData && IdentityCheck.secondsSince(chunk.getValue()) >= CACHE_SECONDS) throw outdated(chunk.getKey());
        }
        boolean isIdle = extended.isEmpty() && IdentityCheck.secondsSince(firstReadEnd) >= QUIET_SECONDS;
        if (!hasNewData && !isIdle) throw new IOException("the next write of the other segment stores must appear in " + storage);
    }

    private Refusal outdated(String chunk) {
        return new Refusal("Long-term storage (" + storage.place() + ") lacks the chunks that the cluster has written last, such as " + chunk
                + ". It is an outdated copy, or other storage. Set spec.pravega.longtermStorage to its previous value.");
    }

    private void read(int container, byte[] content) throws Exception {
        for (ChunkMetadata chunk : log.readNew(content)) {
            String name = chunk.getName();
            if (!chunk.isActive()) {
                unchecked.remove(name);
                extended.remove(name);
            } else if (!foundLengths.containsKey(name)) {
                unchecked.put(name, chunk);
                // A chunk is logged again when it gets a successor.
                if (readContainers.contains(container) && chunk.getNextChunk() == null) hasNewData = true;
            } else if (chunk.getLength() > foundLengths.get(name)) {
                extended.putIfAbsent(name, System.nanoTime());
            }
        }
        readContainers.add(container);
    }

    @Override
    public void close() {
        log.close();
    }
}
