import io.pravega.client.ClientConfig;
import io.pravega.client.EventStreamClientFactory;
import io.pravega.client.KeyValueTableFactory;
import io.pravega.client.admin.KeyValueTableManager;
import io.pravega.client.admin.ReaderGroupManager;
import io.pravega.client.admin.StreamManager;
import io.pravega.client.stream.*;
import io.pravega.client.stream.impl.ByteBufferSerializer;
import io.pravega.client.tables.*;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.*;
import java.util.concurrent.*;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/**
 * Uses the features of Pravega that applications use. The property `steps` lists the steps, which run concurrently. Each step named
 * verify-NAME checks the result of the step NAME in the same scope, and can run in a later process. harness/workload.py sets the properties.
 * The program has no nested class, because a ConfigMap delivers it, and its keys cannot contain a dollar sign.
 */
public class Workload {
    static final String SCOPE = System.getProperty("scope");
    static final ClientConfig CONFIG = ClientConfig.builder().controllerURI(URI.create(System.getProperty("controller"))).build();
    static final EventWriterConfig WRITER = EventWriterConfig.builder().transactionTimeoutTime(120_000).build();
    static final int KEYS = 8;
    static final int TRANSACTIONS = 50;
    static final int TRANSACTION_EVENTS = 4;
    static final int TABLE_ENTRIES = 900;
    static final int LARGE_EVENTS = 1280;
    static final int LARGE_BYTES = 128 << 10;
    static final int RETAINED_EVENTS = 256;
    static final int MANY_STREAMS = Integer.getInteger("streams", 0);

    static final StreamManager streams = StreamManager.create(CONFIG);
    static final EventStreamClientFactory clients = EventStreamClientFactory.withScope(SCOPE, CONFIG);
    static final ReaderGroupManager groups = ReaderGroupManager.withScope(SCOPE, CONFIG);
    static final ByteBufferSerializer BYTES = new ByteBufferSerializer();
    static final List<String> finished = new CopyOnWriteArrayList<>();
    static final AtomicInteger finishedStreams = new AtomicInteger();

    static void require(boolean holds, String problem) {
        if (!holds) throw new IllegalStateException(problem);
    }

    /** The content of an event follows from its number, which also selects its routing key. */
    static ByteBuffer event(int number, int size) {
        byte[] content = new byte[size];
        new Random(number).nextBytes(content);
        return ByteBuffer.wrap(content).putInt(0, number);
    }

    static void create(String stream, ScalingPolicy scaling, RetentionPolicy retention) {
        streams.createStream(SCOPE, stream, StreamConfiguration.builder().scalingPolicy(scaling).retentionPolicy(retention).build());
    }

    static void write(String stream, int from, int to, int size, int pauseMillis) {
        try (var writer = clients.createEventWriter(stream, BYTES, WRITER)) {
            for (int number = from; number < to; number++) {
                writer.writeEvent("key-" + number % KEYS, event(number, size)).join();
                LockSupport.parkNanos(pauseMillis * 1_000_000L);
            }
        }
    }

    static ReaderGroupConfig.ReaderGroupConfigBuilder groupOf(String stream) {
        return ReaderGroupConfig.builder().stream(SCOPE + "/" + stream);
    }

    static EventStreamReader<ByteBuffer> join(String group) {
        return clients.createReader(UUID.randomUUID().toString(), group, BYTES, ReaderConfig.builder().build());
    }

    /** Records an event. It must be intact, new, and later than the other events of its key. */
    static void record(ByteBuffer event, BitSet seen) {
        int number = event.getInt(event.position());
        require(event.equals(event(number, event.remaining())), "event " + number + " is damaged");
        require(seen.stream().noneMatch(other -> other >= number && other % KEYS == number % KEYS), "event " + number + " is repeated or late");
        seen.set(number);
    }

    /** Reads until the group has nothing left. It moves on to the successors of a segment only at a checkpoint. */
    static BitSet readAll(String group, BitSet seen, int last) {
        try (var reader = join(group)) {
            for (int idle = 0; idle < (seen.get(last) ? 8 : 90); idle++) {
                EventRead<ByteBuffer> next = reader.readNextEvent(1000);
                if (next.getEvent() == null) continue;
                record(next.getEvent(), seen);
                idle = 0;
            }
        }
        return seen;
    }

    static BitSet readStream(String stream, int last) {
        String group = "verify" + UUID.randomUUID();
        groups.createReaderGroup(group, groupOf(stream).automaticCheckpointIntervalMillis(2000).groupRefreshTimeMillis(500).build());
        return readAll(group, new BitSet(), last);
    }

