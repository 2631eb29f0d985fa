import static io.pravega.shared.protocol.netty.WireCommandType.*;

import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.grpc.*;
import io.grpc.stub.ClientCalls;
import io.grpc.stub.MetadataUtils;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.pravega.client.ClientConfig;
import io.pravega.client.admin.ReaderGroupManager;
import io.pravega.client.stream.ReaderGroupConfig;
import io.pravega.controller.server.security.auth.GrpcAuthHelper;
import io.pravega.controller.stream.api.grpc.v1.ControllerServiceGrpc;
import io.pravega.shared.protocol.netty.WireCommand;
import io.pravega.shared.protocol.netty.WireCommandType;
import io.pravega.shared.protocol.netty.WireCommands.*;
import io.pravega.shared.security.auth.DefaultCredentials;
import java.io.*;
import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.net.*;
import java.net.http.*;
import java.util.*;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * `Requests SIGNING-KEY SERVER-CLASS-PATH USER=AUTHORIZATION...` sends every request that the servers have as each user, and prints the results.
 *
 * The requests concern the scope `prices`. Another team owns the scope `price`. The users `admin` and `creator`, a reader, prepare the objects.
 */
public class Requests {
    static final String STREAM = "streamInfo{$stream} ", CUT = STREAM + "cut{key:$segment value:0}", SEGMENT = STREAM + "segmentId:$segment";
    static final String CONFIG = STREAM + "scalingPolicy{minNumSegments:1}", TABLE = "scope:'prices' kvtName:'$name'";
    static final String GROUP_ID = " readerGroupId:'00000000-0000-0000-0000-000000000007'";
    static final String GROUP = "readerGroupName:'$group' maxOutstandingCheckpointRequest:1" + GROUP_ID
            + " startingStreamCuts{" + STREAM + "} endingStreamCuts{" + STREAM + "}";
    // The names of groups and segments contain this number, so the program can run twice on a cluster.
    static final long RUN = System.currentTimeMillis() % 1_000_000_000;
    static final String THEIRS = "theirs" + RUN;
    static final Map<String, String> GRPC = new LinkedHashMap<>();
    static final Map<String, String> logins = new LinkedHashMap<>();
    static final Set<String> served = new TreeSet<>();
    static final ManagedChannel controller = ManagedChannelBuilder.forAddress("localhost", 9090).usePlaintext().build();
    static final HttpClient http = HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();
    static ReaderGroupManager creator;
    static String signingKey;
    static String version;
    static long lastSegment = RUN + 1000;

    static {
        grpcRequests("", "getControllerServerList listScopes");
        grpcRequests("scope:'prices'", "checkScopeExists deleteScope");
        grpcRequests("scope:'spare'", "createScope deleteScopeRecursive");
        grpcRequests("scope{scope:'prices'}", "listStreamsInScope listKeyValueTablesInScope");
        grpcRequests("scope{scope:'prices'} tag:'tag'", "listStreamsInScopeForTag");
        grpcRequests("$stream", "checkStreamExists getStreamConfiguration listSubscribers deleteStream");
        grpcRequests("$stream accessOperation:NONE", "getCurrentSegments");
        grpcRequests("$stream accessOperation:READ", "getDelegationToken");
        grpcRequests("streamInfo{$stream accessOperation:NONE}", "getSegments");
        grpcRequests(STREAM, "getEpochSegments checkScale listCompletedTransactions");
        grpcRequests(STREAM + "from{key:$segment value:0} to{key:$segment value:0}", "getSegmentsBetween");
        grpcRequests(STREAM + "sealedSegments:$segment newKeyRanges{start:0 end:0.5}", "scale");
        grpcRequests(SEGMENT, "getSegmentsImmediatelyFollowing getSegmentsImmediatlyFollowing getURI isSegmentValid");
        grpcRequests(CUT, "isStreamCutValid truncateStream");
        grpcRequests(CONFIG, "createStream updateStream");
        grpcRequests("writer:'writer' position{" + CUT + "} timestamp:1", "noteTimestampFromWriter");
        grpcRequests("writer:'writer' stream{$stream}", "removeWriter");
        grpcRequests("subscriber:'prices/theirs' streamCut{" + CUT + "}" + GROUP_ID, "updateSubscriberStreamCut");
        grpcRequests(STREAM + "lease:10000", "createTransaction");
        grpcRequests(STREAM + "$txn", "checkTransactionState abortTransaction commitTransaction");
        grpcRequests(STREAM + "$txn lease:10000", "pingTransaction");
        grpcRequests(TABLE + " partitionCount:1 primaryKeyLength:4", "createKeyValueTable");
        grpcRequests(TABLE, "getKeyValueTableConfiguration getCurrentSegmentsKeyValueTable deleteKeyValueTable");
        grpcRequests("$stream", "sealStream");
    }

