package pravegagen;

import io.pravega.controller.util.Config;

/**
 * A controller with another container count sends clients to the wrong containers, and can rebuild the container map.
 * It does not wait for an identity, because segment stores of an earlier release never write one.
 */
final class ControllerCheck implements IdentityCheck.Check {
    private static final String SETTING = "controller.container.count";
    // Only the segment stores know another value of bookkeeper.zk.metadata.path.
    private static final String DEFAULT_LOGS_PATH = "/segmentstore/containers";

    private final Metadata metadata = new Metadata(Config.ZK_URL, Config.CLUSTER_NAME);

    ControllerCheck() {
        if (Config.SECURE_ZK) Metadata.useTls(Config.ZK_TRUSTSTORE_FILE_PATH, Config.ZK_TRUSTSTORE_PASSWORD_FILE_PATH);
    }

    static boolean hasAuthentication() {
        return Config.AUTHORIZATION_ENABLED;
    }

    @Override
    public void run() throws Exception {
        int count = Config.HOST_STORE_CONTAINER_COUNT;
        Identity identity = Identity.read(metadata);
        if (!identity.isComplete()) {
            ContainerLogs logs = new ContainerLogs(metadata, DEFAULT_LOGS_PATH);
            // A new cluster completes its identity before its first container, so a partial list of containers is never judged.
            identity = Identity.read(metadata);
            if (!identity.isComplete()) {
                logs.requireCount(SETTING, count);
                return;
            }
        }
        if (!identity.get(Identity.NAMESPACE).equals(Identity.ownNamespace())) throw identity.otherNamespace();
        String recorded = identity.get(Identity.CONTAINER_COUNT);
        if (!recorded.equals(Integer.toString(count))) throw Refusal.changed(SETTING, count, recorded);
    }

    @Override
    public void close() {
        metadata.close();
    }
}
