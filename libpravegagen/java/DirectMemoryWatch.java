package pravegagen;

import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Ends a segment store that has no direct memory left. It would stay ready, and ExitOnOutOfMemoryError covers only the heap.
 *
 * One failed allocation proves nothing: the server closes that connection, which frees memory.
 */
final class DirectMemoryWatch {
    private static final int INTERVAL_SECONDS = 5;
    private static final int FAILURES_IN_A_ROW = 12;
    private static final int EXIT_CODE = 3;  // This is the code of ExitOnOutOfMemoryError.

    private DirectMemoryWatch() {}

    static void start() {
        Thread thread = new Thread(DirectMemoryWatch::watch, "direct-memory-watch");
        thread.setDaemon(true);
        thread.start();
    }

    private static void watch() {
        for (int failures = 0; failures < FAILURES_IN_A_ROW; failures = canAllocate() ? 0 : failures + 1) {
            LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(INTERVAL_SECONDS));
        }
        String message = "The segment store has had no free direct memory for " + FAILURES_IN_A_ROW * INTERVAL_SECONDS
                + " seconds. Raise its memory limit or -XX:MaxDirectMemorySize, or reduce pravegaservice.cache.size.max.";
        System.out.println(message);
        Agent.exit(EXIT_CODE, message);
    }

    /** The pool of network buffers grows by one chunk at a time. An unpooled buffer of that size is freed at once. */
    private static boolean canAllocate() {
        try {
            UnpooledByteBufAllocator.DEFAULT.directBuffer(PooledByteBufAllocator.DEFAULT.metric().chunkSize()).release();
            return true;
        } catch (OutOfMemoryError exhausted) {
            return false;
        }
    }
}
