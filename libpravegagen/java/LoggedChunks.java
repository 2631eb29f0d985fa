package pravegagen;

import io.pravega.common.io.serialization.VersionedSerializer;
import io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperConfig;
import io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperLogFactory;
import io.pravega.segmentstore.storage.impl.bookkeeper.LedgerMetadata;
import io.pravega.segmentstore.storage.impl.bookkeeper.Ledgers;
import io.pravega.segmentstore.storage.metadata.ChunkMetadata;
import io.pravega.segmentstore.storage.metadata.StorageMetadata;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.bookkeeper.client.api.LedgerEntries;
import org.apache.bookkeeper.client.api.ReadHandle;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/**
 * Reads the most recent chunks of long-term storage from the logs of the segment containers, without fencing their writers.
 *
 * A segment container logs a chunk after it has created it, and again a minute before it deletes it. From Pravega 0.13, it also logs the new
 * length after each append. The name ends in a random UUID.
 */
final class LoggedChunks implements AutoCloseable {
    // The type of ChunkMetadata, its version and its only revision precede a length of four bytes, and a name with a length of two bytes.
    private static final Pattern RECORD = Pattern.compile("(?s)\\x00\\x02\\x00\\x01\\x00\\x00\\x00.{4}[^\\x00]{1,1024}?\\.E-\\d+-O-\\d+\\.[0-9a-f-]{36}");
    // These limits apply to each log. A container that receives writes flushes every 30 seconds or 4 MiB.
    private static final int MOST_CHUNKS = 20;
    private static final long MOST_BYTES = 64 << 20;
    private static final long MOST_ENTRIES = 1 << 16;
    private static final int BATCH = 32;

    private final BookKeeperConfig config;
    private final CuratorFramework curator;
    private final BookKeeperLogFactory bookies;
    private final Map<Long, Long> lastReadEntries = new HashMap<>();  // The keys are the IDs of ledgers.

    LoggedChunks(Metadata metadata, BookKeeperConfig config, ScheduledExecutorService executor) throws Exception {
        this.config = config;
        curator = CuratorFrameworkFactory.builder().connectString(metadata.address).namespace("pravega/" + metadata.clusterName)
                .retryPolicy(new RetryOneTime(0)).build();
        curator.start();
        bookies = new BookKeeperLogFactory(config, curator, executor);
        try {
            bookies.initialize();
        } catch (Exception error) {
            close();
            throw error;
        }
    }

    /** Returns the last state of each chunk that the log has received since the previous call. */
    Collection<ChunkMetadata> readNew(byte[] log) throws Exception {
        // The public way to the ledgers has another signature in each release.
        Field field = Class.forName(Ledgers.class.getPackageName() + ".LogMetadata").getDeclaredField("SERIALIZER");
        field.setAccessible(true);
        List<?> ledgers = (List<?>) ContainerFiles.field(((VersionedSerializer.WithBuilder<?, ?>) field.get(null)).deserialize(log), "ledgers");
        Tail tail = new Tail();
        Map<Long, Long> ends = new HashMap<>();
        for (int index = ledgers.size() - 1; index >= 0 && tail.wantsMore(); index--) {
            long id = ((LedgerMetadata) ledgers.get(index)).getLedgerId();
            try (ReadHandle ledger = Ledgers.openRead(id, bookies.getBookKeeperClient(), config)) {
                ends.put(id, ledger.getLastAddConfirmed());
                tail.readBackward(ledger, lastReadEntries.getOrDefault(id, -1L) + 1, ends.get(id));
            }
            if (lastReadEntries.containsKey(id)) break;
        }
        lastReadEntries.putAll(ends);
        return tail.chunks.values();
    }

    @Override
    public void close() {
        bookies.close();
        curator.close();
    }

    private static final class Tail {
        final Map<String, ChunkMetadata> chunks = new LinkedHashMap<>();
        private long activeChunks;
        private long bytes;
        private long entries;

        boolean wantsMore() {
            return activeChunks < MOST_CHUNKS && bytes < MOST_BYTES && entries < MOST_ENTRIES;
        }

        void readBackward(ReadHandle ledger, long first, long last) throws Exception {
            for (long end = last; end >= first && wantsMore(); end -= BATCH) {
                long start = Math.max(end - BATCH + 1, first);
                try (LedgerEntries batch = ledger.read(start, end)) {
                    for (long entry = end; entry >= start && wantsMore(); entry--) scan(batch.getEntry(entry).getEntryBytes());
                }
            }
        }

        private void scan(byte[] entry) {
            bytes += entry.length;
            entries++;
            List<ChunkMetadata> found = new ArrayList<>();
            for (Matcher record = RECORD.matcher(new String(entry, StandardCharsets.ISO_8859_1)); record.find();) {
                try {
                    ByteArrayInputStream data = new ByteArrayInputStream(entry, record.start(), entry.length - record.start());
                    found.add(0, (ChunkMetadata) new StorageMetadata.StorageMetadataSerializer().deserialize(data));
                } catch (IOException | RuntimeException incomplete) {
                    // The record continues in the next entry.
                }
            }
            for (ChunkMetadata chunk : found) {
                if (chunks.putIfAbsent(chunk.getName(), chunk) == null && chunk.isActive()) activeChunks++;
            }
        }
    }
}
