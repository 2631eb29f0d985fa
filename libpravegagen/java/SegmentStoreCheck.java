package pravegagen;

import io.pravega.segmentstore.server.host.stat.AutoScalerConfig;
import io.pravega.segmentstore.server.store.ServiceBuilderConfig;
import io.pravega.segmentstore.server.store.ServiceConfig;
import io.pravega.segmentstore.storage.StorageLayoutType;
import io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperConfig;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Properties;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;

/**
 * Lets a segment store start only if the identity in ZooKeeper, the marker in long-term storage and its own configuration agree.
 *
 * The first store records the identity in three steps: it reserves an ID in ZooKeeper, writes the marker, and adds the settings to the znode.
 * No store starts before the last step. If the first one is killed, another one continues with the same ID.
 */
final class SegmentStoreCheck implements IdentityCheck.Check {
    private static final String OVERRIDE = "pravegagen.acceptIdentity";
    private static final String LOCATION = "location";
    private static final String LOGS_PATH = "bookkeeper.zk.metadata.path";
    private static final String LOGS_DEPTH = "bookkeeper.zk.metadata.hierarchy.depth";
    private static final String DATA_LOG = "pravegaservice.dataLog.impl.name";
    private static final String CLUSTER_NAME = "pravegaservice.clusterName";
    private static final String ZOOKEEPER = "pravegaservice.zk.connect.uri";
    // Only one store writes the marker at a time, so that stores which see different directories do not each get one.
    private static final long TAKEOVER_SECONDS = 15;
    // An object store overwrites silently. If two clusters both find no marker, this pause lets the first writer see the other marker.
    private static final long SETTLE_MILLIS = 1_000;
    // A network file system remembers for up to a minute that a file was missing.
    private static final long CACHE_SECONDS = 65;

    private final ServiceBuilderConfig config = serverConfig();
    private final ServiceConfig service = config.getConfig(ServiceConfig::builder);
    private final BookKeeperConfig bookies = config.getConfig(BookKeeperConfig::builder);
    private final boolean usesBookies = service.getDataLogTypeImplementation() == ServiceConfig.DataLogType.BOOKKEEPER;
    private final Metadata metadata = new Metadata(service.getZkURL(), service.getClusterName());
    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(2);
    private LongTermStorage storage; // This stays null if the storage cannot have a marker.
    private long ownVersion = -1;
    private long incompleteVersion = -1;
    private long incompleteSince;

    SegmentStoreCheck() throws IOException {}

    /** Reads the settings as ServiceStarter does, and configures TLS for ZooKeeper. */
    static ServiceBuilderConfig serverConfig() throws IOException {
        String file = System.getProperty(ServiceBuilderConfig.CONFIG_FILE_PROPERTY_NAME, "config.properties");
        ServiceBuilderConfig config = ServiceBuilderConfig.builder().include(file).include(System.getProperties()).build();
        ServiceConfig service = config.getConfig(ServiceConfig::builder);
        if (service.isSecureZK()) Metadata.useTls(service.getZkTrustStore(), service.getZkTrustStorePasswordPath());
        return config;
    }

    static boolean hasAuthentication() throws IOException {
        return serverConfig().getConfig(AutoScalerConfig::builder).isAuthEnabled();
    }

    @Override
    public void run() throws Exception {
        if (storage == null) storage = LongTermStorage.open(config, executor);
        Identity identity = Identity.read(metadata);
        if (!identity.isComplete() && identity.version() != incompleteVersion) {
            incompleteVersion = identity.version();
            incompleteSince = System.nanoTime();
        }
        try {
            boolean hasMarker = hasMarkerOf(identity);
            if (identity.isComplete()) {
                verify(identity, hasMarker);
            } else {
                establish(identity);
            }
        } catch (Refusal refusal) {
            // The evidence can be the work of another store, which has recorded the identity in the meantime.
            long version = Identity.read(metadata).version();
            if (version == identity.version() || version == ownVersion) throw refusal;
            throw new IOException("another segment store has just recorded the identity");
        }
    }

