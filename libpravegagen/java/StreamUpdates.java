package pravegagen;

import io.pravega.controller.store.stream.State;
import io.pravega.controller.store.stream.StreamMetadataStore;
import io.pravega.controller.stream.api.grpc.v1.Controller.UpdateStreamStatus.Status;
import io.pravega.controller.task.Stream.StreamMetadataTasks;
import io.pravega.shared.controller.event.UpdateStreamEvent;
import java.util.AbstractMap;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;

/** The code that SegmentCountsPatch calls. */
public final class StreamUpdates {
    private StreamUpdates() {}

    /** Pravega ends the last of n segments at n * (1.0 / n). For some counts, such as 49, that is the largest double below 1. */
    public static double keyEnd(double computed) {
        return computed == Math.nextDown(1.0) ? 1.0 : computed;
    }

    public static List<Map.Entry<Double, Double>> keyRanges(List<Map.Entry<Double, Double>> computed) {
        List<Map.Entry<Double, Double>> ranges = new ArrayList<>();
        for (Map.Entry<Double, Double> range : computed) ranges.add(new AbstractMap.SimpleEntry<>(range.getKey(), keyEnd(range.getValue())));
        return ranges;
    }

    /**
     * A controller drops the event of an update that fails, and then rejects all later updates. This method repeats the event after such a
     * rejection. The controllers process the events of a stream in order, and ignore the event if no update is pending.
     */
    public static CompletableFuture<Status> resumeIfRejected(CompletableFuture<Status> reply, StreamMetadataTasks tasks, StreamMetadataStore store,
            Executor executor, String scope, String stream, long requestId) {
        return reply.thenCompose(status -> {
            if (status != Status.FAILURE) return reply;
            return store.getState(scope, stream, true, null, executor)
                    .thenCompose(state -> state == State.UPDATING ? tasks.writeEvent(new UpdateStreamEvent(scope, stream, requestId))
                                                                  : CompletableFuture.<Void>completedFuture(null))
                    .handle((done, failure) -> status);
        });
    }
}
