package dev.penstock.storage.machine;

import dev.penstock.storage.machine.Model.Message;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Dead letters of one group in plain maps: kept ones, and those of redriven messages. */
final class ModelGroupDeadLetters {

    final TreeMap<Long, DeadLetter> kept = new TreeMap<>();
    final Map<Long, DeadLetter> redriven = new HashMap<>();
    private final int group;

    ModelGroupDeadLetters(int group) {
        this.group = group;
    }

    DeadLetter exhausted(long number, int stream, Message m, String reason, long wall) {
        return new DeadLetter(
                number, stream, group, m.offset, m.deliveries, m.firstWall, m.lastWall, wall, reason, m.order, false);
    }

    DeadLetter exhaustedAgain(Message m, String reason, long wall) {
        long number = RedrivenOffset.deadLetter(m.offset);
        DeadLetter was = redriven.remove(number);
        if (was == null) {
            throw new IllegalStateException("expected dead letter " + number + " to be redriven");
        }
        return new DeadLetter(
                number,
                was.streamId(),
                group,
                was.offset(),
                was.deliveries() + m.deliveries,
                was.firstDeliveredWallMillis(),
                m.lastWall,
                wall,
                reason,
                was.order(),
                false);
    }

    Message redrive(DeadLetter deadLetter, boolean ordered) {
        redriven.put(deadLetter.number(), deadLetter);
        Message m = new Message();
        m.offset = RedrivenOffset.of(deadLetter.number());
        m.state = State.READY;
        m.firstWall = deadLetter.firstDeliveredWallMillis();
        m.lastWall = deadLetter.lastDeliveredWallMillis();
        m.order = ordered ? deadLetter.order() : KeyOrder.NONE;
        return m;
    }

    /** Dead letters of a deleted group, to be swept. */
    Map<Long, Message> asMessages() {
        Map<Long, Message> rows = new HashMap<>();
        kept.keySet().forEach(number -> rows.put(number, new Message()));
        return rows;
    }
}
