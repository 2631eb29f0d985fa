package pravegagen;

import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.Map;
import java.util.Properties;
import java.util.UUID;
import org.apache.zookeeper.KeeperException;
import org.apache.zookeeper.data.Stat;

/**
 * One version of the znode /pravega/NAME/identity. Like the marker in long-term storage, it is a Java properties file.
 *
 * The znode first has only an ID. It is complete once a segment store has written the marker and added the settings.
 */
final class Identity {
    static final String ID = "id";
    static final String NAMESPACE = "metadata.namespace";
    static final String CONTAINER_COUNT = "pravegaservice.container.count";
    private static final String PATH = "/identity";
    private static final String FORMAT = "format";

    private final Metadata metadata;
    private final Properties values;
    private final Stat stat;

    private Identity(Metadata metadata, Properties values, Stat stat) {
        this.metadata = metadata;
        this.values = values;
        this.stat = stat;
    }

    static Identity read(Metadata metadata) throws IOException, KeeperException, InterruptedException, Refusal {
        metadata.sync();
        Stat stat = new Stat();
        byte[] data = metadata.read(PATH, stat);
        if (data == null) return new Identity(metadata, new Properties(), null);
        Properties values = parse(data);
        if (!"1".equals(values.getProperty(FORMAT))) {
            throw new Refusal("The cluster's identity in " + metadata + " has the format " + values.getProperty(FORMAT)
                    + ", but this release of pravegagen reads the format 1. Render the manifests with the release that wrote it.");
        }
        return new Identity(metadata, values, stat);
    }

    static Properties parse(byte[] data) throws IOException {
        Properties values = new Properties();
        values.load(new ByteArrayInputStream(data));
        return values;
    }

    static byte[] serialize(String id, Map<String, String> settings) throws IOException {
        Properties values = new Properties();
        values.putAll(settings);
        values.setProperty(FORMAT, "1");
        values.setProperty(ID, id);
        ByteArrayOutputStream data = new ByteArrayOutputStream();
        values.store(data, "The identity of a Pravega cluster, written by pravegagen");
        return data.toByteArray();
    }

    /** Replaces the settings and keeps the ID. Fails if another server has written the znode since this version. */
    Identity write(Map<String, String> settings) throws IOException, KeeperException, InterruptedException {
        byte[] data = serialize(exists() ? get(ID) : UUID.randomUUID().toString(), settings);
        return new Identity(metadata, parse(data), metadata.write(PATH, data, stat));
    }

    boolean exists() {
        return stat != null;
    }

    boolean isComplete() {
        return values.containsKey(CONTAINER_COUNT);
    }

    /** Differs after each write, and is 0 while the znode does not exist. */
    long version() {
        return exists() ? stat.getMzxid() : 0;
    }

    String get(String name) {
        return values.getProperty(name, "");
    }

    /** Kubernetes sets the variable. */
    static String ownNamespace() {
        return System.getenv().getOrDefault("POD_NAMESPACE", "");
    }

    Refusal otherNamespace() {
        return new Refusal("This server runs in the namespace " + ownNamespace() + ", but the cluster in " + metadata
                + " belongs to the namespace " + get(NAMESPACE) + ". Correct spec.zookeeperUri. A second cluster needs its own name or"
                + " ensemble, and its own long-term storage.");
    }
}
