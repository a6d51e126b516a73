package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Granted;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.StartPosition;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A repeated receive gets the same messages with the same leases, or a refusal. */
class ReceiveAttemptsTest {

    private static final long VISIBILITY = 30_000;

    private final MachineFixture f = new MachineFixture();

    @BeforeEach
    void group() {
        f.append(100, 100);
        f.create("g", Ordering.NONE);
    }

    private static ReceiveAttempt attempt(long number) {
        return new ReceiveAttempt(9, number);
    }

    private Granted receive(long attempt, int messages) {
        return (Granted) f.apply(new Command.GrantAttempt(attempt(attempt), f.grantOf("g", messages, VISIBILITY)));
    }

    private Reply repeat(long attempt) {
        GroupState g = f.group("g");
        return f.apply(new Command.RepeatAttempt(g.id(), g.generation(), attempt(attempt), VISIBILITY));
    }

    private static LeaseRef lease(Granted granted, int i) {
        return new LeaseRef(granted.offsets()[i], granted.leaseIndex(), granted.firstOrdinal() + i);
    }

    private long rows() {
        long rows = 0;
        try (Cursor cursor = f.store.cursor(ColumnFamily.STATE, new KeyRange(new byte[] {0x18}, new byte[] {0x1a}))) {
            for (; cursor.isValid(); cursor.next()) {
                rows++;
            }
        }
        return rows;
    }

    @Test
    void shouldGiveTheSameLeasesAgainWithTheirWholeTime() {
        Granted first = receive(1, 3);
        receive(2, 2);
        f.stampMillis += VISIBILITY - 1;

        Granted again = (Granted) repeat(1);

        assertThat(again)
                .usingRecursiveComparison()
                .ignoringFields("deadlineMillis")
                .isEqualTo(first);
        assertThat(again.deadlineMillis()).isEqualTo(f.stampMillis + VISIBILITY);
        f.stampMillis += VISIBILITY - 1;
        assertThat(repeat(1)).isInstanceOf(Granted.class);
        f.stampMillis += VISIBILITY;
        assertThat(Replies.text(repeat(1))).contains(Rejection.NOT_AVAILABLE.name());
    }

    @Test
    void shouldNotRepeatWhatWasTouchedSince() {
        GroupState g = f.group("g");
        List<Consumer<LeaseRef>> touches = List.of(
                lease -> f.apply(new Command.Ack(g.id(), g.generation(), List.of(lease))),
                lease -> f.apply(new Command.Nack(g.id(), g.generation(), List.of(lease), 0)),
                lease -> f.apply(new Command.Release(g.id(), g.generation(), List.of(lease))),
                lease -> f.apply(new Command.Extend(g.id(), g.generation(), List.of(lease), VISIBILITY + 1, false)));
        for (Consumer<LeaseRef> touch : touches) {
            Granted granted = receive(1, 3);
            touch.accept(lease(granted, 1));

            assertThat(Replies.text(repeat(1))).contains(Rejection.NOT_AVAILABLE.name());
        }
        receive(1, 3);
        f.apply(new GroupCommand.SeekGroup(g.id(), g.generation(), new StartPosition.Earliest()));
        assertThat(Replies.text(repeat(1))).contains(Rejection.NOT_AVAILABLE.name());
    }

    /** The first response was lost, which shows only after the client has repeated the receive. */
    @Test
    void shouldNotReleaseWhatWasRepeatedSince() {
        GroupState g = f.group("g");
        Granted first = receive(1, 2);
        Command.Release release = new Command.Release(g.id(), g.generation(), List.of(lease(first, 0)));
        Granted again = (Granted) repeat(1);

        f.apply(new Command.ReleaseGrant(release, first.deadlineMillis()));

        assertThat(f.group("g").leased()).isEqualTo(2);
        f.apply(new Command.ReleaseGrant(release, again.deadlineMillis()));
        assertThat(f.group("g").leased()).isEqualTo(1);
    }

    @Test
    void shouldKnowNothingOfAReceiveThatGotNothingToKeep() {
        f.apply(new Command.GrantAttempt(attempt(1), f.grantOf("g", 3, 0)));
        f.apply(new Command.GrantAttempt(attempt(2), f.grantOf("g", 0, VISIBILITY)));

        assertThat(Replies.text(repeat(1))).contains(Rejection.NOT_AVAILABLE.name());
        assertThat(Replies.text(repeat(2))).contains(Rejection.NOT_AVAILABLE.name());
        assertThat(rows()).isZero();
    }

    /** Interval of SQS; attempts are removed soon after it. */
    @Test
    void shouldForgetAfterFiveMinutes() {
        for (int i = 0; i < 20; i++) {
            receive(i, 1);
        }
        assertThat(rows()).isEqualTo(40);
        f.stampMillis += 300_000;

        for (int i = 20; i < 30; i++) {
            receive(i, 1);
        }

        assertThat(rows()).isEqualTo(20);
    }
}
