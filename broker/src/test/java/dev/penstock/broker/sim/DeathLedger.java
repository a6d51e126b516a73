package dev.penstock.broker.sim;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.LeaseRef;
import java.util.List;

/** Whether the messages of one group become dead letters, and leave these again, when they should. */
final class DeathLedger {

    private final World world;
    private final StreamLedger stream;
    private final GroupLedger group;
    private final LetterLedger deadLetters;
    private boolean hasRejected;

    DeathLedger(World world, StreamLedger stream, GroupLedger group, LetterLedger deadLetters) {
        this.world = world;
        this.stream = stream;
        this.group = group;
        this.deadLetters = deadLetters;
    }

    /** What died since the entry before: no more than once, after its last delivery failed, and with its own event. */
    void buried(MachineView view, Moment moment) {
        if (group.config().maxDeliveries() == 0 && group.config().queue().isEmpty() && !hasRejected) {
            return;
        }
        deadLetters.newlyKept(view, group.id, moment.index()).forEach((offset, deadLetter) -> {
            MessageFate message = group.messages().get(offset);
            if (message == null || message.isGone()) {
                throw new AssertionError(group.at(offset) + " is a dead letter, but it was "
                        + (message == null ? "never granted" : message.settled ? "settled" : "lost"));
            }
            if (!message.free && !message.exhausted) {
                group.requireEnded(message, offset, "is dead", moment.stampedNanos());
            }
            if (!group.filter().fails(message.event) && (!group.isTooOld(offset, moment) || message.deliveries == 0)) {
                assertThat(message.deliveries)
                        .as("deliveries of the dead %s", group.at(offset))
                        .isPositive()
                        .isEqualTo(group.config().maxDeliveries());
            }
            String line = LetterLedger.line(view, deadLetter);
            if (!line.equals(stream.line(deadLetter.offset()))) {
                throw new AssertionError("the dead letter of " + group.at(offset) + " has the event " + line);
            }
            message.settled = true;
            world.totals.deaths++;
        });
    }

    /** Only a message on which the filter fails dies before its last delivery. */
    void rejected(DeadLetterCommand.Reject reject, Reply.LeasesChanged reply) {
        for (int i = 0; i < reject.leases().size(); i++) {
            long offset = reject.leases().get(i).offset();
            MessageFate message = group.messages().get(offset);
            if (message == null || !group.filter().fails(message.event)) {
                throw new AssertionError(group.at(offset) + " is rejected, but the filter does not fail on it");
            }
            if (reply.results()[i] == Reply.ItemResult.OK) {
                message.exhausted = true;
                message.givenBack();
                hasRejected = true;
                world.totals.rejected++;
            }
        }
    }

    void putBack(DeadLetterCommand.Redrive redrive, Reply.DeadLettersChanged reply, long index) {
        List<Long> offsets = deadLetters.putBack(redrive.deadLetters(), index);
        assertThat(reply.count()).as("dead letters put back").isEqualTo(offsets.size());
        for (long offset : offsets) {
            group.messages().put(offset, MessageFate.putBack(group.eventAt(offset)));
        }
        world.totals.putBack += offsets.size();
    }

    /** It is settled, perhaps by its death. */
    void doneLate(LeaseRef lease) {
        deadLetters.doneLate(lease);
    }

    /** By late acks alone. */
    void dropped(DeadLetterCommand.DropDeadLetters drop) {
        for (long deadLetter : drop.deadLetters()) {
            if (!deadLetters.isDoneLate(deadLetter)) {
                throw new AssertionError(
                        "dead letter " + deadLetter + " of group " + group.name + " is dropped, but nobody did it");
            }
            deadLetters.dropped(deadLetter);
            world.totals.doneLate++;
        }
    }

    /** A client was told that it is done: nobody is to do it once more. */
    void checkDone(LeaseRef lease) {
        List<Long> kept = deadLetters.keptOf(lease);
        if (!kept.isEmpty()) {
            throw new AssertionError(group.at(lease.offset()) + " was acked OK, but is still a dead letter: " + kept);
        }
    }

    /** Index of the entry by which the message was put back last, or -1. */
    long putBackAt(long offset) {
        return deadLetters.putBackAt(offset);
    }
}
