package pravegagen;

import io.pravega.common.security.JKSHelper;
import io.pravega.common.security.ZKTLSUtils;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/** The znodes of one Pravega cluster. Paths are relative to /pravega/NAME. Unlike Curator, this class creates nothing when it reads. */
final class Metadata implements AutoCloseable {
    final String address;
    final String clusterName;
    private ZooKeeper client;

    Metadata(String address, String clusterName) {
        this.address = address;
        this.clusterName = clusterName;
    }

    /** Applies to every later client of this JVM. The servers do the same. */
    static void useTls(String trustStore, String passwordFile) {
        ZKTLSUtils.setSecureZKClientProperties(trustStore, JKSHelper.loadPasswordFrom(passwordFile));
    }

    /** Connects if necessary, and waits until the member has caught up with the leader. */
    void sync() throws IOException {
        if (client == null || !client.getState().isAlive()) client = new ZooKeeper(address, 10_000, event -> {});
        CompletableFuture<KeeperException.Code> result = new CompletableFuture<>();
        client.sync("/", (code, path, context) -> result.complete(KeeperException.Code.get(code)), null);
        if (result.join() != KeeperException.Code.OK) throw new IOException("ZooKeeper at " + address + " does not answer: " + result.join());
    }

    /** Returns null if the znode does not exist. */
    Stat stat(String path) throws KeeperException, InterruptedException {
        return client.exists(absolute(path), false);
    }

    /** Returns null if the znode does not exist. */
    byte[] read(String path, Stat stat) throws KeeperException, InterruptedException {
        try {
            return client.getData(absolute(path), false, stat);
        } catch (KeeperException.NoNodeException absent) {
            return null;
        }
    }

    List<String> children(String path) throws KeeperException, InterruptedException {
        try {
            return client.getChildren(absolute(path), false);
        } catch (KeeperException.NoNodeException absent) {
            return List.of();
        }
    }

    /** Fails if the znode has changed since `previous` was read. Null stands for a znode that did not exist. */
    Stat write(String path, byte[] data, Stat previous) throws KeeperException, InterruptedException {
        if (previous != null) return client.setData(absolute(path), data, previous.getVersion());
        String znode = absolute(path);
        for (int slash = znode.indexOf('/', 1); slash > 0; slash = znode.indexOf('/', slash + 1)) {
            String parent = znode.substring(0, slash);
            if (client.exists(parent, false) == null) client.create(parent, new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT);
        }
        Stat created = new Stat();
        client.create(znode, data, ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.PERSISTENT, created);
        return created;
    }

    private String absolute(String path) {
        return ("/pravega/" + clusterName + path).replaceAll("/+$", "");
    }

    @Override
    public String toString() {
        return "ZooKeeper at " + address + " (pravegaservice.clusterName=" + clusterName + ")";
    }

    @Override
    public void close() {
        try {
            if (client != null) client.close();
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
        }
    }
}