    static void requireEvents(String stream, BitSet seen, int count, IntPredicate isExpected) {
        IntStream.range(0, count).filter(isExpected).forEach(seen::flip);
        require(seen.isEmpty(), stream + " lacks or must not have the events " + seen);
    }

    static boolean isCommitted(int number) {
        return number / TRANSACTION_EVENTS % 5 != 2;
    }

    static KeyValueTable table(String name) {
        KeyValueTableManager.create(CONFIG).createKeyValueTable(SCOPE, name, KeyValueTableConfiguration.builder().partitionCount(2).primaryKeyLength(4).build());
        return KeyValueTableFactory.withScope(SCOPE, CONFIG).forKeyValueTable(name, KeyValueTableClientConfiguration.builder().build());
    }

    static TableKey key(int number) {
        return new TableKey(ByteBuffer.allocate(4).putInt(0, number));
    }

    static void transact(TransactionalEventStreamWriter<ByteBuffer> writer, int round) throws Exception {
        Transaction<ByteBuffer> transaction = writer.beginTxn();
        int first = round * TRANSACTION_EVENTS;
        for (int number = first; number < first + TRANSACTION_EVENTS; number++) transaction.writeEvent("key-" + number % KEYS, event(number, 250));
        if (isCommitted(first)) transaction.commit(); else transaction.abort();
        while (transaction.checkStatus() != (isCommitted(first) ? Transaction.Status.COMMITTED : Transaction.Status.ABORTED)) Thread.sleep(200);
    }

    /** Like an exactly-once job, it commits small transactions, reads them, and stores a checkpoint together with its own state. */
    static void transactions() throws Exception {
        create("transactions", ScalingPolicy.fixed(2), null);
        groups.createReaderGroup("job", groupOf("transactions").disableAutomaticCheckpoints().build());
        KeyValueTable state = table("state");
        BitSet seen = new BitSet();
        try (var writer = clients.createTransactionalEventWriter("writer", "transactions", BYTES, WRITER); var reader = join("job")) {
            for (int round = 0; round < TRANSACTIONS; round++) {
                transact(writer, round);
                if (round % 10 != 0) continue;
                var checkpoint = groups.getReaderGroup("job").initiateCheckpoint("round" + round, Executors.newSingleThreadScheduledExecutor());
                for (EventRead<ByteBuffer> next; !(next = reader.readNextEvent(500)).isCheckpoint();) {
                    if (next.getEvent() != null) record(next.getEvent(), seen);
                }
                ByteBuffer before = ByteBuffer.wrap(seen.toByteArray());
                while (!checkpoint.isDone()) {
                    ByteBuffer event = reader.readNextEvent(200).getEvent();
                    if (event != null) record(event, seen);
                }
                state.update(new Put(key(0), checkpoint.get().toBytes())).get();
                state.update(new Put(key(1), before)).get();
            }
        }
    }

    static void verifyTransactions() throws Exception {
        int count = TRANSACTIONS * TRANSACTION_EVENTS;
        requireEvents("transactions", readStream("transactions", count - 1), count, Workload::isCommitted);
        KeyValueTable state = table("state");
        BitSet before = BitSet.valueOf(state.get(key(1)).get().getValue());
        require(!before.isEmpty() && !before.get(count - 1), "the checkpoint is not in the middle of the stream");
        Checkpoint checkpoint = Checkpoint.fromBytes(state.get(key(0)).get().getValue());
        groups.getReaderGroup("job").resetReaderGroup(ReaderGroupConfig.builder().startFromCheckpoint(checkpoint).disableAutomaticCheckpoints().build());
        requireEvents("the resumed job", readAll("job", before, count - 1), count, Workload::isCommitted);
    }

    /** Pravega decides every two minutes, and only while the segment receives events. The last events follow the split. */
    static void scaling() throws Exception {
        create("scaling", ScalingPolicy.byEventRate(1, 2, 1), null);
        int count = 0;
        try (var writer = clients.createEventWriter("scaling", BYTES, WRITER)) {
            for (boolean hasScaled = false; !hasScaled; Thread.sleep(3000)) {
                hasScaled = streams.fetchStreamInfo(SCOPE, "scaling").get().getTailStreamCut().asImpl().getPositions().size() > 1;
                for (int end = count + 40; count < end; count++) writer.writeEvent("key-" + count % KEYS, event(count, 100));
                writer.flush();
            }
        }
        table("state").update(new Put(key(2), ByteBuffer.allocate(4).putInt(0, count))).get();
    }

