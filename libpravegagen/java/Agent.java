package pravegagen;

import java.io.IOException;
import java.io.InputStream;
import java.lang.instrument.Instrumentation;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * Runs before a controller or a segment store, in its JVM. It has the server's own options, class path and plugins, and the server reuses
 * the classes that it loads.
 *
 * The classes of this package must run with Pravega 0.10 to 0.13. scripts/generate/server-jar compiles them.
 */
public final class Agent {
    private static boolean hasRun;

    private Agent() {}

    /** Other programs in the pod, such as the admin CLI, get the same JVM options and are left alone. */
    public static void premain(String ignored, Instrumentation jvm) throws IOException {
        if (hasRun) return;  // The option can be in several variables.
        hasRun = true;
        String main = System.getProperty("sun.java.command", "").split(" ")[0];
        // The patches come first, because everything else loads classes that they change.
        if (main.equals("io.pravega.controller.server.Main")) {
            Patches.apply(jvm, "controller", () -> ControllerCheck.hasAuthentication());
            IdentityCheck.pass(ControllerCheck::new);
            AuthPlugins.install(true);
        } else if (main.equals("io.pravega.segmentstore.server.host.ServiceStarter")) {
            Patches.apply(jvm, "segment-store", () -> SegmentStoreCheck.hasAuthentication());
            IdentityCheck.pass(SegmentStoreCheck::new);
            AuthPlugins.install(false);
            repeat("direct-memory-watch", DirectMemoryWatch.INTERVAL_SECONDS, new DirectMemoryWatch());
        }
    }

    /** Returns the rows of a table in this JAR. */
    static List<String[]> table(String name) throws IOException {
        try (InputStream file = Agent.class.getResourceAsStream(name)) {
            return new String(file.readAllBytes(), StandardCharsets.UTF_8).lines().map(line -> line.split("\t")).collect(Collectors.toList());
        }
    }

    /** Runs a task after each interval, in a thread that does not keep the JVM alive. */
    static void repeat(String threadName, int seconds, Runnable task) {
        Executors.newSingleThreadScheduledExecutor(work -> {
            Thread thread = new Thread(work, threadName);
            thread.setDaemon(true);
            return thread;
        }).scheduleWithFixedDelay(task, seconds, seconds, TimeUnit.SECONDS);
    }

    /** Ends the container. Kubernetes shows the message in the pod's status. */
    static void exit(int code, String message) {
        try {
            Files.writeString(Path.of("/dev/termination-log"), message, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException error) {
            System.out.println("cannot write the termination message: " + error);
        }
        Runtime.getRuntime().halt(code);
    }
}