    /** The settings that cannot change once a segment container has run. */
    private Map<String, String> settings() {
        String ledgers = bookies.getBkLedgerPath().isEmpty() ? "/pravega/" + metadata.clusterName + "/bookkeeper/ledgers" : bookies.getBkLedgerPath();
        return new TreeMap<>(Map.of(
                Identity.CONTAINER_COUNT, Integer.toString(service.getContainerCount()),
                "pravegaservice.storage.layout", service.getStorageLayout().name(),
                "pravegaservice.storage.impl.name", storage == null ? "a type without a marker" : "a persistent type",
                DATA_LOG, service.getDataLogTypeImplementation().name(),
                "bookkeeper.ledger.path", ledgers.replaceAll("/+$", ""),
                LOGS_PATH, bookies.getZkMetadataPath().replaceAll("/+$", ""),
                LOGS_DEPTH, Integer.toString(bookies.getZkHierarchyDepth())));
    }

    private String location() {
        return storage == null ? "" : storage.location;
    }

    private Map<String, String> record() {
        Map<String, String> record = settings();
        record.put(Identity.NAMESPACE, Identity.ownNamespace());
        record.put(LOCATION, location());
        return record;
    }

    /** Refuses the marker of another cluster. No override applies to that. */
    private boolean hasMarkerOf(Identity identity) throws Exception {
        if (storage == null) return true;
        Properties marker = storage.readMarker();
        if (marker == null || marker.isEmpty() && identity.exists()) return false;
        String id = marker.getProperty(Identity.ID, "unknown");
        if (id.equals(identity.get(Identity.ID))) return true;
        String owner = "Long-term storage (" + location() + ") belongs to the cluster " + id + ", which was created in the namespace "
                + marker.getProperty(Identity.NAMESPACE) + " with " + CLUSTER_NAME + "=" + marker.getProperty(CLUSTER_NAME) + " and ZooKeeper at "
                + marker.getProperty(ZOOKEEPER) + ". ";
        if (!identity.isComplete()) throw unknownData(owner + "But " + metadata + " has no record of that cluster.");
        throw new Refusal(owner + "But " + metadata + " has the cluster " + identity.get(Identity.ID) + ", which uses " + identity.get(LOCATION)
                + ". Set spec.pravega.longtermStorage, spec.zookeeperUri and " + CLUSTER_NAME + " to their previous values.");
    }

    private static Refusal unknownData(String finding) {
        return new Refusal(Refusal.UNKNOWN_DATA, finding + " For a new cluster, use empty storage. For an existing cluster, set spec.zookeeperUri and "
                + CLUSTER_NAME + " to their previous values, or restore ZooKeeper's volumes.");
    }

    /** A segment container creates its znode before its first file, so the znodes are read again after the files. */
    private void requireNoFilesWithoutLogs(String logsPath) throws Exception {
        if (storage == null || !usesBookies || !storage.hasContainerFiles()) return;
        metadata.sync();
        if (!metadata.children(logsPath).isEmpty()) return;
        throw unknownData("Long-term storage (" + location() + ") contains Pravega data, but " + metadata + " has no segment containers.");
    }

    private void verify(Identity identity, boolean hasMarker) throws Exception {
        boolean hasRun = !metadata.children(identity.get(LOGS_PATH)).isEmpty();
        for (Map.Entry<String, String> setting : settings().entrySet()) {
            String recorded = identity.get(setting.getKey());
            if (hasRun && !recorded.equals(setting.getValue())) throw Refusal.changed(setting.getKey(), setting.getValue(), recorded);
        }
        if (!hasMarker && incompleteVersion >= 0 && IdentityCheck.secondsSince(incompleteSince) < CACHE_SECONDS) {
            throw new IOException("the marker that another segment store has written is not visible in " + storage);
        }
        try {
            requireSamePlace(identity, hasMarker);
        } catch (Refusal doubt) {
            throwUnlessAccepted(doubt, identity.get(Identity.ID) + identity.version());
        }
        if (!hasRun) requireNoFilesWithoutLogs(identity.get(LOGS_PATH));
        if (!hasMarker) writeMarker(identity);
        // This write also ends the validity of an override.
        if (!hasMarker || record().entrySet().stream().anyMatch(one -> !identity.get(one.getKey()).equals(one.getValue()))) identity.write(record());
    }

