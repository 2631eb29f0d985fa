package io.pravega.segmentstore.server.host.handler;

import java.lang.reflect.Proxy;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Queue;

/** `Writers COUNT BYTES` writes through Pravega's tracker on many connections, each of which sends a block whenever the server reads from it. */
public class Writers {
    private static final int BLOCKS = 50;

    private volatile boolean isReading = true;
    private int sent;
    private final TrackedConnection connection;

    Writers(ConnectionTracker tracker) {
        Object channel = Proxy.newProxyInstance(getClass().getClassLoader(), new Class<?>[] {ServerConnection.class}, (proxy, method, arguments) -> {
            if (method.getDeclaringClass() == Object.class) return method.getName().equals("equals") ? proxy == arguments[0] : method.invoke(this);
            isReading = method.getName().equals("resumeReading");
            return null;
        });
        connection = new TrackedConnection((ServerConnection) channel, tracker);
    }

    public static void main(String[] arguments) throws InterruptedException {
        int count = Integer.parseInt(arguments[0]);
        int bytes = Integer.parseInt(arguments[1]);
        ConnectionTracker tracker = new ConnectionTracker();
        List<Writers> writers = new ArrayList<>();
        while (writers.size() < count) writers.add(new Writers(tracker));
        Queue<Writers> unacknowledged = new ArrayDeque<>();
        long peak = 0;
        long laterPeak = 0;
        int blocks = BLOCKS * Math.max(1, 400 / count);
        for (long acknowledged = 0; acknowledged < (long) count * blocks;) {
            for (int before = -1; before < unacknowledged.size();) {
                before = unacknowledged.size();
                for (Writers writer : writers) {
                    if (!writer.isReading || writer.sent == blocks) continue;
                    writer.sent++;
                    writer.connection.adjustOutstandingBytes(bytes);
                    unacknowledged.add(writer);
                }
            }
            peak = Math.max(peak, tracker.getTotalOutstanding());
            if (acknowledged > 2 * count) laterPeak = Math.max(laterPeak, tracker.getTotalOutstanding());
            if (unacknowledged.isEmpty()) continue;
            unacknowledged.remove().connection.adjustOutstandingBytes(-bytes);
            acknowledged++;
        }
        // The test's time limit ends this program if a connection stays paused.
        while (!writers.stream().allMatch(writer -> writer.isReading)) Thread.sleep(10);
        System.out.println("peak: " + peak + ", after the first writes: " + laterPeak);
        System.exit(0);
    }
}
