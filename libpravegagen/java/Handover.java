package pravegagen;

import io.pravega.common.cluster.Host;
import io.pravega.common.cluster.HostContainerMap;
import io.pravega.segmentstore.server.store.ServiceConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.zookeeper.CreateMode;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.ZooDefs;
import org.apache.zookeeper.ZooKeeper;
import org.apache.zookeeper.data.Stat;

/**
 * Moves the segment containers of a running segment store to the other ones. The preStop hook runs it as `Handover PID [JVM_OPTION...]`.
 *
 * A client forgets the address of a segment store only if that store answers "wrong host", or after 20 seconds. The containers must
 * therefore move while the store still runs. Stores and controllers watch the container map in ZooKeeper, and a new owner fences the
 * previous one. Every write here replaces the entire map, and only if it is unchanged, so this program can be killed at any point.
 */
public class Handover {
    // Stores that are deleted together all announce it within this time.
    private static final long ANNOUNCE_MILLIS = 1_000;
    // After a move, a writer with default retries tries again in 11 seconds. If its container has moved again, it waits another 20.
    private static final long QUIET_MILLIS = 15_000;
    // This is the lifetime of a client's cached address (CachedPravegaNodeUri).
    private static final long LINGER_MILLIS = 20_000;
    // A drain also stops the node's ZooKeeper member and bookie. A container that starts during an election fails, and waits 10 seconds.
    private static final long CONNECTED_MILLIS = 6_000;
    // If the container map cannot be read for this long, the store stops without a handover. An election takes less.
    private static final long PATIENCE_MILLIS = 15_000;

    private final ZooKeeper zookeeper;
    private final String cluster;
    private final Host self;
    private final long began = System.nanoTime();
    private long lastMove = -1;
    private volatile long lastConnectionChange;

    private Handover(ServiceConfig config) throws IOException {
        zookeeper = new ZooKeeper(config.getZkURL(), 10_000, event -> lastConnectionChange = elapsed());
        cluster = "/pravega/" + config.getClusterName() + "/cluster/";
        self = new Host(config.getPublishedIPAddress(), config.getPublishedPort(), null);
    }

    public static void main(String[] arguments) {
        try {
            new Handover(serverConfig(arguments)).run();
        } catch (Throwable error) {
            log("failed: " + error);
        }
        // The session stays open, so that its announcement lasts until the server has deregistered.
        Runtime.getRuntime().halt(0);
    }

    /** Reads the settings from the server's final command line. */
    private static ServiceConfig serverConfig(String[] arguments) throws IOException {
        List<String> options = new ArrayList<>(List.of(arguments));
        options.addAll(List.of(new String(Files.readAllBytes(Path.of("/proc", arguments[0], "cmdline"))).split("\0")));
        for (String option : options) {
            int sign = option.indexOf('=');
            if (option.startsWith("-D") && sign > 2) System.setProperty(option.substring(2, sign), option.substring(sign + 1));
        }
        return SegmentStoreCheck.serverConfig().getConfig(ServiceConfig::builder);
    }

    private static void log(String message) {
        System.err.println("handover: " + message);
    }

    private long elapsed() {
        return (System.nanoTime() - began) / 1_000_000;
    }

    private void run() throws InterruptedException, KeeperException {
        for (long lastContact = 0;; Thread.sleep(250)) {
            try {
                if (isFinished()) return;
                lastContact = elapsed();
            } catch (KeeperException.BadVersionException conflict) {
                lastContact = elapsed();
            } catch (KeeperException error) {
                if (elapsed() - lastContact > PATIENCE_MILLIS) throw error;
            }
        }
    }

    /** Takes the next step. A controller can assign containers to this store at any time, so each step reads the state again. */
    private boolean isFinished() throws InterruptedException, KeeperException {
        String mapPath = cluster + "segmentContainerHostMapping";
        Stat announced = zookeeper.exists(announcement(self), false);
        if (announced == null) {
            zookeeper.create(announcement(self), new byte[0], ZooDefs.Ids.OPEN_ACL_UNSAFE, CreateMode.EPHEMERAL);
            log("announced that " + self + " stops");
            Thread.sleep(ANNOUNCE_MILLIS);
            return false;
        }
        Stat stat = new Stat();
        Map<Host, Set<Integer>> map = new HashMap<>(HostContainerMap.fromBytes(zookeeper.getData(mapPath, false, stat)).getHostContainerMap());
        List<Host> registered = new ArrayList<>();
        List<Host> staying = new ArrayList<>();
        for (String name : zookeeper.getChildren(cluster + "hosts", false)) {
            Host host = Host.fromBytes(zookeeper.getData(cluster + "hosts/" + name, false, null));
            registered.add(host);
            if (zookeeper.exists(announcement(host), false) == null) staying.add(host);
        }
        Set<Integer> own = map.getOrDefault(self, Set.of());
        if (!registered.contains(self)) {
            log("skipped, because this segment store is not registered");
            return true;
        }
        if (!own.isEmpty() && staying.isEmpty()) {
            log("skipped, because no other segment store keeps running");
            return true;
        }
        if (!own.isEmpty()) {
            long sinceLastChange = Math.max(announced.getCtime() - stat.getMtime(), 0) + elapsed();
            if (sinceLastChange < QUIET_MILLIS || elapsed() - lastConnectionChange < CONNECTED_MILLIS) return false;
            zookeeper.setData(mapPath, bytes(reassigned(map, registered, staying)), stat.getVersion());
            log("moved the segment containers " + own);
            lastMove = elapsed();
            return false;
        }
        if (lastMove >= 0 && elapsed() - lastMove < LINGER_MILLIS && !staying.isEmpty()) return false;
        // If this store returns quickly with the same address, a controller gives it containers only if it is missing from the map.
        if (map.remove(self) != null) zookeeper.setData(mapPath, bytes(map), stat.getVersion());
        log("finished");
        return true;
    }

    private String announcement(Host host) {
        return cluster + "stopping-" + host;
    }

    private static byte[] bytes(Map<Host, Set<Integer>> map) {
        return HostContainerMap.createHostContainerMap(map).toBytes();
    }

    /** A controller keeps a map that lists exactly the registered stores (UniformContainerBalancer), so this one stays in it. */
    private Map<Host, Set<Integer>> reassigned(Map<Host, Set<Integer>> map, List<Host> registered, List<Host> staying) {
        Map<Host, Set<Integer>> next = new HashMap<>();
        List<Integer> moving = new ArrayList<>();
        for (Host host : staying) next.put(host, new HashSet<>());
        for (Host host : map.keySet()) {
            if (host.equals(self) || !registered.contains(host)) {
                moving.addAll(map.get(host));
            } else {
                next.put(host, new HashSet<>(map.get(host)));
            }
        }
        next.put(self, Set.of());
        for (Integer container : moving) {
            Host target = staying.get(0);
            for (Host host : staying) {
                if (next.get(host).size() < next.get(target).size()) target = host;
            }
            next.get(target).add(container);
        }
        return next;
    }
}
