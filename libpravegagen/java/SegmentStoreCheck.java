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
 * The exception is an existing cluster whose storage is full: its stores start after the first step, because only they can delete data.
 */
final class SegmentStoreCheck implements IdentityCheck.Check {
    private static final String OVERRIDE = "pravegagen.acceptIdentity";
    private static final String LOCATION = "location";
    private static final String ENDPOINT = "endpoint";  // Release 0.3.0 does not record it.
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
    private static final int MARKER_ATTEMPTS = 10;

    private final ServiceBuilderConfig config = serverConfig();
    private final ServiceConfig service = config.getConfig(ServiceConfig::builder);
    private final BookKeeperConfig bookies = config.getConfig(BookKeeperConfig::builder);
    private final boolean usesBookies = service.getDataLogTypeImplementation() == ServiceConfig.DataLogType.BOOKKEEPER;
    private final Metadata metadata = new Metadata(service.getZkURL(), service.getClusterName());
    private final ScheduledExecutorService executor = Executors.newScheduledThreadPool(2);
    private LongTermStorage storage; // This stays null if the storage cannot have a marker.
    private StorageProof proof;  // This stays null unless a proof is needed.
    private int failedMarkers;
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

    private static String recordedPlace(Identity identity) {
        return LongTermStorage.place(identity.get(ENDPOINT), identity.get(LOCATION));
    }

    private Map<String, String> record() {
        Map<String, String> record = settings();
        record.put(Identity.NAMESPACE, Identity.ownNamespace());
        record.put(LOCATION, storage == null ? "" : storage.location);
        record.put(ENDPOINT, storage == null ? "" : storage.endpoint);
        return record;
    }

    /** Refuses the marker of another cluster. No override applies to that. */
    private boolean hasMarkerOf(Identity identity) throws Exception {
        if (storage == null) return true;
        Properties marker = storage.readMarker();
        if (marker == null || marker.isEmpty() && identity.exists()) return false;
        String id = marker.getProperty(Identity.ID, "unknown");
        if (id.equals(identity.get(Identity.ID))) return true;
        String owner = "Long-term storage (" + storage.place() + ") belongs to the cluster " + id + ", which was created in the namespace "
                + marker.getProperty(Identity.NAMESPACE) + " with " + CLUSTER_NAME + "=" + marker.getProperty(CLUSTER_NAME) + " and ZooKeeper at "
                + marker.getProperty(ZOOKEEPER) + ". ";
        if (!identity.isComplete()) throw unknownData(owner + "But " + metadata + " has no record of that cluster.");
        throw new Refusal(owner + "But " + metadata + " has the cluster " + identity.get(Identity.ID) + ", which uses " + recordedPlace(identity)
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
        throw unknownData("Long-term storage (" + storage.place() + ") contains Pravega data, but " + metadata + " has no segment containers.");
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
        if (!hasMarker && !writeMarker(identity, hasRun)) return;
        // This write also ends the validity of an override.
        if (!hasMarker || record().entrySet().stream().anyMatch(one -> !identity.get(one.getKey()).equals(one.getValue()))) identity.write(record());
    }

    private void requireSamePlace(Identity identity, boolean hasMarker) throws Exception {
        if (!identity.get(Identity.NAMESPACE).equals(Identity.ownNamespace())) throw identity.otherNamespace();
        if (storage == null) return;
        String recorded = recordedPlace(identity);
        boolean isSameEndpoint = identity.get(ENDPOINT).equals(storage.endpoint);
        boolean hasMoved = !identity.get(LOCATION).equals(storage.location) || !isSameEndpoint && !identity.get(ENDPOINT).isEmpty();
        if (!hasMarker) {
            throw new Refusal("Long-term storage (" + storage.place() + ") lacks the marker " + LongTermStorage.MARKER + " of the cluster "
                    + identity.get(Identity.ID) + (hasMoved
                    ? ", whose data is in " + recorded + ". Set spec.pravega.longtermStorage to its previous value."
                    : ". The storage was emptied or replaced, or the segment stores do not share it. Bring back the original volume or bucket."));
        }
        // A copy has the marker too, but it lacks whatever the running stores have written since.
        if (hasMoved && hasOtherStores()) {
            throw new Refusal("Long-term storage (" + storage.place() + ") is a copy of " + recorded + ", to which other segment stores still write."
                    + " Set spec.pravega.longtermStorage to its previous value. To move the data, stop the cluster before you copy it.");
        }
        // If no endpoint is recorded, this start can be the one that changes it.
        if ((hasMoved || !isSameEndpoint) && usesBookies && isChunked()) requireLoggedChunks(new ContainerLogs(metadata, identity.get(LOGS_PATH)));
    }

    private boolean hasOtherStores() throws Exception {
        return !metadata.children("/cluster/hosts").isEmpty();
    }

    private boolean isChunked() {
        return service.getStorageLayout() == StorageLayoutType.CHUNKED_STORAGE;
    }

    /** Returns false if the logs list no chunk. */
    private boolean requireLoggedChunks(ContainerLogs logs) throws Exception {
        if (logs.isEmpty()) return false;
        if (proof == null) proof = new StorageProof(storage, new LoggedChunks(metadata, bookies, executor));
        return proof.require(logs, hasOtherStores());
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
        if (writeMarker(reserved, !logs.isEmpty())) IdentityCheck.log("recorded the identity " + reserved.write(record()).get(Identity.ID));
    }

    /** The cluster of an earlier release has data but no identity. */
    private void requireFit(ContainerLogs logs) throws Exception {
        if (!usesBookies) throw Refusal.changed(DATA_LOG, service.getDataLogTypeImplementation(), ServiceConfig.DataLogType.BOOKKEEPER);
        logs.requireCount(Identity.CONTAINER_COUNT, service.getContainerCount());
        logs.requireDepth(LOGS_DEPTH, bookies.getZkHierarchyDepth());
        if (storage == null) return;
        if (isChunked() && !requireLoggedChunks(logs)) {
            throw new Refusal("Long-term storage (" + storage.place() + ") cannot be shown to belong to the cluster, whose logs list no chunk yet."
                    + " Set spec.pravega.longtermStorage to its previous value.");
        }
        if (!isChunked() && !storage.hasContainerFiles()) {
            throw new Refusal("Long-term storage (" + storage.place() + ") is empty, but " + metadata
                    + " has segment containers. Set spec.pravega.longtermStorage to its previous value.");
        }
    }

    /** Returns false if the storage has the cluster's data, but keeps rejecting the marker. The next start then repeats the whole check. */
    private boolean writeMarker(Identity identity, boolean hasData) throws Exception {
        if (storage == null) return true;
        Map<String, String> origin = Map.of(Identity.NAMESPACE, Identity.ownNamespace(), CLUSTER_NAME, metadata.clusterName, ZOOKEEPER, metadata.address);
        try {
            storage.createMarker(Identity.serialize(identity.get(Identity.ID), origin));
        } catch (IOException rejected) {
            if (!hasData || ++failedMarkers < MARKER_ATTEMPTS) throw rejected;
            IdentityCheck.log("continues without the marker: " + IdentityCheck.describe(rejected));
            return false;
        }
        Thread.sleep(SETTLE_MILLIS);
        if (!hasMarkerOf(identity)) throw new IOException("the new marker is not visible in " + storage);
        return true;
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
        if (proof != null) proof.close();
        if (storage != null) storage.close();
        metadata.close();
        executor.shutdownNow();
    }
}
