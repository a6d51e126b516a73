package dev.penstock.broker.features.streams.api;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Streams;
import dev.penstock.base.text.Offsets;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StreamKind;
import dev.penstock.storage.model.StreamState;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * Refuses readers whose position is beyond the end of a stream. It is of a former stream of this name, or of another cluster:
 * they would wait in silence while new events pass below it. Thread-safe, never blocks.
 */
public final class StreamEnd {

    private static final long LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(200);

    private final AppliedState state;
    private final StreamGrowth growth;
    private final Supplier<CompletableFuture<Boolean>> caughtUp;

    /** @param caughtUp true once this node has applied all that was committed when it was asked; false if it cannot know */
    public StreamEnd(AppliedState state, StreamGrowth growth, Supplier<CompletableFuture<Boolean>> caughtUp) {
        this.state = state;
        this.growth = growth;
        this.caughtUp = caughtUp;
    }

    /**
     * Checks the offset of a read that may wait beyond the end. In a restored cluster a very high one is of a jump that another
     * restore has made, and would never be reached. In a filled stream it is of another stream than the one which the archive has.
     */
    CompletableFuture<Void> refuseOtherBranches(String stream, long offset, Executor executor) {
        boolean hasOthers = StreamKind.of(stream) == StreamKind.FILLED
                || state.history().flatMap(ClusterHistory::parent).isPresent();
        return offset >= Numbering.LOWEST_JUMP && hasOthers
                ? reaches(stream, offset, executor)
                : CompletableFuture.completedFuture(null);
    }

    /** Completes when the stream reaches up to the offset, or the cluster cannot say whether it does. */
    CompletableFuture<Void> reaches(String stream, long offset, Executor executor) {
        CompletableFuture<Void> begin = CompletableFuture.completedFuture(null);
        return begin.thenCompose(now -> {
            long end = end(stream);
            // This node may be behind the one that sent the position.
            return offset <= end ? begin : reaches(stream, offset, executor, caughtUp.get());
        });
    }

    private CompletableFuture<Void> reaches(
            String stream, long offset, Executor executor, CompletableFuture<Boolean> all) {
        boolean complete = all.isDone();
        long end = end(stream);
        if (offset <= end || (complete && !all.join())) {
            return CompletableFuture.completedFuture(null);
        }
        if (complete) {
            return CompletableFuture.failedFuture(new Refused(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "expected an offset below " + Offsets.format(end) + ", the end of stream '" + stream
                            + "': the position is of a former stream of this name, or of another cluster"));
        }
        return growth.watch()
                .within(LOOK_NANOS)
                .thenComposeAsync(grown -> reaches(stream, offset, executor, all), executor);
    }

    private long end(String stream) {
        try (MachineView view = state.openView()) {
            StreamState found = Streams.named(stream, state, view);
            return found.shown(found.end());
        }
    }
}