    static void verifyScaling() throws Exception {
        int count = table("state").get(key(2)).get().getValue().getInt();
        requireEvents("scaling", readStream("scaling", count - 1), count, number -> true);
    }

    static long headOffset(String stream) throws Exception {
        return streams.fetchStreamInfo(SCOPE, stream).get().getHeadStreamCut().asImpl().getPositions().values().stream().mapToLong(offset -> offset).sum();
    }

    static void retention() throws Exception {
        create("retention", ScalingPolicy.fixed(1), RetentionPolicy.bySizeBytes((long) RETAINED_EVENTS * LARGE_BYTES));
        write("retention", 0, LARGE_EVENTS, LARGE_BYTES, 70);
        while (headOffset("retention") == 0) Thread.sleep(2000);
    }

    static void verifyRetention() {
        BitSet seen = readStream("retention", LARGE_EVENTS - 1);
        int first = seen.nextSetBit(0);
        require(first > 0 && first <= LARGE_EVENTS - RETAINED_EVENTS + 1, "the retention policy has left the events from " + first);
        requireEvents("retention", seen, LARGE_EVENTS, number -> number >= first);
    }

    /** The policy must truncate events that this step writes. */
    static void continueRetention() throws Exception {
        long tail = streams.fetchStreamInfo(SCOPE, "retention").get().getTailStreamCut().asImpl().getPositions().values().iterator().next();
        write("retention", LARGE_EVENTS, 2 * LARGE_EVENTS, LARGE_BYTES, 70);
        while (headOffset("retention") <= tail) Thread.sleep(2000);
    }

    /** The IDs of these transactions can equal earlier ones if ZooKeeper has lost the counter. */
    static void continueTransactions() throws Exception {
        try (var writer = clients.createTransactionalEventWriter("later", "transactions", BYTES, WRITER)) {
            for (int round = TRANSACTIONS; round < 2 * TRANSACTIONS; round++) transact(writer, round);
        }
    }

    static void continueTable() {
        KeyValueTable table = table("entries");
        IntStream.range(0, 2 * TABLE_ENTRIES).forEach(number -> table.update(new Put(key(number), event(number, 50))).join());
    }

    static void verifyContinued() {
        BitSet seen = readStream("retention", 2 * LARGE_EVENTS - 1);
        int first = seen.nextSetBit(0);
        require(first > LARGE_EVENTS, "the stream starts at event " + first);
        requireEvents("retention", seen, 2 * LARGE_EVENTS, number -> number >= first);
        int count = 2 * TRANSACTIONS * TRANSACTION_EVENTS;
        requireEvents("transactions", readStream("transactions", count - 1), count, Workload::isCommitted);
        KeyValueTable table = table("entries");
        IntStream.range(0, 2 * TABLE_ENTRIES).forEach(number -> {
            TableEntry entry = table.get(key(number)).join();
            require(entry != null && entry.getValue().equals(event(number, 50)), "the change of entry " + number + " is lost");
        });
    }

    static TransactionalEventStreamWriter<ByteBuffer> patientWriter() {
        return clients.createTransactionalEventWriter("patient", "open", BYTES, EventWriterConfig.builder().transactionTimeoutTime(600_000).build());
    }

    static void openTransaction() throws Exception {
        create("open", ScalingPolicy.fixed(1), null);
        Transaction<ByteBuffer> transaction = patientWriter().beginTxn();
        transaction.writeEvent(event(0, 100));
        transaction.flush();
        table("state").update(new Put(key(3), ByteBuffer.wrap(transaction.getTxnId().toString().getBytes()))).get();
    }

    /** The transaction is still open, and a commit delivers its event. */
    static void commitOpenTransaction() throws Exception {
        String id = StandardCharsets.UTF_8.decode(table("state").get(key(3)).get().getValue()).toString();
        patientWriter().getTxn(UUID.fromString(id)).commit();
        requireEvents("open", readStream("open", 0), 1, number -> true);
    }

    /** Every third entry is then changed, and every third one is removed. */
    static void table() {
        KeyValueTable table = table("entries");
        IntStream.range(0, TABLE_ENTRIES).forEach(number -> table.update(new Insert(key(number), event(number, 100))).join());
        IntStream.range(0, TABLE_ENTRIES).filter(number -> number % 3 > 0)
                .forEach(number -> table.update(number % 3 == 1 ? new Put(key(number), event(number, 200)) : new Remove(key(number))).join());
    }

