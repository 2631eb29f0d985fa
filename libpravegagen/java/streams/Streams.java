package pravegagen.streams;

import io.pravega.client.ClientConfig;
import io.pravega.client.control.impl.Controller;
import io.pravega.client.control.impl.ControllerFailureException;
import io.pravega.client.control.impl.ControllerImpl;
import io.pravega.client.control.impl.ControllerImplConfig;
import io.pravega.client.stream.ScalingPolicy;
import io.pravega.client.stream.StreamConfiguration;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * Creates and updates the declared scopes and streams, and never deletes one. The argument is a file with one {@link Entry} on each line.
 *
 * The classes of this package must run with Pravega 0.10 to 0.13. scripts/generate/server-jar compiles them into their own JAR.
 */
public final class Streams {
    private static final long RETRY_SECONDS = 45;
    private static final int CONCURRENT_ENTRIES = 8;
    // Kubernetes keeps only the last 4,096 bytes of a termination message.
    private static final int REPORTED_FAILURES = 8;

    private final Controller controller;
    private final ExecutorService workers = Executors.newFixedThreadPool(CONCURRENT_ENTRIES);
    // An entry counts as failed until an attempt has succeeded.
    private final Map<String, String> failures = new ConcurrentSkipListMap<>();
    private final Set<Entry> settled = ConcurrentHashMap.newKeySet();

    private Streams(Controller controller) {
        this.controller = controller;
    }

    public static void main(String[] arguments) throws IOException {
        List<String> failures;
        try {
            failures = new Streams(connect()).applyAll(Entry.parseAll(Files.readAllLines(Path.of(arguments[0]))));
        } catch (Exception | LinkageError e) {
            failures = List.of("cannot start: " + reason(e));
        }
        try {
            if (!failures.isEmpty()) {
                report(failures);
            }
        } finally {
            // The client's threads would keep the JVM running.
            System.exit(failures.isEmpty() ? 0 : 1);
        }
    }

    private static void report(List<String> failures) throws IOException {
        System.err.println(String.join("\n", failures));
        int shown = Math.min(failures.size(), REPORTED_FAILURES);
        String rest = shown == failures.size() ? "" : "\nthe Job's log lists all " + failures.size() + " failures";
        Files.writeString(Path.of("/dev/termination-log"), String.join("\n", failures.subList(0, shown)) + rest);
    }

    /** The client finds its credentials in the system properties or the environment. */
    private static Controller connect() {
        ClientConfig client = ClientConfig.builder().controllerURI(URI.create(System.getenv("CONTROLLER_URL")))
                .trustStore(System.getenv("TRUST_STORE")).build();
        ControllerImplConfig config = ControllerImplConfig.builder().clientConfig(client).retryAttempts(3).timeoutMillis(60_000).build();
        return new ControllerImpl(config, Executors.newScheduledThreadPool(2));
    }

    /** Returns the failures. An entry fails temporarily while a controller or a segment store restarts. */
    private List<String> applyAll(List<Entry> entries) throws InterruptedException {
        entries.forEach(entry -> failures.put(entry.name, entry.name + ": the Job's program has failed"));
        applyPending(entries);
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(RETRY_SECONDS);
        while (settled.size() < entries.size() && System.nanoTime() - deadline < 0) {
            TimeUnit.SECONDS.sleep(5);
            applyPending(entries);
        }
        return new ArrayList<>(failures.values());
    }

    private void applyPending(List<Entry> entries) throws InterruptedException {
        List<Callable<Object>> scopes = new ArrayList<>();
        List<Callable<Object>> streams = new ArrayList<>();
        for (Entry entry : entries) {
            if (!settled.contains(entry)) {
                (entry.stream == null ? scopes : streams).add(Executors.callable(() -> apply(entry)));
            }
        }
        workers.invokeAll(scopes);
        workers.invokeAll(streams);
    }

    /** The entry is settled unless another attempt can have another result. */
    private void apply(Entry entry) {
        try {
            System.err.println(entry.name + ": " + (entry.stream == null ? applyScope(entry) : applyStream(entry)));
            failures.remove(entry.name);
            settled.add(entry);
        } catch (RuntimeException e) {
            failures.put(entry.name, entry.name + ": " + reason(e));
            if (e instanceof Entry.Rejected) {
                settled.add(entry);
            }
        }
    }

    /** A user who may not create scopes can still manage the streams of an existing one. */
    private String applyScope(Entry entry) {
        return !controller.checkScopeExists(entry.scope).join() && controller.createScope(entry.scope).join() ? "created" : "unchanged";
    }

    /** A request to create a stream leaves an existing one unchanged, and completes an interrupted creation. */
    private String applyStream(Entry entry) {
        boolean isCreated = controller.createStream(entry.scope, entry.stream, entry.forNewStream()).join();
        StreamConfiguration live = configuration(entry);
        StreamConfiguration desired = entry.forExistingStream(live);
        boolean isSame = desired.equals(live);
        int segments = segmentCount(entry);
        if (segments == 0) {
            if (isSame) {
                return "sealed";
            }
            throw new Entry.Rejected("the stream is sealed, so its settings cannot change; remove them from the input");
        }
        ScalingPolicy policy = desired.getScalingPolicy();
        boolean fits = fits(segments, policy);
        // Every update would undo an application's manual scaling of a stream with a fixed number of segments.
        boolean isScaledManually = !fits && segments > policy.getMinNumSegments() && !entry.declaresScaling();
        if (isSame && (isScaledManually || (isCreated && fits))) {
            return isCreated ? "created" : "unchanged";
        }
        // The controller returns new settings as soon as their update has begun. Only the reply to an update shows that none is pending.
        controller.updateStream(entry.scope, entry.stream, desired).join();
        verify(entry);
        return isSame && fits ? "unchanged" : "updated";
    }

    /** The controller also reports success if a later update has replaced ours. */
    private void verify(Entry entry) {
        StreamConfiguration live = configuration(entry);
        if (!entry.forExistingStream(live).equals(live)) {
            throw new IllegalStateException("another client has changed the stream's settings");
        }
        int segments = segmentCount(entry);
        if (entry.declaresScaling() && !fits(segments, live.getScalingPolicy())) {
            throw new IllegalStateException("the stream has " + segments + " segments instead of " + live.getScalingPolicy().getMinNumSegments());
        }
    }

    private StreamConfiguration configuration(Entry entry) {
        return controller.getStreamConfiguration(entry.scope, entry.stream).join();
    }

    /** A sealed stream has no segments. The request fails if a writer could not use the segments. */
    private int segmentCount(Entry entry) {
        return controller.getCurrentSegments(entry.scope, entry.stream).join().getSegments().size();
    }

    private static boolean fits(int segments, ScalingPolicy policy) {
        boolean isFixed = policy.getScaleType() == ScalingPolicy.ScaleType.FIXED_NUM_SEGMENTS;
        return isFixed ? segments == policy.getMinNumSegments() : segments >= policy.getMinNumSegments();
    }

    private static String reason(Throwable failure) {
        Throwable cause = failure;
        while (cause.getCause() != null) {
            cause = cause.getCause();
        }
        if (cause instanceof ControllerFailureException) {
            return "the controller has rejected the request, usually because an earlier operation on the stream is unfinished; see its log";
        }
        return cause.getMessage() == null ? cause.toString() : cause.getMessage().replace('\n', ' ');
    }
}
