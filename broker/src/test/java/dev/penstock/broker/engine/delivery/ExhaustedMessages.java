package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StoredBatch;
import java.util.ArrayList;
import java.util.List;

/** Does the work of the leader's task for one group. */
final class ExhaustedMessages {

    private ExhaustedMessages() {}

    static void moveToDeadLetters(LocalLog log, String name) {
        List<DeadLetterCommand.Dead> exhausted = new ArrayList<>();
        GroupState group;
        try (MachineView view = log.openView()) {
            group = view.group(name).orElseThrow();
            view.deadLetters()
                    .exhausted(1_000)
                    .forEach(one -> exhausted.add(new DeadLetterCommand.Dead(
                            one.offset(), DeadLetter.MAX_DELIVERIES, payload(view, group.streamId(), one.offset()))));
        }
        log.append(new DeadLetterCommand.DeadLetter(group.id(), group.generation(), exhausted))
                .join();
    }

    private static byte[] payload(MachineView view, int streamId, long offset) {
        StoredBatch stored = view.batchAt(streamId, offset).orElseThrow();
        EventBatch.Builder alone = new EventBatch.Builder("main", "shop", SourcePosition.ORIGIN);
        alone.add(BatchCodec.decode(stored.encoded()).event(Math.toIntExact(offset - stored.baseOffset())));
        return BatchCodec.encode(alone.build());
    }
}
