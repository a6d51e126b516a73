package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.nio.charset.StandardCharsets;

/** Short forms of messages to queues. */
final class QueueFixture {

    private QueueFixture() {}

    /** Message with the deduplication id {@code id}; 0 = none. */
    record Sent(String prefix, long id, int delaySeconds, long keyHash) {
        Sent(String prefix, long id, int delaySeconds) {
            this(prefix, id, delaySeconds, 77);
        }

        static Sent of(String queue, long id) {
            return new Sent("penstock:m:" + queue, id, SendOptions.NO_DELAY);
        }
    }

    static GroupCommand.CreateGroup queue(String name, Ordering ordering) {
        return new GroupCommand.CreateGroup(
                name,
                1,
                new StartPosition.Latest(),
                new GroupConfig.Builder()
                        .ordering(ordering)
                        .queue(QueueConfig.defaults())
                        .build());
    }

    /** Appends one transaction at the LSN. */
    static Command.Append append(SourcePosition previous, long lsn, Sent... messages) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", previous);
        for (int i = 0; i < messages.length; i++) {
            batch.add(new ChangeEvent.Builder(
                            new SourcePosition(1, new Lsn(lsn), i),
                            Action.MESSAGE,
                            EventSubject.message(messages[i].prefix()))
                    .commitMicros(1_700_000_000_000_000L + lsn)
                    .xid((int) lsn)
                    .keyHash(messages[i].keyHash())
                    .record(("{\"content\":\"" + lsn + " " + i + "\"}").getBytes(StandardCharsets.UTF_8))
                    .sendOptions(new SendOptions(messages[i].delaySeconds(), messages[i].id(), 0))
                    .build());
        }
        batch.endTransaction(new Lsn(lsn + 8));
        return new Command.Append(1, BatchCodec.encode(batch.build()));
    }
}
