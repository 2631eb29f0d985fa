import io.pravega.client.*;
import io.pravega.client.admin.*;
import io.pravega.client.stream.*;
import io.pravega.client.stream.impl.UTF8StringSerializer;
import io.pravega.client.tables.*;
import io.pravega.shared.security.auth.DefaultCredentials;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.nio.ByteBuffer;
import java.util.*;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Uses the public Java client as several users. Each line of the standard input is the name of a method of this class, and its arguments.
 * The reply is a line with the result. The clients stay connected in between. The password of the user NAME is `password-NAME`.
 */
public class Teams {
    static final UTF8StringSerializer TEXT = new UTF8StringSerializer();
    static final EventWriterConfig RETRIES = EventWriterConfig.builder().retryAttempts(1000).maxBackoffMillis(1000)
            .transactionTimeoutTime(60_000).enableLargeEvents(true).build();
    static final Map<String, Object> clients = new HashMap<>();

    @SuppressWarnings("unchecked")
    static <T> T cached(String key, Callable<T> create) throws Exception {
        if (!clients.containsKey(key)) clients.put(key, create.call());
        return (T) clients.get(key);
    }

    static ClientConfig login(String user) {
        return ClientConfig.builder().controllerURI(URI.create("tcp://localhost:9090")).credentials(new DefaultCredentials("password-" + user, user)).build();
    }

    static StreamManager streams(String user) throws Exception {
        return cached("streams " + user, () -> StreamManager.create(login(user)));
    }

    static ReaderGroupManager groups(String user) throws Exception {
        return cached("groups " + user, () -> ReaderGroupManager.withScope("shop", login(user)));
    }

    static EventStreamClientFactory events(String user) throws Exception {
        return cached("events " + user, () -> EventStreamClientFactory.withScope("shop", login(user)));
    }

    static EventStreamWriter<String> writer(String user, String stream) throws Exception {
        return cached("writer " + user + stream, () -> events(user).createEventWriter(stream, TEXT, RETRIES));
    }

    static EventStreamReader<String> reader(String user, String group) throws Exception {
        return cached("reader " + user + group, () -> events(user).createReader(user, group, TEXT, ReaderConfig.builder().build()));
    }

    static KeyValueTable table(String user, String name) throws Exception {
        var once = KeyValueTableClientConfiguration.builder().retryAttempts(3).build();
        return cached("table " + user + name, () -> KeyValueTableFactory.withScope("shop", login(user)).forKeyValueTable(name, once));
    }

    static TableKey key() {
        return new TableKey(ByteBuffer.allocate(4));
    }

    public static Object createStream(String scope, String name) throws Exception {
        streams("admin").createScope(scope);
        return streams("admin").createStream(scope, name, StreamConfiguration.builder().scalingPolicy(ScalingPolicy.fixed(1)).build());
    }

    public static Object listStreams(String user) throws Exception {
        Set<String> names = new TreeSet<>();
        streams(user).listStreams("shop").forEachRemaining(stream -> names.add(stream.getStreamName()));
        return names;
    }

    public static Object write(String user, String stream, String event) throws Exception {
        return writer(user, stream).writeEvent(event).get(2, TimeUnit.MINUTES);
    }

    public static Object writeLarge(String user, String stream) throws Exception {
        return write(user, stream, "x".repeat(9 << 20));
    }

    public static Object commit(String user, String stream, String event) throws Exception {
        try (var writer = events(user).createTransactionalEventWriter(stream, TEXT, RETRIES)) {
            Transaction<String> aborted = writer.beginTxn();
            aborted.writeEvent("aborted");
            aborted.abort();
            Transaction<String> committed = writer.beginTxn();
            committed.writeEvent(event);
            committed.commit(0);  // Without a time, this writer would hold back the first watermark indefinitely.
            return null;
        }
    }

    public static Object createGroup(String user, String group, String stream) throws Exception {
        return groups(user).createReaderGroup(group, ReaderGroupConfig.builder().stream(stream).disableAutomaticCheckpoints().build());
    }

    /** Returns the length of a large event. */
    public static Object read(String user, String group) throws Exception {
        String event = reader(user, group).readNextEvent(120_000).getEvent();
        return event == null || event.length() < 100 ? event : event.length();
    }

    public static Object leave(String user, String group) throws Exception {
        reader(user, group).close();
        return clients.remove("reader " + user + group) != null;
    }

    public static Object checkpoint(String user, String group) throws Exception {
        var done = groups(user).getReaderGroup(group).initiateCheckpoint("checkpoint", Executors.newScheduledThreadPool(1));
        while (!done.isDone()) reader(user, group).readNextEvent(100);
        return done.get().getName();
    }

    public static Object resetGroup(String user, String group, String stream) throws Exception {
        groups(user).getReaderGroup(group).resetReaderGroup(ReaderGroupConfig.builder().stream(stream).disableAutomaticCheckpoints().build());
        return null;
    }

    public static Object deleteGroup(String user, String group) throws Exception {
        groups(user).deleteReaderGroup(group);
        return null;
    }

    public static Object inspectGroup(String user, String group) throws Exception {
        try (ReaderGroup state = groups(user).getReaderGroup(group)) {
            state.getMetrics().unreadBytes();
            return state.getOnlineReaders();
        }
    }

    /** Writes events with rising times, until the reader has a time window from the watermarks. */
    public static Object watermark(String writer, String stream, String reader, String group) throws Exception {
        for (long time = 1; time < 240; time++) {
            write(writer, stream, "tick");
            writer(writer, stream).noteTime(time);
            read(reader, group);
            if (reader(reader, group).getCurrentTimeWindow(Stream.of("shop", stream)).getLowerTimeBound() != null) return true;
            Thread.sleep(500);
        }
        return false;
    }

    public static Object createTable(String user, String name) {
        try (var tables = KeyValueTableManager.create(login(user))) {
            return tables.createKeyValueTable("shop", name, KeyValueTableConfiguration.builder().partitionCount(2).primaryKeyLength(4).build());
        }
    }

    public static Object put(String user, String name, String value) throws Exception {
        return table(user, name).update(new Put(key(), TEXT.serialize(value))).get() != null;
    }

    public static Object get(String user, String name) throws Exception {
        List<Object> all = new ArrayList<>();
        table(user, name).iterator().maxIterationSize(10).all().entries().forEachRemaining(item -> all.addAll(item.getItems()), Runnable::run).get();
        return TEXT.deserialize(table(user, name).get(key()).get().getValue()) + " of " + all.size();
    }

    public static void main(String[] ignored) {
        for (Scanner lines = new Scanner(System.in); lines.hasNextLine(); ) {
            String[] words = lines.nextLine().split(" ");
            Class<?>[] types = Collections.nCopies(words.length - 1, String.class).toArray(Class<?>[]::new);
            Object result;
            try {
                result = Teams.class.getMethod(words[0], types).invoke(null, (Object[]) Arrays.copyOfRange(words, 1, words.length));
            } catch (ReflectiveOperationException error) {
                StringWriter trace = new StringWriter();
                error.printStackTrace(new PrintWriter(trace));
                System.err.println(trace);
                result = trace.toString().matches("(?s).*(PERMISSION_DENIED|TOKEN_CHECK_FAILED).*") ? "refused" : "failed: " + error.getCause();
            }
            System.out.println(String.valueOf(result == null ? "done" : result).replace('\n', ' '));
        }
        Runtime.getRuntime().halt(0);
    }
}
