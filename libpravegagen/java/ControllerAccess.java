package pravegagen;

import static io.pravega.shared.NameUtils.READER_GROUP_STREAM_PREFIX;
import static pravegagen.Caller.RESOURCES;

import io.pravega.auth.AuthHandler.Permissions;
import io.pravega.controller.server.security.auth.StreamAuthParams;
import io.pravega.controller.stream.api.grpc.v1.Controller.KeyValueTableInfo;
import io.pravega.controller.stream.api.grpc.v1.Controller.ReaderGroupConfiguration;
import io.pravega.controller.stream.api.grpc.v1.Controller.ReaderGroupInfo;
import io.pravega.controller.stream.api.grpc.v1.Controller.StreamConfig;
import io.pravega.controller.stream.api.grpc.v1.Controller.StreamCut;
import io.pravega.controller.stream.api.grpc.v1.Controller.StreamInfo;
import io.pravega.controller.util.Config;
import io.pravega.shared.NameUtils;
import io.pravega.shared.security.token.JsonWebToken;
import java.util.HashMap;
import java.util.Map;
import java.util.function.Supplier;

/**
 * The checks of the gRPC requests for which Pravega's own differ from docs/permissions.md.
 *
 * Each public method has the name of its request. It receives Pravega's check, and returns the check to run instead. A check throws to
 * refuse the request, and otherwise returns the delegation token for the reply.
 */
public final class ControllerAccess {
    private ControllerAccess() {}

    public static Supplier<String> createReaderGroup(ReaderGroupConfiguration request, Supplier<String> check) {
        return after(check, () -> {
            requireReadableStreams(request);
            createGroupState(request.getScope(), request.getReaderGroupName());
        });
    }

    public static Supplier<String> updateReaderGroup(ReaderGroupConfiguration request, Supplier<String> check) {
        return after(check, () -> {
            requireReadableStreams(request);
            requireChange(request.getScope(), request.getReaderGroupName());
        });
    }

    public static Supplier<String> deleteReaderGroup(ReaderGroupInfo request, Supplier<String> check) {
        return after(check, () -> requireChange(request.getScope(), request.getReaderGroup()));
    }

    public static Supplier<String> getReaderGroupConfig(ReaderGroupInfo request, Supplier<String> check) {
        return after(check, () -> {
            Caller caller = Caller.current();
            String group = RESOURCES.ofReaderGroupInScope(request.getScope(), request.getReaderGroup());
            if (caller.accessTo(group) == Permissions.NONE && exists(request.getScope(), request.getReaderGroup())) throw caller.refusal("to read " + group);
        });
    }

    /** The Java client 0.9 creates a group's state stream itself. No client creates a stream of watermarks. */
    public static Supplier<String> createStream(StreamConfig request, Supplier<String> check) {
        String scope = request.getStreamInfo().getScope();
        String stream = request.getStreamInfo().getStream();
        return after(check, () -> {
            String group = groupOf(stream);
            if (group == null || !createGroupState(scope, group)) Caller.current().require(RESOURCES.ofScope(scope), Permissions.READ_UPDATE);
        });
    }

    public static Supplier<String> getCurrentSegmentsKeyValueTable(KeyValueTableInfo request, Supplier<String> check) {
        return () -> {
            Caller caller = Caller.current();
            String table = RESOURCES.ofKeyValueTableInScope(request.getScope(), request.getKvtName());
            caller.require(table, Permissions.READ);
            return token(Map.of(table, caller.accessTo(table).name()));
        };
    }

    /**
     * The Java client requests READ_WRITE even if it only reads a table, watermarks or a group's state. A reader then gets a token for reading.
     * The request does not say whether its name is that of a stream or of a table, so the token has a claim for each.
     */
    public static Supplier<String> getDelegationToken(StreamInfo request, Supplier<String> check) {
        boolean alsoReads = request.getAccessOperation() == StreamInfo.AccessOperation.READ_WRITE;
        if (!alsoReads && request.getAccessOperation() != StreamInfo.AccessOperation.WRITE) return check;
        return () -> {
            Caller caller = Caller.current();
            String scope = request.getScope();
            String name = request.getStream();
            String group = groupOf(name);
            Permissions onStream = group != null && caller.mayChange(scope, group) ? Permissions.READ_UPDATE
                    : caller.accessTo(StreamAuthParams.toResourceString(scope, name));
            Map<String, Object> claims = new HashMap<>(Map.of(RESOURCES.ofStreamInScope(scope, name), onStream.name()));
            boolean isAllowed = onStream == Permissions.READ_UPDATE;
            if (alsoReads && (group != null || name.startsWith(NameUtils.getMARK_PREFIX()))) {
                isAllowed = onStream != Permissions.NONE;
            } else if (alsoReads) {
                String table = RESOURCES.ofKeyValueTableInScope(scope, name);
                Permissions onTable = caller.accessTo(table);
                claims.put(table, onTable.name());
                isAllowed = isAllowed || onTable != Permissions.NONE && ControllerMetadata.hasTable(scope, name);
            }
            if (!isAllowed) throw caller.refusal("to write to " + scope + "/" + name);
            return token(claims);
        };
    }

    private static Supplier<String> after(Supplier<String> check, Runnable addition) {
        return () -> {
            String token = check.get();
            addition.run();
            return token;
        };
    }

    /** Returns null unless the stream is the state of a reader group. */
    private static String groupOf(String stream) {
        return stream.startsWith(READER_GROUP_STREAM_PREFIX) ? stream.substring(READER_GROUP_STREAM_PREFIX.length()) : null;
    }

    /** A group that controls retention is added to the metadata of each of its streams. */
    private static void requireReadableStreams(ReaderGroupConfiguration group) {
        for (StreamCut cut : group.getStartingStreamCutsList()) {
            Caller.current().require(RESOURCES.ofStreamInScope(cut.getStreamInfo().getScope(), cut.getStreamInfo().getStream()), Permissions.READ);
        }
    }

    /** Returns false if the name is invalid or the scope is missing. */
    private static boolean createGroupState(String scope, String group) {
        boolean exists = ControllerMetadata.recordCreator(scope, group, Caller.current().creatorTag());
        if (exists) requireChange(scope, group);
        return exists;
    }

    /** Pravega reports a missing group itself. A group that appears after this check has an ID that the request cannot know. */
    private static void requireChange(String scope, String group) {
        Caller caller = Caller.current();
        if (!caller.mayChange(scope, group) && exists(scope, group)) throw caller.refusal("to change the reader group " + scope + "/" + group);
    }

    private static boolean exists(String scope, String group) {
        return ControllerMetadata.creatorTags(scope, group) != null;
    }

    private static String token(Map<String, Object> claims) {
        return new JsonWebToken("segmentstoreresource", "segmentstore", Config.TOKEN_SIGNING_KEY.getBytes(), claims, Config.ACCESS_TOKEN_TTL_IN_SECONDS)
                .toCompactString();
    }
}
