package dev.penstock.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply.ItemResult;
import dev.penstock.storage.model.LeaseRef;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** What holders of leases of one group do, and what they are answered, evaluated by the law of leases. */
final class HolderLedger {

    /** What a grant said of one delivery. */
    record Delivered(int count, long index) {}

    private final World world;
    private final GroupLedger group;
    private final LossLedger losses;
    private final Map<LeaseRef, Delivered> leases = new HashMap<>();
    private final Set<LeaseRef> released = new HashSet<>();

    HolderLedger(World world, GroupLedger group, LossLedger losses) {
        this.world = world;
        this.group = group;
        this.losses = losses;
    }

    void begin() {
        leases.clear();
        released.clear();
    }

    void given(LeaseRef lease, int deliveries) {
        leases.put(lease, new Delivered(deliveries, lease.leaseIndex()));
    }

    @Nullable
    Delivered delivered(LeaseRef lease) {
        return leases.get(lease);
    }

    /** It was not settled, given back, or out of time, and it was not delivered once more. */
    void repeated(@Nullable MessageFate message, LeaseRef lease, int deliveries, long visibilityMillis, Moment moment) {
        if (message == null || message.isGone() || !message.isHeldBy(lease, moment.clockMillis())) {
            throw new AssertionError(group.at(lease.offset()) + " is given out again by a lease that does not run");
        }
        assertThat(deliveries).as("deliveries of %s", group.at(lease.offset())).isEqualTo(message.deliveries);
        message.repeated = true;
        message.exclusiveUntilNanos = Math.max(
                message.exclusiveUntilNanos, moment.stampedNanos() + TimeUnit.MILLISECONDS.toNanos(visibilityMillis));
        message.deadlineMillis = Math.max(message.deadlineMillis + 1, moment.clockMillis() + visibilityMillis);
    }

    void settled(Command command, @Nullable MessageFate message, LeaseRef lease, ItemResult result, Moment moment) {
        if (message == null || !leases.containsKey(group.asGiven(lease))) {
            throw new AssertionError(group.at(lease.offset()) + ": a receipt that was never given out, " + lease);
        }
        if (command instanceof Command.Ack) {
            acked(message, lease, result, moment);
        } else if (message.isGone()) {
            assertThat(result).as("%s of %s", command, group.at(lease.offset())).isEqualTo(ItemResult.SETTLED);
        } else if (result == ItemResult.OK) {
            givenBack(command, message, lease, moment);
        } else if (lease.offset() >= group.earliest() && !isLast(message, lease, moment)) {
            // Its last delivery may have failed in this very entry.
            assertThat(result).as("%s of %s", command, group.at(lease.offset())).isEqualTo(ItemResult.LEASE_LOST);
        }
    }

    private boolean isLast(MessageFate message, LeaseRef lease, Moment moment) {
        return group.isLast(message) || (message.deliveries > 0 && group.isTooOld(lease.offset(), moment));
    }

    private void acked(MessageFate message, LeaseRef lease, ItemResult result, Moment moment) {
        // SlowConsumersSimulationTest judges which late receipts keep the order.
        boolean countsLate = result == ItemResult.OK && message.isNewest(lease) && !released.contains(lease);
        if (!group.isOrdered() || message.isGone() || message.isHeldBy(lease, moment.clockMillis()) || countsLate) {
            assertThat(result).as("an ack by an authentic receipt").isEqualTo(ItemResult.OK);
            if (message.settled) {
                group.deaths.doneLate(lease);
            }
            message.settled = true;
        } else if (result == ItemResult.OK && lease.offset() < group.earliest()) {
            // Its lease ended, and retention took it: it was counted then.
            message.lost = true;
        } else if (!isLast(message, lease, moment)) {
            assertThat(result).as("an ack by a receipt that is void").isEqualTo(ItemResult.LEASE_LOST);
        }
    }

    private void givenBack(Command command, MessageFate message, LeaseRef lease, Moment moment) {
        if (command instanceof Command.Release) {
            if (!message.isNewest(lease) || message.free || !released.add(lease)) {
                throw new AssertionError(group.at(lease.offset()) + " is released by a lease that does not run");
            }
            if (message.handled) {
                throw new AssertionError(group.at(lease.offset()) + " is released, but a handler holds it");
            }
            if (message.repeated) {
                throw new AssertionError(group.at(lease.offset()) + " is released, but its receive was repeated");
            }
            message.deliveries--;
            message.free = true;
            message.givenBack();
            world.totals.releases++;
            losses.loseIfTrimmed(message, lease.offset());
            return;
        }
        boolean lenient = command instanceof Command.Extend extend && extend.lenient();
        if (!lenient && (!message.isNewest(lease) || released.contains(lease))) {
            throw new AssertionError(group.at(lease.offset()) + ": " + command + " by a lease that is not the newest");
        }

        long millis = command instanceof Command.Nack nack
                ? nack.delayMillis()
                : ((Command.Extend) command).visibilityMillis();
        boolean extended = command instanceof Command.Extend && millis > 0;
        world.totals.leasesExtended += extended ? 1 : 0;
        if (message.exhausted) {
            return;
        }
        message.exhausted = isLast(message, lease, moment) && !extended;
        message.free = millis == 0 || message.exhausted;
        message.leased = extended;
        message.exclusiveUntilNanos = moment.stampedNanos() + TimeUnit.MILLISECONDS.toNanos(millis);
        message.deadlineMillis = moment.clockMillis() + millis;
        if (!extended && lease.offset() < group.earliest()) {
            message.exhausted = false;
            losses.loseIfTrimmed(message, lease.offset());
        }
    }
}
