package pravegagen;

import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PoolChunkListMetric;
import io.netty.buffer.PoolChunkMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.buffer.UnpooledByteBufAllocator;

/**
 * Ends a segment store that has no direct memory left. It would stay ready, and ExitOnOutOfMemoryError covers only the heap.
 *
 * One failed allocation proves nothing: the server closes that connection, which frees memory.
 */
public final class DirectMemoryWatch implements Runnable {
    static final int INTERVAL_SECONDS = 5;
    private static final int FAILURES_IN_A_ROW = 12;
    private static final int EXIT_CODE = 3;  // This is the code of ExitOnOutOfMemoryError.
    private static final int BUFFER_BYTES = 1 << 20;  // This is the size of a frame of the log, and it exceeds a client's block of events.
    // Clients and failed segment containers try again within 20 seconds.
    private static final int RETRY_SECONDS = 30;

    private static volatile Thread ownThread;
    private static volatile Long lastError;  // This is a value of System.nanoTime, or null.
    private int failures;

    /** The server has failed to allocate a buffer. */
    public static void reportError() {
        if (Thread.currentThread() != ownThread) lastError = System.nanoTime();
    }

    @Override
    public void run() {
        ownThread = Thread.currentThread();
        // The room in the pool is of no use to the cache, or to the threads of another arena.
        boolean hasRecentError = lastError != null && IdentityCheck.secondsSince(lastError) < RETRY_SECONDS;
        failures = !hasRecentError && hasRoomInPool() || canGrowPool() ? 0 : failures + 1;
        if (failures < FAILURES_IN_A_ROW) return;
        String message = "The segment store has had no free direct memory for " + FAILURES_IN_A_ROW * INTERVAL_SECONDS
                + " seconds. Raise its memory limit or -XX:MaxDirectMemorySize, or reduce pravegaservice.cache.size.max.";
        System.out.println(message);
        Agent.exit(EXIT_CODE, message);
    }

    /** After a burst, one live buffer can keep each chunk of the pool allocated. An allocation would test only this thread's arena. */
    private static boolean hasRoomInPool() {
        for (PoolArenaMetric arena : PooledByteBufAllocator.DEFAULT.metric().directArenas()) {
            for (PoolChunkListMetric chunks : arena.chunkLists()) {
                for (PoolChunkMetric chunk : chunks) {
                    if (chunk.freeBytes() >= BUFFER_BYTES) return true;
                }
            }
        }
        return false;
    }

    /** The pool of network buffers grows by one chunk at a time. An unpooled buffer of that size is freed at once. */
    private static boolean canGrowPool() {
        try {
            UnpooledByteBufAllocator.DEFAULT.directBuffer(PooledByteBufAllocator.DEFAULT.metric().chunkSize()).release();
            return true;
        } catch (OutOfMemoryError exhausted) {
            return false;
        }
    }
}
