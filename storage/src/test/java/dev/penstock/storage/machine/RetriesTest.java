package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GoldenCommands;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.ItemResult;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.UnsettledMessage.State;
import java.util.List;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Leases of webhooks that run out, and delays that an operator ends. */
class RetriesTest {

    private final MachineFixture f = new MachineFixture();

    private Reply retryNow(long... offsets) {
        GroupState g = f.group("g");
        return f.apply(new Command.RetryNow(g.id(), g.generation(), offsets));
    }

    @Test
    void shouldCountALeaseThatRunsOutOnlyInAGroupWithoutAWebhook() {
        f.append(100, 1);
        GroupConfig once = new GroupConfig.Builder()
                .ordering(Ordering.NONE)
                .maxDeliveries(1)
                .build();
        f.apply(new GroupCommand.CreateGroup("g", 1, new StartPosition.Earliest(), once));
        f.apply(new GroupCommand.CreateWebhook(
                new GroupCommand.CreateGroup("hook", 1, new StartPosition.Earliest(), once),
                GoldenCommands.webhook("")));
        f.grant("g", 1, 500);
        List<LeaseRef> over = f.grant("hook", 1, 500);

        f.stampMillis += 500;
        f.apply(new Command.ExpireOrRelease(10));

        assertThat(f.message("g", 0).state()).isEqualTo(State.EXHAUSTED);
        assertThat(f.message("hook", 0).state()).isEqualTo(State.READY);
        assertThat(f.message("hook", 0).deliveries()).isZero();
        assertThat(f.nack("hook", over, 0)).containsExactly(ItemResult.LEASE_LOST);
        f.nack("hook", f.retry("hook", 500, 0), 0);
        assertThat(f.message("hook", 0).state()).isEqualTo(State.EXHAUSTED);
    }

    @Test
    void shouldNotCountALeaseOfASinkThatRunsOut() {
        f.append(100, 1);
        GroupConfig once = new GroupConfig.Builder().maxDeliveries(1).build();
        for (int tag : List.of(1, GroupConfig.SINK_TAG)) {
            GroupConfig config = once.withSettings(TaggedFields.NONE.with(tag, new byte[] {1}));
            f.apply(new GroupCommand.CreateGroupWithParts(
                    new GroupCommand.CreateGroup("tag" + tag, 1, new StartPosition.Earliest(), config),
                    new TreeMap<>(),
                    GroupParts.NONE));
            f.grant("tag" + tag, 1, 500);
        }

        f.stampMillis += 500;
        f.apply(new Command.ExpireOrRelease(10));

        assertThat(f.message("tag1", 0).state()).isEqualTo(State.EXHAUSTED);
        assertThat(f.message("tag10", 0).state()).isEqualTo(State.READY);
        assertThat(f.message("tag10", 0).deliveries()).isZero();
    }

    @Test
    void shouldEndOnlyTheDelaysAfterFailedDeliveries() {
        f.append(100, 4);
        GroupState g = f.create("g", Ordering.NONE);
        List<LeaseRef> leases = MachineFixture.leases(f.apply(new Command.Grant(
                g.id(),
                g.generation(),
                g.planVersion(),
                0,
                4,
                new long[] {0, 1, 2},
                new long[0],
                KeyPlan.NONE,
                30_000,
                new DelayPlan(new long[] {3}, new long[] {f.stampMillis + 60_000}))));
        f.nack("g", leases.subList(0, 2), 60_000);

        assertThat(retryNow(0, 2, 3, 99)).isEqualTo(new Reply.Expired(1, false));

        assertThat(f.lastApplied.freedGroups()).containsExactly(g.id());
        assertThat(LongStream.range(0, 4)
                        .mapToObj(offset -> f.message("g", offset).state()))
                .containsExactly(State.READY, State.DELAYED, State.LEASED, State.DELAYED);
        assertThat(f.message("g", 0).deliveries()).isOne();
    }

    @Test
    void shouldRefuseTooManyOffsetsAndAnotherGeneration() {
        GroupState g = f.create("g", Ordering.NONE);

        assertThat(retryNow(LongStream.rangeClosed(0, ExpiryHandler.MAX_ROWS).toArray()))
                .isInstanceOf(Reply.Rejected.class);
        assertThat(f.apply(new Command.RetryNow(g.id(), g.generation() - 1, new long[] {0})))
                .isInstanceOf(Reply.Rejected.class);
    }
}