    static void grpcRequests(String text, String names) {
        for (String name : names.split(" ")) GRPC.put(name, text);
    }

    /** Returns the reply as text, or null for a refusal. The placeholders of the request refer to the stream or table `prices/NAME`. */
    @SuppressWarnings("unchecked")
    static String call(String user, String request, String template, String name) throws IOException {
        String text = template.replace("$stream", "scope:'prices' stream:'$name'").replace("$name", name);
        if (text.contains("$segment")) {
            String segment = find("segmentId: (\\d+)", admin("getCurrentSegments", name));
            text = text.replace("$segment", segment == null ? "0" : segment);
        }
        if (text.contains("$txn")) text = text.replace("$txn", find("(txnId \\{[^}]*\\})", admin("createTransaction", name)));
        var method = (MethodDescriptor<Message, Message>) ControllerServiceGrpc.getServiceDescriptor().getMethods().stream()
                .filter(one -> one.getFullMethodName().endsWith("/" + request)).findAny().get();
        Message.Builder message = ((MethodDescriptor.PrototypeMarshaller<Message>) method.getRequestMarshaller()).getMessagePrototype().toBuilder();
        TextFormat.merge(text, message);
        Metadata headers = new Metadata();
        if (!logins.get(user).isEmpty()) headers.put(Metadata.Key.of("authorization", Metadata.ASCII_STRING_MARSHALLER), logins.get(user));
        try {
            return ClientCalls.blockingUnaryCall(ClientInterceptors.intercept(controller, MetadataUtils.newAttachHeadersInterceptor(headers)), method,
                    CallOptions.DEFAULT.withDeadlineAfter(2, TimeUnit.MINUTES), message.build()).toString();
        } catch (StatusRuntimeException error) {
            if (Set.of(Status.Code.PERMISSION_DENIED, Status.Code.UNAUTHENTICATED).contains(error.getStatus().getCode())) return null;
            throw new IOException(user + " " + request + " " + text, error);
        }
    }

    static String admin(String request, String name) throws IOException {
        return Objects.requireNonNull(call("admin", request, GRPC.get(request), name));
    }

    static String find(String pattern, String text) {
        Matcher found = Pattern.compile(pattern).matcher(String.valueOf(text));
        return found.find() ? found.group(1) : null;
    }

    /** Returns false if the request was refused. */
    static boolean print(String user, String object, String request, Callable<Boolean> isAllowed) {
        String result;
        try {
            result = isAllowed.call() ? "allowed" : "refused";
        } catch (Exception error) {
            result = ("answered with " + error + ", " + error.getCause()).replaceAll("\\s", " ");
        }
        System.out.println(String.join("\t", "result", user, object, request, result));
        return !result.equals("refused");
    }

    static void createGroup(String name) {
        creator.createReaderGroup(name, ReaderGroupConfig.builder().stream("prices/events").build());
    }

    /** Undoes the requests that destroy their object. The others leave it intact: for example, a stream that is not sealed cannot be deleted. */
    static void restore(String request, String name) throws IOException {
        if (request.equals("deleteKeyValueTable")) admin("createKeyValueTable", name);
        if (request.matches("DELETE .*readergroups.*")) createGroup(THEIRS);
        if (request.equals("sealStream") || request.endsWith("/state")) {
            admin("deleteStream", name);
            admin("createStream", name);
        }
    }

    static void askController(String user, String object, String name) throws Exception {
        for (String request : served) {
            if (!GRPC.containsKey(request) && !request.contains(" /")) continue;
            Callable<Boolean> send = () -> request.contains(" /") ? rest(user, request, name) : call(user, request, GRPC.get(request), name) != null;
            if (print(user, object, request, send)) restore(request, name);
        }
        // The other team tries a group in its own scope.
        String group = GROUP.replace("$group", user + RUN + name);
        print(user, object, "createReaderGroup", () -> call(user, "createReaderGroup", "scope:'prices' " + group, name) != null
                || call(user, "createReaderGroup", "scope:'price' " + group, name) != null);
    }