    static void verifyTable() {
        KeyValueTable table = table("entries");
        IntStream.range(0, TABLE_ENTRIES).forEach(number -> {
            TableEntry entry = table.get(key(number)).join();
            require(number % 3 == 2 ? entry == null : entry != null && entry.getValue().equals(event(number, 100 + 100 * (number % 3))), "entry " + number + " is wrong");
        });
    }

    static void deletion() {
        create("deletion", ScalingPolicy.fixed(2), null);
        write("deletion", 0, 400, 1000, 100);
        streams.sealStream(SCOPE, "deletion");
        requireEvents("deletion", readStream("deletion", 399), 400, number -> true);
        streams.deleteStream(SCOPE, "deletion");
    }

    /** A segment container takes a checkpoint after 300 writes, and can then delete its old ledgers. */
    static void checkpoints() {
        create("checkpoints", ScalingPolicy.fixed(1), null);
        write("checkpoints", 0, 700, 100, 5);
    }

    /** Grows the state of the controllers' own reader group until a compaction is almost due. Beyond that, two readers would compact it. */
    static void longReaderNames() {
        try (EventStreamClientFactory system = EventStreamClientFactory.withScope("_system", CONFIG)) {
            for (int number = 0; number < 900; number++) {
                system.createReader(number + "r".repeat(245), "commitStreamReaders", BYTES, ReaderConfig.builder().build()).close();
            }
        }
    }

    static void eachOfMany(Consumer<String> task) {
        ExecutorService pool = Executors.newFixedThreadPool(16);
        CompletableFuture.allOf(IntStream.range(0, MANY_STREAMS)
                .mapToObj(i -> CompletableFuture.runAsync(() -> task.accept("many-" + i), pool).thenRun(finishedStreams::incrementAndGet))
                .toArray(CompletableFuture[]::new)).join();
    }

    static void many() {
        eachOfMany(stream -> {
            create(stream, ScalingPolicy.fixed(2), null);
            write(stream, 0, 2 * KEYS, 1000, 0);
        });
    }

    static void verifyMany() {
        var batches = io.pravega.client.BatchClientFactory.withScope(SCOPE, CONFIG);
        eachOfMany(stream -> {
            BitSet seen = new BitSet();
            for (var ranges = batches.getSegments(Stream.of(SCOPE, stream), StreamCut.UNBOUNDED, StreamCut.UNBOUNDED).getIterator(); ranges.hasNext();) {
                try (var events = batches.readSegment(ranges.next(), BYTES)) {
                    require(events.hasNext(), "a segment of " + stream + " is empty");
                    events.forEachRemaining(event -> record(event, seen));
                }
            }
            requireEvents(stream, seen, 2 * KEYS, number -> true);
        });
    }

    static void run(String step) throws Exception {
        switch (step) {
            case "transactions": transactions(); break;
            case "scaling": scaling(); break;
            case "retention": retention(); break;
            case "table": table(); break;
            case "deletion": deletion(); break;
            case "checkpoints": checkpoints(); break;
            case "long-reader-names": longReaderNames(); break;
            case "many": many(); break;
            case "open-transaction": openTransaction(); break;
            case "commit-open-transaction": commitOpenTransaction(); break;
            case "continue-table": continueTable(); break;
            case "verify-continued": verifyContinued(); break;
            case "continue-retention": continueRetention(); break;
            case "continue-transactions": continueTransactions(); break;
            case "verify-transactions": verifyTransactions(); break;
            case "verify-scaling": verifyScaling(); break;
            case "verify-retention": verifyRetention(); break;
            case "verify-table": verifyTable(); break;
            case "verify-deletion": require(!streams.checkStreamExists(SCOPE, "deletion"), "the deleted stream exists"); break;
            case "verify-many": verifyMany(); break;
            default: throw new IllegalArgumentException(step);
        }
    }

    static synchronized void print(String state) {
        System.out.printf("load: {\"state\": \"%s\", \"streams\": %s, \"finished\": %s}%n",
                state.replaceAll("[\"\\\\\\s]", " "), finishedStreams, finished);
        if (!state.equals("running")) Runtime.getRuntime().halt(0);
    }

    public static void main(String[] arguments) throws InterruptedException {
        streams.createScope(SCOPE);
        String[] steps = System.getProperty("steps").split(",");
        for (String step : steps) {
            new Thread(() -> {
                try {
                    run(step);
                    finished.add('"' + step + '"');
                } catch (Throwable error) {
                    error.printStackTrace();
                    print(step + ": " + error);
                }
            }).start();
        }
        for (;; Thread.sleep(1000)) print(finished.size() == steps.length ? "done" : "running");
    }
}
