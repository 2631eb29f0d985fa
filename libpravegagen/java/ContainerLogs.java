package pravegagen;

import java.util.Map;
import java.util.TreeMap;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/** The znodes of the segment containers' logs. In a cluster without an identity, they show the settings with which it has run. */
final class ContainerLogs {
    // A controller creates this znode once its system streams exist.
    private static final String FIRST_USE = "/eventProcessors";
    // The containers that hold no system segment can start a little later.
    private static final long GRACE_MILLIS = 10_000;

    /** The serialized list of ledgers of each segment container's log. */
    final Map<Integer, byte[]> contents = new TreeMap<>();
    private final long latestOriginal;
    private int count;
    private int originalCount;
    private int depth;

    ContainerLogs(Metadata metadata, String path) throws KeeperException, InterruptedException {
        Stat firstUse = metadata.stat(FIRST_USE);
        latestOriginal = firstUse == null ? Long.MAX_VALUE : firstUse.getCtime() + GRACE_MILLIS;
        visit(metadata, path.replaceAll("/+$", ""), 0);
    }

    /** The znode of a log is named after its container. The znodes above it are empty (HierarchyUtils). */
    private void visit(Metadata metadata, String path, int level) throws KeeperException, InterruptedException {
        for (String name : metadata.children(path)) {
            // The admin CLI gives its repair logs the two highest integers.
            if (!name.matches("\\d{1,9}")) continue;
            Stat stat = new Stat();
            byte[] data = metadata.read(path + "/" + name, stat);
            if (stat.getNumChildren() > 0) visit(metadata, path + "/" + name, level + 1);
            if (data == null || data.length == 0) continue;
            contents.put(Integer.parseInt(name), data);
            depth = level;
            int end = Integer.parseInt(name) + 1;
            count = Math.max(count, end);
            if (stat.getCtime() <= latestOriginal) originalCount = Math.max(originalCount, end);
        }
    }

    boolean isEmpty() {
        return contents.isEmpty();
    }

    /** A higher count leaves logs behind even if it is reverted, so only the containers of the first start count. */
    void requireCount(String setting, int configured) throws Refusal {
        int expected = originalCount > 0 ? originalCount : count;
        if (isEmpty() || configured == expected) return;
        String added = count > expected ? " Another " + (count - expected) + " were added after the cluster had started to serve." : "";
        throw new Refusal(setting + " is " + configured + ", but the cluster was created with " + expected + " segment containers." + added
                + " This setting cannot change. Set it to " + expected + " again.");
    }

    void requireDepth(String setting, int configured) throws Refusal {
        if (configured != depth) throw Refusal.changed(setting, configured, depth);
    }
}