    /** With another ID and generation, the requests leave the group as it is. */
    static void askAboutGroup(String user, String object, String group) throws IOException {
        String info = "scope:'prices' readerGroup:'" + group + "'" + GROUP_ID.replace('7', '8');
        String config = "scope:'prices' generation:9 " + GROUP.replace("$group", group);
        print(user, object, "getReaderGroupConfig", () -> call(user, "getReaderGroupConfig", info, "events") != null);
        print(user, object, "deleteReaderGroup", () -> call(user, "deleteReaderGroup", info, "events") != null);
        print(user, object, "updateReaderGroup", () -> call(user, "updateReaderGroup", config, "events") != null);
        print(user, object, "createReaderGroup", () -> call(user, "createReaderGroup", config, "events") != null);
        print(user, object, "createStream", () -> call(user, "createStream", CONFIG, "_RG" + group) != null);
    }

    static boolean rest(String user, String request, String name) throws Exception {
        String[] words = request.split(" ");
        String path = words[1].replace("{scope}", "prices").replace("{stream}", name).replace("{readerGroup}", THEIRS).replace("{id}", "GRPCServer");
        String scaling = "'scalingPolicy': {'type': 'FIXED_NUM_SEGMENTS', 'minSegments': 1}";
        String body = path.endsWith("/state") ? "{'streamState': 'SEALED'}" : words[0].equals("PUT") ? "{" + scaling + "}"
                : path.endsWith("/streams") ? "{'streamName': '" + name + "', " + scaling + "}" : "{'scopeName': 'spare'}";
        var message = HttpRequest.newBuilder(URI.create("http://localhost:10080" + path + "?from=0&to=1")).header("Content-Type", "application/json")
                .method(words[0], HttpRequest.BodyPublishers.ofString(words[0].startsWith("P") ? body.replace('\'', '"') : ""));
        if (!logins.get(user).isEmpty()) message.header("Authorization", logins.get(user));
        int status = http.send(message.build(), HttpResponse.BodyHandlers.discarding()).statusCode();
        if (status == 401 || status == 403) return false;
        if (status < 300 || status == 409 || status == 412) return true;
        throw new IOException(user + " " + request + ": status " + status);
    }

    /** Every token that the user gets for any spelling of the name and any access, and one with the wrong signature. */
    static Collection<String> tokens(String user, String name) throws IOException {
        if (user.equals("key")) return List.of(GrpcAuthHelper.retrieveMasterToken(signingKey));
        List<String> replies = new ArrayList<>();
        for (String stream : List.of("$stream", "scope:'prices' stream:'$name_kvtable'", "scope:'price/scope:s' stream:'$name'",
                                     "scope:'price' stream:'own'", "scope:'price' stream:'..'")) {
            for (String access : List.of("UNSPECIFIED", "NONE", "READ", "WRITE", "READ_WRITE")) {
                replies.add(call(user, "getDelegationToken", stream + " accessOperation:" + access, name));
            }
        }
        if (name.startsWith("events")) replies.add(call(user, "getCurrentSegmentsKeyValueTable", TABLE, name));
        if (call("admin", "checkStreamExists", "$stream", name).contains("true")) {
            replies.add(call(user, "getCurrentSegments", "$stream", name));
            replies.add(call(user, "getSegments", STREAM, name));
            for (String request : List.of("getEpochSegments", "getSegmentsBetween")) replies.add(call(user, request, GRPC.get(request), name));
            if (name.startsWith("events")) replies.add(call(user, "createTransaction", GRPC.get("createTransaction"), name));
        }
        Map<String, String> byClaims = new HashMap<>(Map.of("none", "", "forged", GrpcAuthHelper.retrieveMasterToken("x" + signingKey)));
        for (String reply : replies) {
            String token = find("delegationToken: \"(.+)\"", reply);
            if (token != null) byClaims.put(new String(Base64.getUrlDecoder().decode(token.split("\\.")[1])).replaceAll(":\\d{10}", ""), token);
        }
        return byClaims.values();
    }

    /** Sends the commands on a new connection, each after the reply to the previous one. Returns the last reply, or null if the server hangs up. */
    static WireCommandType send(int port, WireCommand... commands) throws IOException {
        try (Socket socket = new Socket("localhost", port)) {
            socket.setSoTimeout(120_000);
            socket.setTcpNoDelay(true);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            DataOutputStream out = new DataOutputStream(new BufferedOutputStream(socket.getOutputStream()));
            int reply = 0;
            for (WireCommand command : commands) {
                ByteArrayOutputStream fields = new ByteArrayOutputStream();
                command.writeFields(new DataOutputStream(fields));
                out.writeInt(command.getType().getCode());
                out.writeInt(fields.size());
                fields.writeTo(out);
                out.flush();
                reply = in.readInt();
                in.readFully(new byte[in.readInt()]);
            }
            int code = reply;
            return Arrays.stream(WireCommandType.values()).filter(type -> type.getCode() == code).findAny().get();
        } catch (EOFException closed) {
            return null;
        }
    }

