package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.FillCommand;
import dev.penstock.storage.command.GoldenReplays;
import dev.penstock.storage.command.GoldenVersions;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.ReplayOutcomes;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import dev.penstock.storage.model.TaggedFields;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** The group has finished the offsets 0 and 1, which a replay repeats with the same key. */
class ReplaysTest {

    private static final long KEY = 7;
    private static final long FIRST = ReplayedOffset.of(0);
    private static final long SECOND = ReplayedOffset.of(1);
    private static final long LEASE_MILLIS = 30_000;

    private final MachineFixture f = new MachineFixture();

    @BeforeEach
    void finishTwoEvents() {
        f.apply(new Command.RaiseFeatureLevel(Feature.REPLAYS.level()));
        f.append(100, 2);
        f.append(200, 4);
        f.create("g", GroupConfig.Ordering.KEY);
        f.ack("g", f.grant("g", 2, LEASE_MILLIS, KEY, 0, KEY, 0));
    }

    @Test
    void shouldWriteAndReadCommandsAndRowsByteForByte() {
        List<Command> commands = new ArrayList<>(List.of(
                new Command.SourceIntent("main", "shop", "slot", "pub"),
                new Command.SourceReady(1, "1", 1, Lsn.ZERO),
                new Command.RaiseFeatureLevel(Feature.REPLAYS.level()),
                new Command.Append(1, f.batch(SourcePosition.ORIGIN, 100, 3)),
                new GroupCommand.CreateGroup("g", 1, new StartPosition.Latest(), GroupConfig.defaults())));
        commands.addAll(GoldenReplays.commands());
        GoldenRun run = new GoldenRun("replays-v1.txt", new KeyRange(new byte[] {0x37}, new byte[] {0x39}), commands);

        run.checkWriting();

        assertThat(run.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .hasSize(2);
    }

    @Test
    void shouldKeepARowWithOneHandlerAlsoAfterARestart() {
        feed(start(Replay.Way.RANGE_ONLY), 2, false);
        assertThat(f.apply(f.retryOf("g", LEASE_MILLIS, SECOND))).isInstanceOf(Reply.Rejected.class);
        List<LeaseRef> replayed = f.retry("g", LEASE_MILLIS, FIRST);
        f.restart();

        assertThat(grantLive()).isInstanceOf(Reply.Rejected.class);
        f.nack("g", replayed, 0);
        List<LeaseRef> live = MachineFixture.leases(grantLive());
        assertThat(f.apply(f.retryOf("g", LEASE_MILLIS, FIRST))).isInstanceOf(Reply.Rejected.class);
        f.ack("g", live);
        f.ack("g", f.retry("g", LEASE_MILLIS, FIRST, SECOND));

        assertThat(replay().state()).isEqualTo(Replay.State.DONE);
        assertThat(replay().progress().settled()).isEqualTo(2);
    }

    @Test
    void shouldAcceptALateReceiptOnlyInItsTurn() {
        f.apply(new Command.RaiseFeatureLevel(12));
        feed(start(Replay.Way.RANGE_ONLY), 2, false);
        List<LeaseRef> late = f.retry("g", LEASE_MILLIS, FIRST, SECOND);
        f.stampMillis += LEASE_MILLIS;
        f.expire();

        List<LeaseRef> live = MachineFixture.leases(grantLive());
        assertThat(f.extend("g", late, LEASE_MILLIS, false)).containsOnly(Reply.ItemResult.LEASE_LOST);
        f.ack("g", live);
        assertThat(f.ack("g", late.subList(1, 2))).containsExactly(Reply.ItemResult.LEASE_LOST);

        List<LeaseRef> again = f.retry("g", LEASE_MILLIS, FIRST);
        f.stampMillis += LEASE_MILLIS;
        assertThat(f.ack("g", again)).containsExactly(Reply.ItemResult.OK);
        assertThat(f.ack("g", late.subList(1, 2))).containsExactly(Reply.ItemResult.LEASE_LOST);
    }

    @Test
    void shouldSetTheFenceOnlyWhereTheGroupHasNotReadOn() {
        long id = start(Replay.Way.TO_PRESENT);
        f.ack("g", MachineFixture.leases(grantLive()));

        feed(id, 2, true);
        assertThat(replay().progress().holdUntilMillis()).isGreaterThan(f.stampMillis);
        feed(id, 3, true);

        assertThat(replay().progress().fence()).isEqualTo(3);
        assertThat(grantLive()).isInstanceOf(Reply.Rejected.class);
        f.ack("g", f.retry("g", LEASE_MILLIS, FIRST, SECOND, ReplayedOffset.of(2)));
        assertThat(grantLive()).isInstanceOf(Reply.Granted.class);
    }

    @Test
    void shouldLetALeaseOutlastACancelAndLeaveNothingBehind() {
        long id = start(Replay.Way.RANGE_ONLY);
        feed(id, 2, false);
        List<LeaseRef> leased = f.retry("g", LEASE_MILLIS, FIRST);

        f.apply(new ReplayCommand.EndReplay(1, id, Replay.Status.of(Replay.State.CANCELLED)));

        assertThat(grantLive()).isInstanceOf(Reply.Rejected.class);
        f.nack("g", leased, 0);
        assertThat(f.group("g").unsettledRows()).isZero();
    }

    @Test
    void shouldEndWithASeekAndGoWithItsGroup() {
        feed(start(Replay.Way.RANGE_ONLY), 2, false);

        f.apply(new GroupCommand.SeekGroup(1, f.group("g").generation(), new StartPosition.Earliest()));

        assertThat(replay().state()).isEqualTo(Replay.State.CANCELLED);
        assertThat(f.apply(new Command.Sweep(10))).isEqualTo(new Reply.Swept(2, false));
        feed(start(Replay.Way.RANGE_ONLY), 2, false);
        f.apply(new GroupCommand.DeleteGroup(1, f.group("g").generation()));
        try (MachineView view = f.machine.openView()) {
            assertThat(view.replays().of(1)).isEmpty();
        }
    }

    @Test
    void shouldHoldItsRangeUpToTheLimitOfHolds() {
        feed(start(Replay.Way.RANGE_ONLY), 2, false);

        assertThat(trim(new Retention(0, 1, 1_000_000))).isZero();
        assertThat(trim(new Retention(0, 1, 1))).isPositive();

        assertThat(replay().state()).isEqualTo(Replay.State.FAILED);
        assertThat(f.group("g").unsettledRows()).isZero();
    }

    @Test
    void shouldCountTheMessagesThatNobodyHasAcknowledged() {
        f.apply(new Command.RaiseFeatureLevel(12));
        f.maxDeliveries("g", 1);
        long id = start(Replay.Way.RANGE_ONLY);
        feed(id, 2, false);

        f.apply(new Command.Discard(1, f.group("g").generation(), FIRST));
        f.restart();
        f.nack("g", f.retry("g", LEASE_MILLIS, SECOND), 0);
        f.moveToDeadLetters("g", SECOND);
        Replay first = replay();
        long next = start(Replay.Way.RANGE_ONLY);

        try (MachineView view = f.machine.openView()) {
            assertThat(view.replays().outcomes(first)).contains(new ReplayOutcomes(id, 1, 1));
            assertThat(view.replays().outcomes(replay())).contains(new ReplayOutcomes(next, 0, 0));
        }
    }

    @Test
    void shouldHaveNoCountsForAReplayFromBeforeTheirFeatureLevel() {
        feed(start(Replay.Way.RANGE_ONLY), 2, false);
        f.apply(new Command.Discard(1, f.group("g").generation(), FIRST));
        f.apply(new Command.RaiseFeatureLevel(12));
        f.apply(new Command.Discard(1, f.group("g").generation(), SECOND));

        try (MachineView view = f.machine.openView()) {
            assertThat(view.replays().outcomes(replay())).isEmpty();
        }
    }

    @Test
    void shouldMarkADeadLetter() {
        f.maxDeliveries("g", 1);
        feed(start(Replay.Way.RANGE_ONLY), 2, false);
        f.ack("g", f.retry("g", LEASE_MILLIS, FIRST));
        f.nack("g", f.retry("g", LEASE_MILLIS, SECOND), 0);

        f.moveToDeadLetters("g", SECOND);

        assertThat(f.deadLetters("g"))
                .singleElement()
                .returns(1L, DeadLetter::offset)
                .returns(true, DeadLetter::replayed);
        assertThat(replay().state()).isEqualTo(Replay.State.DONE);
    }

    @Test
    void shouldBringBackTheVersionsOfTablesThatOnlyItsFillHas() {
        List<TableVersion> versions =
                Stream.of(1, 2, 3).map(GoldenVersions::version).toList();
        f.apply(new VersionCommand.AppendVersions(1, f.source().last(), versions, new byte[0]));
        f.apply(new VersionCommand.TrimVersions(1, 1, List.of(2)));
        trim(new Retention(0, 1, 0));
        StartPosition any = new StartPosition.AtOffset(0);
        f.apply(new FillCommand.BeginFill(
                "main.filled", Numbering.PLAIN, 0, new Fill("h", 0, 2, any, 0, TaggedFields.NONE)));
        f.apply(new FillCommand.AppendFilled(
                2,
                0,
                List.of(new StreamTables.Stored(versions.get(1), 0, 0, 0)),
                new long[0],
                f.batch(SourcePosition.ORIGIN, 100, 2)));

        start(Replay.Way.RANGE_ONLY, 2);

        try (MachineView view = f.machine.openView()) {
            assertThat(view.tables(1).history(1)).isEqualTo(versions);
            assertThat(view.replays().streamOf(f.group("g"), SECOND)).isEqualTo(2);
        }
        f.apply(new Command.DeleteStream(2));
        assertThat(replay().state()).isEqualTo(Replay.State.FAILED);
    }

    private long start(Replay.Way way) {
        return start(way, 0);
    }

    private long start(Replay.Way way, int filledStreamId) {
        StartPosition any = new StartPosition.AtOffset(0);
        f.apply(new ReplayCommand.BeginReplay(
                1, f.group("g").generation(), new Replay.Request(any, any, "", way, false), 0, 2));
        f.apply(new ReplayCommand.PlanReplay(1, replay().id(), 0, 2, filledStreamId, 2, 0));
        return replay().id();
    }

    private void feed(long id, long to, boolean isLast) {
        GroupState group = f.group("g");
        long from = replay().progress().next();
        long[] offsets = LongStream.range(from, to).toArray();
        List<KeyOrder> orders = LongStream.of(offsets)
                .mapToObj(_ -> new KeyOrder(KEY, 0, MachineFixture.SUBJECT))
                .toList();
        assertThat(f.apply(new ReplayCommand.FeedReplay(1, id, group.planVersion(), from, to, offsets, orders, isLast)))
                .isInstanceOf(Reply.ReplayChanged.class);
    }

    private Reply grantLive() {
        return f.apply(f.grantOf("g", 1, LEASE_MILLIS, KEY, 0));
    }

    private long trim(Retention retention) {
        f.apply(new RetentionCommand.SetRetention(1, retention));
        return ((Reply.Trimmed) f.apply(new RetentionCommand.Trim(1, 10))).earliest();
    }

    private Replay replay() {
        try (MachineView view = f.machine.openView()) {
            return view.replays().newest(1).orElseThrow();
        }
    }
}
