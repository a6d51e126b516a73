package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.DeadLetterTable;
import dev.penstock.storage.table.UnsettledTable;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Moves exhausted messages to the dead letters, and redrives or drops dead letters. The state of each message decides,
 * so every command may be proposed again, also after a change of the leader. Touches at most twelve rows and the payload
 * per message, {@link #MAX_MESSAGES} of them.
 */
final class DeadLetterHandler {

    /** Limit of one command. */
    static final int MAX_MESSAGES = 10_000;

    private final MachineState state;
    private final UnsettledMessages messages;
    private final DeadLetters deadLetters;

    DeadLetterHandler(MachineState state, UnsettledMessages messages, DeadLetters deadLetters) {
        this.state = state;
        this.messages = messages;
        this.deadLetters = deadLetters;
    }

    /**
     * Settles and stores each message atomically: its key stays blocked until its event is kept, and no event is kept
     * twice.
     */
    Reply deadLetter(ApplyContext entry, DeadLetterCommand.DeadLetter c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        List<BatchHeader> headers = new ArrayList<>(c.messages().size());
        String fault = faultOf(group, c, headers);
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        int count = 0;
        for (int i = 0; i < headers.size(); i++) {
            DeadLetterCommand.Dead dead = c.messages().get(i);
            UnsettledTable.Stored row = dead.offset() < 0 ? null : messages.find(entry, group, dead.offset());
            if (row != null && row.message().state() == State.EXHAUSTED) {
                messages.moveToDeadLetters(entry, group, row, dead, headers.get(i));
                new GroupPasts(state).failed(entry, group, dead.offset());
                count++;
            }
        }
        return new Reply.DeadLettersChanged(count);
    }

    /** @param headers receives the headers of all valid batches */
    private @Nullable String faultOf(Group group, DeadLetterCommand.DeadLetter c, List<BatchHeader> headers) {
        if (c.messages().size() > MAX_MESSAGES) {
            return "expected at most " + MAX_MESSAGES + " dead messages, but got "
                    + c.messages().size();
        }
        StreamState stream = state.stream(group.streamId);
        for (DeadLetterCommand.Dead dead : c.messages()) {
            if (dead.reason().length() > DeadLetter.MAX_REASON_CHARACTERS) {
                return "expected a reason of at most " + DeadLetter.MAX_REASON_CHARACTERS + " characters";
            }
            try {
                BatchHeader header = BatchCodec.verify(dead.batch()).header();
                if (header.eventCount() != 1
                        || stream == null
                        || !header.source().equals(stream.name())) {
                    return "expected one event of the group's stream for offset " + dead.offset();
                }
                headers.add(header);
            } catch (StoredFormatException e) {
                return "expected the event at offset " + dead.offset() + " as a batch, but: " + e.getMessage();
            }
        }
        return null;
    }

    /**
     * Redrives kept dead letters, and unleased redriven messages from another group. Their deliveries count from 0
     * again.
     */
    Reply redrive(ApplyContext entry, DeadLetterCommand.Redrive c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (c.deadLetters().length > MAX_MESSAGES) {
            return tooMany(c.deadLetters());
        }
        int count = 0;
        for (long number : c.deadLetters()) {
            count += redriveOne(entry, group, c.destination(), number) ? 1 : 0;
        }
        return new Reply.DeadLettersChanged(count);
    }

    boolean redriveOne(ApplyContext entry, Group group, int destination, long number) {
        DeadLetterTable.Stored kept = deadLetters.kept(entry, group, number);
        DeadLetterTable.Stored stored = kept != null ? kept : deadLetters.among(entry, group, number);
        if (stored == null || (kept == null && stored.deadLetter().origin() == group.id)) {
            return false;
        }
        DeadLetter deadLetter = stored.deadLetter();
        Group to = state.group(destination == DeadLetterCommand.Redrive.TO_ORIGIN ? deadLetter.origin() : destination);
        if (to == null || !deadLetters.accepts(to, group)) {
            return false;
        }
        if (kept != null) {
            deadLetters.takeKept(entry, group, kept);
        } else {
            UnsettledTable.Stored row = messages.find(entry, group, RedrivenOffset.of(number));
            if (row == null || row.message().state() != State.READY || to == group) {
                return false;
            }
            messages.takeRedriven(entry, group, row);
        }
        deadLetters.passOn(entry, group, to, deadLetter);
        messages.redrive(entry, to, deadLetter.of(to.id));
        return true;
    }

    Reply drop(ApplyContext entry, DeadLetterCommand.DropDeadLetters c) {
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (c.deadLetters().length > MAX_MESSAGES) {
            return tooMany(c.deadLetters());
        }
        int count = 0;
        for (long number : c.deadLetters()) {
            DeadLetterTable.Stored kept = deadLetters.kept(entry, group, number);
            if (kept != null) {
                deadLetters.dropKept(entry, group, kept);
                count++;
            }
        }
        return new Reply.DeadLettersChanged(count);
    }

    static Rejected tooMany(long[] numbers) {
        return Refusal.malformed("expected at most " + MAX_MESSAGES + " dead letters, but got " + numbers.length);
    }
}
