package pravegagen;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.concurrent.TimeUnit;

/**
 * Checks the cluster's identity before a controller or a segment store starts (docs/identity.md).
 *
 * As a Java agent, it has the server's own options, class path and plugins, and the server reuses the classes that it loads.
 * The classes of this package must run with Pravega 0.10 to 0.13. scripts/generate/server-jar compiles them.
 */
public final class IdentityAgent {
    private static final long RETRY_MILLIS = 500;
    private static final long REPORT_SECONDS = 5;

    /** A check is repeated after every exception except a Refusal, because a failed lookup proves nothing. */
    interface Check extends AutoCloseable {
        void run() throws Exception;

        @Override
        void close();
    }

    private IdentityAgent() {}

    /** Other programs in the pod, such as the admin CLI, get the same JVM options and are not checked. */
    public static void premain(String ignored) {
        long began = System.nanoTime();
        String main = System.getProperty("sun.java.command", "").split(" ")[0];
        boolean isController = main.equals("io.pravega.controller.server.Main");
        if (!isController && !main.equals("io.pravega.segmentstore.server.host.ServiceStarter")) return;
        try (Check check = isController ? new ControllerCheck() : new SegmentStoreCheck()) {
            repeat(check);
        } catch (Refusal refusal) {
            exit(refusal.exitCode, refusal.getMessage());
        } catch (Throwable error) {
            error.printStackTrace();
            exit(1, "The identity check cannot run: " + error);
        }
        log("passed in " + TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - began) + " ms");
    }

    private static void repeat(Check check) throws Refusal, InterruptedException {
        long began = System.nanoTime();
        for (long reported = began;; Thread.sleep(RETRY_MILLIS)) {
            try {
                check.run();
                return;
            } catch (Refusal refusal) {
                throw refusal;
            } catch (Exception error) {
                if (secondsSince(reported) < REPORT_SECONDS) continue;
                reported = System.nanoTime();
                log("waiting for " + secondsSince(began) + " s: " + describe(error));
            }
        }
    }

    static long secondsSince(long nanoTime) {
        return TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - nanoTime);
    }

    private static String describe(Throwable error) {
        Throwable cause = error;
        while (cause.getCause() != null) cause = cause.getCause();
        return (cause == error ? String.valueOf(error.getMessage()) : error.getMessage() + ": " + cause).replace('\n', ' ');
    }

    /** `status` reads these lines (health/segment_store_log.cc). */
    static void log(String message) {
        System.out.println("identity check: " + message);
    }

    private static void exit(int code, String message) {
        log(message);
        try {
            Files.writeString(Path.of("/dev/termination-log"), message, StandardOpenOption.TRUNCATE_EXISTING);
        } catch (IOException error) {
            log("cannot write the termination message: " + error);
        }
        Runtime.getRuntime().halt(code);
    }
}
