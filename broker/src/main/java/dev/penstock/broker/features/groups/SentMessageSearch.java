package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StreamState;
import java.util.Optional;
import java.util.function.BooleanSupplier;

/**
 * Searches a stream for a message to a queue, in pieces, because the state does not say whether there ever was one. It first goes back
 * to the creation of the queue, and then follows the stream. One thread.
 */
final class SentMessageSearch {

    /** The offsets from {@code low} up to {@code high} have no such message. */
    private long low;

    private long high;
    private boolean reachedCreation;
    private boolean found;

    SentMessageSearch(long streamEnd) {
        low = streamEnd;
        high = streamEnd;
    }

    /** Returns whether the search has got back to the creation of the queue, and has not found a message. */
    boolean hasFoundNone() {
        return reachedCreation && !found;
    }

    /** Ends the search, because something else shows that the queue has had a message. */
    void end() {
        found = true;
    }

    /** @param isTimeOver asked after each batch */
    void proceed(MachineView view, GroupState queue, StreamState stream, BooleanSupplier isTimeOver) {
        boolean more = !found;
        while (more) {
            more = (reachedCreation ? forward(view, queue, stream) : back(view, queue))
                    && !found
                    && !isTimeOver.getAsBoolean();
        }
    }

    private boolean back(MachineView view, GroupState queue) {
        // A purge and the queue's retention move its start offset, so the time of its creation counts too.
        Optional<LogBatch> batch = (low == 0
                        ? Optional.<LogBatch>empty()
                        : LogBatch.read(view, queue.streamId(), low - 1))
                .filter(one -> low > queue.startOffset() || one.wallMillis() >= queue.createdWallMillis());
        reachedCreation = batch.isEmpty();
        batch.ifPresent(one -> {
            found = hasMessage(one, queue);
            low = one.baseOffset();
        });
        return true;
    }

    private boolean forward(MachineView view, GroupState queue, StreamState stream) {
        Optional<LogBatch> batch = LogBatch.read(view, stream.id(), Math.max(high, stream.earliest()));
        batch.ifPresent(one -> {
            found = hasMessage(one, queue);
            high = one.endOffset();
        });
        return batch.isPresent();
    }

    private static boolean hasMessage(LogBatch batch, GroupState queue) {
        boolean ordered = queue.config().ordering() == GroupConfig.Ordering.KEY;
        return batch.header().subjects().stream()
                .anyMatch(subject -> subject.kind() == EventSubject.Type.MESSAGE
                        && QueueConfig.isPrefixOf(subject.name(), queue.name(), ordered));
    }
}
