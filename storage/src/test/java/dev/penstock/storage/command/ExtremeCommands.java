package dev.penstock.storage.command;

import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.Map;

/** Commands with extreme numbers, empty lists and texts, and the other value of each flag. A golden file has their bytes: append only. */
final class ExtremeCommands {

    private ExtremeCommands() {}

    static List<Command> all() {
        LeaseRef first = new LeaseRef(Long.MAX_VALUE, Long.MAX_VALUE, Integer.MAX_VALUE);
        LeaseRef second = new LeaseRef(Long.MIN_VALUE, -1, Integer.MIN_VALUE);
        GroupConfig plain = new GroupConfig.Builder()
                .visibilityMillis(Long.MIN_VALUE)
                .maxDeliveries(Integer.MAX_VALUE)
                .mode(GroupConfig.Mode.ROWS)
                .build();
        GroupConfig keyed = new GroupConfig.Builder()
                .visibilityMillis(Long.MAX_VALUE)
                .maxDeliveries(-1)
                .ordering(GroupConfig.Ordering.KEY)
                .tables(List.of(""))
                .actions(List.of("ä"))
                .where("日本")
                .build();
        SourcePosition last = new SourcePosition(Integer.MAX_VALUE, new Lsn(-1), Long.MAX_VALUE);
        return List.of(
                new Command.SourceIntent("", "", "", ""),
                new Command.SourceReady(Integer.MIN_VALUE, "", Integer.MAX_VALUE, Lsn.ZERO),
                new Command.Append(-1, new byte[0]),
                new Command.SourceBound(0, SourcePosition.ORIGIN, new Lsn(-1)),
                new Command.StopSource(Integer.MAX_VALUE, last, "", new byte[0]),
                new Command.ResumeSource(0, last, -1, "", "", -1, Lsn.ZERO),
                new GroupCommand.CreateGroup("", -1, new StartPosition.AtOffset(Long.MIN_VALUE), plain),
                new GroupCommand.CreateGroup("Zeilen ä", 128, new StartPosition.AtOffset(Long.MAX_VALUE), keyed),
                new GroupCommand.DeleteGroup(-1, Long.MIN_VALUE),
                new GroupCommand.SeekGroup(63, 64, new StartPosition.Earliest()),
                new GroupCommand.SeekGroup(-64, -65, new StartPosition.Latest()),
                new Command.Grant(0, 0, 0, 0, 0, new long[0], new long[0], KeyPlan.NONE, 0),
                new Command.Grant(
                        -1,
                        Long.MAX_VALUE,
                        Long.MIN_VALUE,
                        Long.MAX_VALUE,
                        Long.MIN_VALUE,
                        new long[] {Long.MIN_VALUE, 0},
                        new long[] {5, 4, -4},
                        new KeyPlan(
                                List.of(new KeyOrder(Long.MIN_VALUE, Long.MAX_VALUE, -1)),
                                new long[] {Long.MAX_VALUE, -1},
                                List.of(),
                                List.of(new BlockedKey(-1, Long.MIN_VALUE, 0))),
                        Long.MAX_VALUE),
                new Command.Ack(0, 0, List.of()),
                new Command.Ack(Integer.MAX_VALUE, Long.MIN_VALUE, List.of(first, second, first)),
                new Command.Nack(0, 0, List.of(second), Long.MIN_VALUE),
                new Command.Extend(0, 0, List.of(), Long.MAX_VALUE, false),
                new Command.Release(0, 0, List.of(first)),
                new Command.Expire(Integer.MIN_VALUE),
                new Command.Sweep(Integer.MAX_VALUE),
                new Command.RaiseFeatureLevel(65_535),
                new DeadLetterCommand.DeadLetter(-1, Long.MIN_VALUE, List.of()),
                new DeadLetterCommand.DeadLetter(
                        Integer.MAX_VALUE,
                        Long.MAX_VALUE,
                        List.of(new DeadLetterCommand.Dead(Long.MIN_VALUE, "日本", new byte[] {0}))),
                new DeadLetterCommand.Redrive(-1, Integer.MIN_VALUE, new long[] {Long.MAX_VALUE, -1, Long.MIN_VALUE}),
                new DeadLetterCommand.DropDeadLetters(Integer.MIN_VALUE, new long[0]),
                new GroupCommand.UpdateGroup(-1, Long.MIN_VALUE, Long.MAX_VALUE, new GroupChange.Builder().build()),
                new GroupCommand.UpdateGroup(
                        Integer.MAX_VALUE,
                        -1,
                        -1,
                        new GroupChange.Builder()
                                .visibilityMillis(Long.MIN_VALUE)
                                .maxDeliveries(Integer.MIN_VALUE)
                                .mode(GroupConfig.Mode.CHANGES)
                                .filter(new EventFilter(List.of(), List.of(), ""))
                                .delayMillis(Long.MAX_VALUE)
                                .receiveWaitMillis(-1)
                                .deadLetterGroup("")
                                .tags(Map.of("", "日本"))
                                .removedTags(List.of(""))
                                .build()),
                new GroupCommand.CreateGroup(
                        "waits",
                        1,
                        new StartPosition.Earliest(),
                        new GroupConfig.Builder()
                                .visibilityMillis(0)
                                .delayMillis(Long.MIN_VALUE)
                                .receiveWaitMillis(Long.MAX_VALUE)
                                .hold(true)
                                .deadLetterGroup("日本")
                                .build()),
                new BackfillCommand.StartBackfill(-1, "", "", "日本", -1),
                new BackfillCommand.ChangeBackfill(Integer.MAX_VALUE, Long.MIN_VALUE, BackfillState.Phase.RUNNING, ""),
                new BackfillCommand.BackfillChunk(
                        -1, Long.MIN_VALUE, Long.MAX_VALUE, new byte[0], -1, Long.MIN_VALUE, false, new byte[0]),
                new RetentionCommand.Trim(Integer.MIN_VALUE, Integer.MAX_VALUE),
                new RetentionCommand.SetRetention(-1, new Retention(Long.MIN_VALUE, Long.MAX_VALUE, -1)));
    }
}
