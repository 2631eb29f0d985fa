package pravegagen;

import io.pravega.common.io.serialization.VersionedSerializer;
import io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperConfig;
import io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperLogFactory;
import io.pravega.segmentstore.storage.impl.bookkeeper.LedgerMetadata;
import io.pravega.segmentstore.storage.impl.bookkeeper.Ledgers;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ScheduledExecutorService;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.apache.bookkeeper.client.api.LedgerEntries;
import org.apache.bookkeeper.client.api.LedgerEntry;
import org.apache.bookkeeper.client.api.ReadHandle;
import org.apache.curator.framework.CuratorFramework;
import org.apache.curator.framework.CuratorFrameworkFactory;
import org.apache.curator.retry.RetryOneTime;

/**
 * Proves that long-term storage without a marker belongs to the cluster. A segment container logs the name of each chunk that it writes,
 * and that name ends in a random UUID. This class reads the end of the logs without fencing their writers, and looks the chunks up.
 */
final class LoggedChunks {
    private static final Pattern NAME_END = Pattern.compile("\\.E-\\d+-O-\\d+\\.[0-9a-f-]{36}");
    private static final int LONGEST_NAME = 1024;
    // These limits apply to each log. A container that receives writes flushes a chunk every 30 seconds or 4 MiB.
    private static final int MOST_NAMES = 20;
    private static final long MOST_BYTES = 64 << 20;
    private static final long MOST_ENTRIES = 1 << 16;
    private static final int BATCH = 32;

    private final Set<String> names = new LinkedHashSet<>();
    private long bytes;
    private long entries;

    /** Returns normally only if the storage has one of the chunks. */
    static void requireIn(LongTermStorage storage, ContainerLogs logs, Metadata metadata, BookKeeperConfig config, ScheduledExecutorService executor)
            throws Exception {
        String missing = null;
        Exception failure = null;
        try (CuratorFramework curator = CuratorFrameworkFactory.builder().connectString(metadata.address)
                     .namespace("pravega/" + metadata.clusterName).retryPolicy(new RetryOneTime(0)).build()) {
            curator.start();
            try (BookKeeperLogFactory bookies = new BookKeeperLogFactory(config, curator, executor)) {
                bookies.initialize();
                for (byte[] log : logs.contents) {
                    LoggedChunks chunks = new LoggedChunks();
                    try {
                        chunks.readLog(log, bookies, config);
                    } catch (Exception error) {
                        failure = error;
                    }
                    for (String name : chunks.names) {
                        if (storage.lengthOf(name) >= 0) return;
                        missing = name;
                    }
                }
            }
        }
        if (failure != null) throw new IOException("cannot read the logs of the segment containers from the bookies", failure);
        String finding = missing == null ? "cannot be shown to belong to the cluster, whose logs list no chunk yet"
                : "lacks the chunks that the cluster has written, such as " + missing;
        throw new Refusal("Long-term storage (" + storage.location + ") " + finding + ". Set spec.pravega.longtermStorage to its previous value.");
    }

    private boolean wantsMore() {
        return names.size() < MOST_NAMES && bytes < MOST_BYTES && entries < MOST_ENTRIES;
    }

    private void readLog(byte[] log, BookKeeperLogFactory bookies, BookKeeperConfig config) throws Exception {
        // The public way to the ledgers has another signature in each release.
        Field field = Class.forName(Ledgers.class.getPackageName() + ".LogMetadata").getDeclaredField("SERIALIZER");
        field.setAccessible(true);
        List<?> ledgers = (List<?>) ContainerFiles.field(((VersionedSerializer.WithBuilder<?, ?>) field.get(null)).deserialize(log), "ledgers");
        for (int index = ledgers.size() - 1; index >= 0 && wantsMore(); index--) {
            long id = ((LedgerMetadata) ledgers.get(index)).getLedgerId();
            try (ReadHandle ledger = Ledgers.openRead(id, bookies.getBookKeeperClient(), config)) {
                for (long last = ledger.getLastAddConfirmed(); last >= 0 && wantsMore(); last -= BATCH) {
                    try (LedgerEntries batch = ledger.read(Math.max(last - BATCH + 1, 0), last)) {
                        for (LedgerEntry entry : batch) scan(entry.getEntryBytes());
                    }
                }
            }
        }
    }

    /** Each serialized name follows its length, which has two bytes. */
    private void scan(byte[] entry) {
        bytes += entry.length;
        entries++;
        String text = new String(entry, StandardCharsets.ISO_8859_1);
        for (Matcher end = NAME_END.matcher(text); end.find();) {
            for (int start = end.start() - 1; start >= Math.max(2, end.end() - LONGEST_NAME); start--) {
                int length = text.charAt(start - 2) << 8 | text.charAt(start - 1);
                if (length != end.end() - start) continue;
                names.add(new String(entry, start, length, StandardCharsets.UTF_8));
                break;
            }
        }
    }
}
