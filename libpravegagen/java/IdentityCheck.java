package pravegagen;

import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Checks the cluster's identity before a controller or a segment store starts (docs/identity.md). */
final class IdentityCheck {
    private static final long RETRY_MILLIS = 500;
    private static final long REPORT_SECONDS = 5;

    /** A check is repeated after every exception except a Refusal, because a failed lookup proves nothing. */
    interface Check extends AutoCloseable {
        void run() throws Exception;

        @Override
        void close();
    }

    private IdentityCheck() {}

    /** Returns only if the check passes. */
    static void pass(Callable<Check> create) {
        long began = System.nanoTime();
        try (Check check = create.call()) {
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

    static String describe(Throwable error) {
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
        Agent.exit(code, message);
    }
}
