package pravegagen;

import io.pravega.client.stream.ScalingPolicy;
import io.pravega.client.stream.StreamConfiguration;
import io.pravega.common.Exceptions;
import io.pravega.controller.server.ControllerService;
import io.pravega.controller.store.stream.StoreException;
import io.pravega.controller.stream.api.grpc.v1.Controller.CreateStreamStatus.Status;
import io.pravega.shared.NameUtils;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * The facts from Pravega's metadata on which permissions depend. Each method blocks its gRPC thread, and throws if the answer is unknown.
 *
 * The creator of a reader group is a tag of the group's state stream. The tag is thus created, backed up and deleted together with that
 * stream, and a controller without the agent ignores it.
 */
public final class ControllerMetadata {
    static final String CREATOR_TAG = "creator:";
    private static final long ROLLOVER_BYTES = 4 << 20;  // Pravega uses the same size for a state stream.
    private static final int TIMEOUT_SECONDS = 60;

    private static volatile ControllerService service;

    private ControllerMetadata() {}

    /** A controller creates a new service after its ZooKeeper session has expired. */
    public static void use(ControllerService current) {
        service = current;
    }

    static boolean hasTable(String scope, String name) {
        return Boolean.TRUE.equals(awaitOrNull(service.getKvtMetadataStore().checkTableExists(scope, name, null, service.getExecutor())));
    }

    /** Returns null if the group has no state stream, and an empty set if its creator is not recorded. */
    static Set<String> creatorTags(String scope, String group) {
        StreamConfiguration state = awaitOrNull(service.getStream(scope, NameUtils.getStreamForReaderGroup(group), 0));
        return state == null ? null : state.getTags().stream().filter(tag -> tag.startsWith(CREATOR_TAG)).collect(Collectors.toSet());
    }

    /**
     * Creates the state stream before Pravega does. An existing stream keeps its tags, so the first of two concurrent callers is the creator.
     * Returns false for an invalid name or a missing scope, which Pravega then reports.
     */
    static boolean recordCreator(String scope, String group, String tag) {
        if (!group.matches("[\\p{Alnum}.-]{1,250}")) return false;
        StreamConfiguration state = StreamConfiguration.builder().scalingPolicy(ScalingPolicy.fixed(1)).rolloverSizeBytes(ROLLOVER_BYTES).tag(tag).build();
        String stream = NameUtils.getStreamForReaderGroup(group);
        Status status = await(service.createStream(scope, stream, state, System.currentTimeMillis(), 0)).getStatus();
        if (status == Status.FAILURE) throw new IllegalStateException("cannot create the stream " + scope + "/" + stream);
        return status == Status.SUCCESS || status == Status.STREAM_EXISTS;
    }

    private static <T> T await(CompletableFuture<T> result) {
        return result.copy().orTimeout(TIMEOUT_SECONDS, TimeUnit.SECONDS).join();
    }

    private static <T> T awaitOrNull(CompletableFuture<T> result) {
        try {
            return await(result);
        } catch (CompletionException error) {
            if (Exceptions.unwrap(error) instanceof StoreException.DataNotFoundException) return null;
            throw error;
        }
    }
}