    static ByteBuf bytes() {
        return Unpooled.wrappedBuffer(new byte[] {1, 2, 3, 4});
    }

    static WireCommand[] append(String segment, String token, Function<UUID, WireCommand> data) {
        UUID writer = UUID.randomUUID();
        return new WireCommand[] {new SetupAppend(1, writer, segment, token), data.apply(writer)};
    }

    /** Creates a segment or a table segment with the signing key, and returns its name. Its number is beyond those of the controller. */
    static String newSegment(String directory) throws IOException {
        String name = directory + "/" + ++lastSegment + ".#epoch.0";
        for (String request : directory.endsWith("_kvtable") ? List.of("CreateTableSegment", "UpdateTableEntries") : List.of("CreateSegment", "Append")) {
            if (!store(12345, request, name, null, GrpcAuthHelper.retrieveMasterToken(signingKey))) throw new IOException("cannot create " + name);
        }
        return name;
    }

    /** The server hangs up if it is asked for the chunks of a segment that is not yet in long-term storage. A sealed segment gets there sooner. */
    static void awaitStorage(String segment) throws IOException {
        String token = GrpcAuthHelper.retrieveMasterToken(signingKey);
        store(12345, "SealSegment", segment, null, token);
        for (int attempt = 0; attempt < 300 && send(9999, new ListStorageChunks(segment, token, 1)) == null; attempt++) {
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(200));
        }
    }

    static boolean expect(WireCommandType success, int port, WireCommand... commands) throws IOException {
        WireCommandType reply = send(port, commands);
        // The server hangs up if data follows a refused SetupAppend.
        if (reply == AUTH_TOKEN_CHECK_FAILED || reply == null && commands.length == 2) return false;
        if (reply != success) throw new IOException(List.of(commands) + " got the reply " + reply);
        return true;
    }

    static boolean store(int port, String request, String segment, String source, String token) throws IOException {
        UUID id = UUID.randomUUID();
        TableKey key = new TableKey(bytes(), TableKey.NO_VERSION);
        TableIteratorArgs all = new TableIteratorArgs(Unpooled.EMPTY_BUFFER, Unpooled.EMPTY_BUFFER, Unpooled.EMPTY_BUFFER, Unpooled.EMPTY_BUFFER);
        ByteBuf event = new Event(bytes()).getAsByteBuf();
        int length = event.readableBytes();
        switch (request) {
            case "Hello": return expect(HELLO, port, new Hello(15, 5));
            case "KeepAlive": return expect(KEEP_ALIVE, port, new KeepAlive());
            case "ReadSegment": return expect(SEGMENT_READ, port, new ReadSegment(segment, 0, length, token, 1));
            case "GetStreamSegmentInfo": return expect(STREAM_SEGMENT_INFO, port, new GetStreamSegmentInfo(1, segment, token));
            case "GetSegmentAttribute": return expect(SEGMENT_ATTRIBUTE, port, new GetSegmentAttribute(1, segment, id, token));
            case "UpdateSegmentAttribute":
                return expect(SEGMENT_ATTRIBUTE_UPDATED, port, new UpdateSegmentAttribute(1, segment, id, 1, Long.MIN_VALUE, token));
            case "SetupAppend": return expect(APPEND_SETUP, port, new SetupAppend(1, id, segment, token));
            case "Append": return expect(DATA_APPENDED, port, append(segment, token, writer -> new AppendBlockEnd(writer, 0, event, 1, 1, 2)));
            case "ConditionalAppend":
                return expect(DATA_APPENDED, port, append(segment, token, writer -> new ConditionalAppend(writer, 1, length, new Event(bytes()), 2)));
            case "ConditionalBlockEnd":
                return expect(DATA_APPENDED, port, append(segment, token, writer -> new ConditionalBlockEnd(writer, 1, length, event, 2)));
            case "CreateSegment": return expect(SEGMENT_CREATED, port, new CreateSegment(1, segment, CreateSegment.NO_SCALE, 0, token, 0));
            case "CreateTransientSegment": return expect(SEGMENT_CREATED, port, new CreateTransientSegment(1, id, segment, token));
            case "MergeSegments": return expect(SEGMENTS_MERGED, port, new MergeSegments(1, segment, source, token));
            case "MergeSegmentsBatch": return expect(SEGMENTS_BATCH_MERGED, port, new MergeSegmentsBatch(1, segment, List.of(source), token));
            case "SealSegment": return expect(SEGMENT_SEALED, port, new SealSegment(1, segment, token));
            case "TruncateSegment": return expect(SEGMENT_TRUNCATED, port, new TruncateSegment(1, segment, length, token));
            case "DeleteSegment": return expect(SEGMENT_DELETED, port, new DeleteSegment(1, segment, token));
            case "UpdateSegmentPolicy": return expect(SEGMENT_POLICY_UPDATED, port, new UpdateSegmentPolicy(1, segment, CreateSegment.NO_SCALE, 0, token));
            case "CreateTableSegment": return expect(SEGMENT_CREATED, port, new CreateTableSegment(1, segment, false, 0, token, 0));
            case "DeleteTableSegment": return expect(SEGMENT_DELETED, port, new DeleteTableSegment(1, segment, false, token));
            case "GetTableSegmentInfo": return expect(TABLE_SEGMENT_INFO, port, new GetTableSegmentInfo(1, segment, token));
            case "UpdateTableEntries":
                TableEntries entries = new TableEntries(List.of(Map.entry(key, new TableValue(bytes()))));
                return expect(TABLE_ENTRIES_UPDATED, port, new UpdateTableEntries(1, segment, token, entries, -1));
            case "RemoveTableKeys": return expect(TABLE_KEYS_REMOVED, port, new RemoveTableKeys(1, segment, token, List.of(key), -1));
            case "ReadTable": return expect(TABLE_READ, port, new ReadTable(1, segment, token, List.of(key)));
            case "ReadTableKeys": return expect(TABLE_KEYS_READ, port, new ReadTableKeys(1, segment, token, 1, all));
            case "ReadTableEntries": return expect(TABLE_ENTRIES_READ, port, new ReadTableEntries(1, segment, token, 1, all));
            case "ReadTableEntriesDelta": return expect(TABLE_ENTRIES_DELTA_READ, port, new ReadTableEntriesDelta(1, segment, token, 0, 1));
            case "ListStorageChunks": return expect(STORAGE_CHUNKS_LISTED, 9999, new ListStorageChunks(segment, token, 1));
            case "FlushToStorage":
                // After the permission check, the flush of Pravega 0.10 often runs out of attempts. The server then hangs up.
                if (version.startsWith("0.10.")) return send(9999, new FlushToStorage(0, token, 1)) != AUTH_TOKEN_CHECK_FAILED;
                return expect(FLUSHED_TO_STORAGE, 9999, new FlushToStorage(0, token, 1));
            default: throw new IllegalArgumentException("this program cannot send " + request);
        }
    }

    /** A request is allowed if any of the user's tokens works. Its segment is in the first directory, and the source of a merge in the second. */
    static void askStore(String user, String object, String name, int port, String directory, String sources, String requests) throws IOException {
        List<String> tokens = new ArrayList<>();
        long issued = 0;
        for (String request : served) {
            if (!request.matches("[A-Z][a-z]\\w+") || !request.matches(requests)) continue;
            if (tokens.isEmpty() || System.nanoTime() - issued > TimeUnit.SECONDS.toNanos(15)) {
                issued = System.nanoTime();
                tokens.clear();
                tokens.addAll(tokens(user, name));
            }
            String segment = request.matches("Create(Table)?Segment") ? directory + "/" + ++lastSegment + ".#epoch.0" : newSegment(directory);
            if (request.equals("ListStorageChunks")) awaitStorage(segment);
            String source = request.startsWith("Merge") ? newSegment(sources) : null;
            print(user, object, request, () -> {
                for (String token : tokens) {
                    if (store(port, request, segment, source, token)) return true;
                }
                return false;
            });
        }
    }

    static void askStore(String user, String object, String name, String requests) throws IOException {
        askStore(user, object, name, 12345, "prices/" + name, "prices/" + name, requests);
    }

    static void askAs(String user) throws Exception {
        String some = "ReadSegment|ConditionalAppend|TruncateSegment";
        if (!user.equals("key")) {
            askController(user, "Stream", "events");
            print(user, "Watermarks of a stream", "createStream", () -> call(user, "createStream", CONFIG, "_MARKlater") != null);
            for (var group : Map.of("Own reader group", user + RUN + "events", "Another user's reader group", THEIRS,
                                    "Reader group without a creator", "old").entrySet()) {
                askAboutGroup(user, group.getKey(), group.getValue());
                askStore(user, group.getKey(), "_RG" + group.getValue(), some);
            }
        }
        askStore(user, "Stream", "events", "(?!.*Table).*");
        askStore(user, "Table", "events", 12345, "prices/events_kvtable", null, ".*Table.*");
        askStore(user, "Watermarks of a stream", "_MARKevents", some);
        askStore(user, "future group", "_RGfuture", some);
        askStore(user, "admin gateway", "events", 9999, "prices/events", null, "ReadSegment|TruncateSegment");
        askStore(user, "merge from another scope", "events", 12345, "prices/events", "price/own", "Merge.*");
        askStore(user, "merge into another scope", "events", 12345, "price/own", "prices/events", "Merge.*");
        for (String path : List.of("price/own/../../prices/events", "price/..")) askStore(user, "path " + path, "events", 12345, path, null, "CreateSegment");
        if (user.startsWith("stream")) {
            askController(user, "another stream", "events-eu");
            askStore(user, "another stream", "events-eu", "(?!.*Table).*");
            askStore(user, "another stream", "events-eu", 12345, "prices/events-eu_kvtable", null, ".*Table.*");
        }
    }

    static String annotated(AnnotatedElement element, String pattern) throws ReflectiveOperationException {
        for (Annotation annotation : element.getAnnotations()) {
            String type = annotation.annotationType().getSimpleName();
            if (type.matches(pattern)) return type.equals("Path") ? (String) annotation.annotationType().getMethod("value").invoke(annotation) : type;
        }
        return "";
    }

    /** Reads the types of requests from the classes of the servers, which can be older than this client. */
    static void findRequests(String classPath) throws Exception {
        List<URL> jars = new ArrayList<>();
        for (String jar : classPath.split(":")) jars.add(new File(jar).toURI().toURL());
        ClassLoader server = new URLClassLoader(jars.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
        for (Method method : server.loadClass(ControllerServiceGrpc.ControllerServiceImplBase.class.getName()).getDeclaredMethods()) {
            if (method.getParameterCount() == 2) served.add(method.getName());
        }
        served.add("Append");  // The server decodes it from AppendBlock and AppendBlockEnd.
        for (Class<?> command : server.loadClass("io.pravega.shared.protocol.netty.WireCommands").getClasses()) {
            if (server.loadClass("io.pravega.shared.protocol.netty.Request").isAssignableFrom(command)) served.add(command.getSimpleName());
        }
        for (String owner : List.of("controller.server.rest.v1.ApiV1", "shared.health.bindings.v1.ApiV1", "shared.metrics.StatsProviderImpl")) {
            for (Class<?> api : server.loadClass("io.pravega." + owner).getDeclaredClasses()) {
                for (Method method : api.getDeclaredMethods()) {
                    String verb = annotated(method, "GET|PUT|POST|DELETE|PATCH|HEAD");
                    if (!verb.isEmpty()) served.add(verb + " " + annotated(api, "Path") + annotated(method, "Path").replace("Name}", "}"));
                }
            }
        }
        for (String request : served) System.out.println("served\t" + request);
    }

    static void prepare() throws IOException {
        for (String scope : List.of("prices", "price")) call("admin", "createScope", "scope:'" + scope + "'", "");
        for (String name : List.of("events", "events-eu")) {
            admin("createStream", name);
            admin("createKeyValueTable", name);
        }
        String[] login = new String(Base64.getDecoder().decode(logins.get("creator").split(" ")[1])).split(":");
        creator = ReaderGroupManager.withScope("prices",
                ClientConfig.builder().controllerURI(URI.create("tcp://localhost:9090")).credentials(new DefaultCredentials(login[1], login[0])).build());
        createGroup(THEIRS);
        createGroup("old");
        admin("updateStream", "_RGold");  // This removes its tags.
    }

    public static void main(String[] arguments) {
        try {
            signingKey = arguments[0];
            version = arguments[2];
            for (int index = 3; index < arguments.length; index++) logins.put(arguments[index].split("=")[0], arguments[index].split("=", 2)[1]);
            findRequests(arguments[1]);
            prepare();
            for (String user : logins.keySet()) {
                if (!user.equals("creator")) askAs(user);
            }
            askAs("key");
            Runtime.getRuntime().halt(0);
        } catch (Throwable error) {
            error.printStackTrace();
            Runtime.getRuntime().halt(1);
        }
    }
}