    private void requireSamePlace(Identity identity, boolean hasMarker) throws Exception {
        String recorded = identity.get(LOCATION);
        boolean hasMoved = !recorded.equals(location());
        if (!identity.get(Identity.NAMESPACE).equals(Identity.ownNamespace())) throw identity.otherNamespace();
        if (!hasMarker) {
            throw new Refusal("Long-term storage (" + location() + ") lacks the marker " + LongTermStorage.MARKER + " of the cluster "
                    + identity.get(Identity.ID) + (hasMoved
                    ? ", whose data is in " + recorded + ". Set spec.pravega.longtermStorage to its previous value."
                    : ". The storage was emptied or replaced, or the segment stores do not share it. Bring back the original volume or bucket."));
        }
        // A copy has the marker too, but it lacks whatever the running stores have written since.
        if (hasMoved && !metadata.children("/cluster/hosts").isEmpty()) {
            throw new Refusal("Long-term storage (" + location() + ") is a copy of " + recorded + ", to which other segment stores still write."
                    + " Set spec.pravega.longtermStorage to its previous value. To move the data, stop the cluster before you copy it.");
        }
    }

    private void establish(Identity seen) throws Exception {
        boolean isReserved = seen.exists() && seen.version() != ownVersion;
        if (isReserved && IdentityCheck.secondsSince(incompleteSince) < TAKEOVER_SECONDS) {
            throw new IOException("another segment store is recording the identity");
        }
        ContainerLogs logs = new ContainerLogs(metadata, bookies.getZkMetadataPath());
        if (logs.isEmpty()) {
            requireNoFilesWithoutLogs(bookies.getZkMetadataPath());
        } else {
            try {
                requireFit(logs);
            } catch (Refusal doubt) {
                throwUnlessAccepted(doubt, Long.toString(metadata.stat(bookies.getZkMetadataPath()).getCtime()));
            }
        }
        Identity reserved = seen.version() == ownVersion ? seen : seen.write(Map.of());
        ownVersion = reserved.version();
        writeMarker(reserved);
        IdentityCheck.log("recorded the identity " + reserved.write(record()).get(Identity.ID));
    }

    /** The cluster of an earlier release has data but no identity. */
    private void requireFit(ContainerLogs logs) throws Exception {
        if (!usesBookies) throw Refusal.changed(DATA_LOG, service.getDataLogTypeImplementation(), ServiceConfig.DataLogType.BOOKKEEPER);
        logs.requireCount(Identity.CONTAINER_COUNT, service.getContainerCount());
        logs.requireDepth(LOGS_DEPTH, bookies.getZkHierarchyDepth());
        if (storage == null) return;
        boolean isChunked = service.getStorageLayout() == StorageLayoutType.CHUNKED_STORAGE;
        if (isChunked) {
            LoggedChunks.requireIn(storage, logs, metadata, bookies, executor);
        } else if (!storage.hasContainerFiles()) {
            throw new Refusal("Long-term storage (" + location() + ") is empty, but " + metadata
                    + " has segment containers. Set spec.pravega.longtermStorage to its previous value.");
        }
    }

    private void writeMarker(Identity identity) throws Exception {
        if (storage == null) return;
        Map<String, String> origin = Map.of(Identity.NAMESPACE, Identity.ownNamespace(), CLUSTER_NAME, metadata.clusterName, ZOOKEEPER, metadata.address);
        storage.createMarker(Identity.serialize(identity.get(Identity.ID), origin));
        Thread.sleep(SETTLE_MILLIS);
        if (!hasMarkerOf(identity)) throw new IOException("the new marker is not visible in " + storage);
    }

    /** The token depends on the settings and on the state of ZooKeeper, so an override that stays in the input accepts nothing later. */
    private void throwUnlessAccepted(Refusal doubt, String state) throws Refusal {
        String token = UUID.nameUUIDFromBytes((state + record()).getBytes(StandardCharsets.UTF_8)).toString().substring(0, 8);
        if (token.equals(System.getProperty(OVERRIDE))) {
            IdentityCheck.log("accepted by " + OVERRIDE + ": " + doubt.getMessage());
            return;
        }
        throw new Refusal(doubt.getMessage() + " If these settings are certainly correct, see \"Override the check\" in the manual (token " + token + ").");
    }

    @Override
    public void close() {
        if (storage != null) storage.close();
        metadata.close();
        executor.shutdownNow();
    }
}
