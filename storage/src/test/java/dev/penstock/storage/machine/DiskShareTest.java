package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Losses;
import dev.penstock.storage.model.Retention;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which streams have a disk share, and that a trim by it removes nothing unsettled. The stream has five batches of ten. */
class DiskShareTest {

    private final MachineFixture f = new MachineFixture();

    @BeforeEach
    void append() {
        for (int i = 0; i < 5; i++) {
            f.append(100 + 10 * i, 10);
        }
    }

    private void share() {
        f.apply(new RetentionCommand.SetRetentionWithShare(
                new RetentionCommand.SetRetention(1, Retention.UNLIMITED), 70));
    }

    private long trimAll(RetentionCommand.Unmatched... unmatched) {
        return ((Reply.Trimmed) f.apply(new RetentionCommand.TrimAcknowledged(1, 50, List.of(unmatched)))).earliest();
    }

    private RetentionCommand.Unmatched unmatched(String name) {
        GroupState g = f.group(name);
        return new RetentionCommand.Unmatched(g.id(), g.generation(), g.planVersion(), g.readPosition());
    }

    private int shareOf(int streamId) {
        try (MachineView view = f.machine.openView()) {
            return view.trims().diskShare(streamId);
        }
    }

    @Test
    void shouldTrimNothingOfAStreamWhoseShareWasTakenAway() {
        share();
        f.apply(new RetentionCommand.SetRetention(1, Retention.UNLIMITED));

        assertThat(trimAll()).isZero();
    }

    @Test
    void shouldTrimAStreamWithoutGroups() {
        share();

        assertThat(trimAll()).isEqualTo(50);
    }

    @Test
    void shouldStopAtTheFirstMessageThatAnyGroupHasNotAcknowledged() {
        share();
        f.create("fast", Ordering.NONE);
        f.create("slow", Ordering.NONE);
        f.ack("fast", f.grant("fast", 50, 1_000));
        assertThat(trimAll()).as("slow has read nothing").isZero();

        List<LeaseRef> leases = f.grant("slow", 45, 1_000);
        f.ack("slow", leases.subList(0, 29));
        f.ack("slow", leases.subList(30, 45));
        assertThat(trimAll(unmatched("slow"))).as("29 is in flight").isEqualTo(20);

        f.ack("slow", leases.subList(29, 30));
        f.apply(f.update("slow", new GroupChange.Builder().paused(true).build()));
        assertThat(trimAll()).as("slow is paused at 45").isEqualTo(40);
        assertThat(f.group("slow").losses()).isEqualTo(Losses.NONE);
    }

    @Test
    void shouldKeepEventsThatWaitBehindTheirKey() {
        share();
        f.create("ordered", Ordering.KEY);
        f.ack("ordered", f.grant("ordered", 10, 1_000));
        f.block("ordered", 40, 7);

        assertThat(trimAll(unmatched("ordered"))).isEqualTo(10);
    }

    @Test
    void shouldKeepAnExhaustedMessageUntilItIsADeadLetterAndThatForGood() {
        share();
        f.create("workers", Ordering.NONE);
        f.maxDeliveries("workers", 1);
        List<LeaseRef> leases = f.grant("workers", 50, 1_000);
        f.nack("workers", leases.subList(0, 1), 0);
        f.ack("workers", leases.subList(1, 50));
        assertThat(trimAll(unmatched("workers"))).isZero();

        f.moveToDeadLetters("workers", 0);

        assertThat(trimAll()).isEqualTo(50);
        assertThat(f.deadLetters("workers")).hasSize(1);
        assertThat(f.redrive("workers", 0)).isEqualTo(1);
    }

    @Test
    void shouldPassAGroupThatMatchesNothingUnlessItWasChangedSince() {
        share();
        f.create("idle", Ordering.NONE);
        RetentionCommand.Unmatched stale = unmatched("idle");
        f.apply(f.update("idle", new GroupChange.Builder().paused(true).build()));
        assertThat(trimAll(stale)).isZero();

        assertThat(trimAll(unmatched("idle"))).isEqualTo(50);
        assertThat(f.lowWatermark("idle")).isEqualTo(50);
        assertThat(f.group("idle").losses()).isEqualTo(Losses.NONE);
    }

    @Test
    void shouldGiveTheDefaultToLaterStreamsAndLeaveExistingOnes() {
        f.apply(new RetentionCommand.SetDefaultDiskShare(70, false));
        f.apply(new Command.SourceIntent("crm", "crm", "slot2", "pub"));
        f.apply(new RetentionCommand.SetDefaultDiskShare(50, true));

        assertThat(List.of(shareOf(1), shareOf(2))).containsExactly(0, 70);
        f.apply(new Command.DeleteStream(2));
        assertThat(shareOf(2)).isZero();
    }

    @Test
    void shouldGiveTheFirstDefaultOfANewClusterToItsStreamsWithoutARetention() {
        f.apply(new Command.SourceIntent("crm", "crm", "slot2", "pub"));
        f.apply(new RetentionCommand.SetRetention(2, new Retention(1_000, 0, 0)));

        f.apply(new RetentionCommand.SetDefaultDiskShare(70, true));

        assertThat(List.of(shareOf(1), shareOf(2))).containsExactly(70, 0);
    }
}
