package pravegagen;

import io.netty.util.concurrent.GlobalEventExecutor;
import io.netty.util.internal.PlatformDependent;
import io.pravega.segmentstore.server.host.handler.ServerConnection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the unacknowledged writes of all connections. They occupy network buffers, and they also enter the cache at once.
 *
 * Pravega's limits suit 4 GiB of direct memory, and each connection may always have 1 MiB. Here, a connection that finds no room waits in
 * a queue. The segment store learns of a write only after it has read it, so a connection that was idle can exceed the limit by one write.
 */
public final class WriteBacklog {
    private static final long LIMIT = Math.min(Math.max(PlatformDependent.maxDirectMemory() / 16, 16 << 20), 256 << 20);
    private static final long SMALL_BACKLOG = 1 << 20;
    private static final long RESERVATION_MILLIS = 50;

    /** A connection's next write. The size of its latest write is the estimate. */
    private static final class NextWrite {
        final long bytes;
        long reservedAt;

        NextWrite(long bytes) {
            this.bytes = bytes;
        }
    }

    // A paused connection waits first for its own backlog to shrink, and then for room. After that, the room is reserved for its next write.
    private final Map<ServerConnection, NextWrite> aboveShare = new HashMap<>();
    private final Map<ServerConnection, NextWrite> queue = new LinkedHashMap<>();
    private final Map<ServerConnection, NextWrite> reservations = new HashMap<>();
    private long reserved;
    private boolean isExpiryScheduled;

    /**
     * A write has arrived if `change` is positive. Otherwise, one has ended. `own` is the backlog of that connection.
     *
     * The ends can be reported out of order, so they never pause a connection.
     */
    public synchronized void update(AtomicLong total, ServerConnection connection, long change, long own) {
        total.set(Math.max(0, total.get() + change));
        // As in Pravega, a single connection gets half of the limit.
        boolean isAboveShare = own >= Math.max(LIMIT - total.get(), SMALL_BACKLOG);
        if (change <= 0) {
            if (!isAboveShare && aboveShare.containsKey(connection)) queue.put(connection, aboveShare.remove(connection));
            resumeQueue(total);
            return;
        }
        NextWrite reservation = reservations.remove(connection);
        if (reservation != null) reserved -= reservation.bytes;
        if (isAboveShare || !queue.isEmpty() || total.get() + reserved >= LIMIT) {
            connection.pauseReading();
            (isAboveShare ? queue : aboveShare).remove(connection);
            (isAboveShare ? aboveShare : queue).put(connection, new NextWrite(change));
        }
    }

    private void resumeQueue(AtomicLong total) {
        while (!queue.isEmpty() && total.get() + reserved < LIMIT) {
            ServerConnection first = queue.keySet().iterator().next();
            NextWrite write = queue.remove(first);
            write.reservedAt = System.nanoTime();
            reservations.put(first, write);
            reserved += write.bytes;
            first.resumeReading();
        }
        if (reservations.isEmpty() || isExpiryScheduled) return;
        isExpiryScheduled = true;
        GlobalEventExecutor.INSTANCE.schedule(() -> expireReservations(total), RESERVATION_MILLIS, TimeUnit.MILLISECONDS);
    }

    /** A resumed connection can be idle or closed. */
    private synchronized void expireReservations(AtomicLong total) {
        isExpiryScheduled = false;
        long now = System.nanoTime();
        reservations.values().removeIf(write -> TimeUnit.NANOSECONDS.toMillis(now - write.reservedAt) >= RESERVATION_MILLIS);
        reserved = reservations.values().stream().mapToLong(write -> write.bytes).sum();
        resumeQueue(total);
    }
}
