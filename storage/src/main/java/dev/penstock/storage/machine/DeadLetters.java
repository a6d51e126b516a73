package dev.penstock.storage.machine;

import dev.penstock.storage.kv.BrokenStateException;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.DeadLetter.Place;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.ReplayedOffset;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.UnsettledMessage;
import dev.penstock.storage.table.BatchMetadata;
import dev.penstock.storage.table.DeadLetterTable;
import dev.penstock.storage.table.DeadLetterTable.Stored;
import dev.penstock.storage.table.ErrorTable;
import dev.penstock.storage.table.LogTable;
import dev.penstock.storage.table.MetaTable;
import dev.penstock.storage.table.PassedGroupsTable;
import dev.penstock.storage.table.StreamChain;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Dead letters with their rows, their payloads in the internal stream, and the counter of their group. The only class
 * that changes any of these. Each dead letter is a batch of its own, so that its payload can be deleted with it: the
 * internal stream has holes.
 */
final class DeadLetters {

    private final MachineState state;
    private final PassedGroups passed;

    DeadLetters(MachineState state) {
        this.state = state;
        this.passed = new PassedGroups(state);
    }

    /** Stores the payload of an exhausted message; the caller decides where the dead letter goes. */
    DeadLetter store(
            ApplyContext entry,
            Group group,
            UnsettledMessage message,
            byte[] batch,
            BatchHeader header,
            String reason) {
        StreamState stream = streamFor(group);
        state.put(AppendHandler.storeAtEnd(entry, stream, header, batch, List.of(), List.of()));
        return new DeadLetter(
                stream.end(),
                stream.id(),
                group.id,
                ReplayedOffset.event(message.offset()),
                message.deliveries(),
                message.firstDeliveredWallMillis(),
                message.lastDeliveredWallMillis(),
                entry.wallMillis,
                reason,
                message.order(),
                ReplayedOffset.isReplayed(message.offset()));
    }

    /**
     * Takes a redriven message that is exhausted again: its payload stays in place, and the caller decides where the
     * dead letter goes.
     */
    DeadLetter takeExhausted(ApplyContext entry, Group group, UnsettledMessage redriven, String reason) {
        DeadLetter before = takeRedriven(entry, group, redriven.offset());
        passed.keepOrigin(entry, group, before);
        long deliveries = (long) before.deliveries() + redriven.deliveries();
        return new DeadLetter(
                before.number(),
                before.streamId(),
                group.id,
                before.offset(),
                (int) Math.min(Integer.MAX_VALUE, deliveries),
                before.firstDeliveredWallMillis(),
                redriven.lastDeliveredWallMillis(),
                entry.wallMillis,
                reason,
                before.order(),
                before.replayed());
    }

    void passOn(ApplyContext entry, Group from, Group to, DeadLetter deadLetter) {
        passed.passOn(entry, from, to, deadLetter);
    }

    void keep(ApplyContext entry, Group group, DeadLetter deadLetter) {
        DeadLetterTable.insert(entry.tx, group.id, Place.KEPT, deadLetter);
        group.deadLetters++;
        group.touch();
    }

    /** Inserts the dead letter of a redriven message of the group. */
    void insertRedriven(ApplyContext entry, Group group, DeadLetter deadLetter) {
        DeadLetterTable.insert(entry.tx, group.id, Place.REDRIVEN, deadLetter);
    }

    @Nullable
    Stored kept(ApplyContext entry, Group group, long deadLetter) {
        return DeadLetterTable.get(entry.tx, group.id, Place.KEPT, deadLetter);
    }

    @Nullable
    Stored among(ApplyContext entry, Group group, long deadLetter) {
        return DeadLetterTable.get(entry.tx, group.id, Place.REDRIVEN, deadLetter);
    }

    /** Removes a dead letter from the kept ones; its payload stays. */
    void takeKept(ApplyContext entry, Group group, Stored kept) {
        DeadLetterTable.delete(entry.tx, group.id, Place.KEPT, kept);
        group.deadLetters--;
        group.touch();
    }

    /** Removes the dead letter of a redriven message that leaves the group; its payload stays. */
    DeadLetter takeRedriven(ApplyContext entry, Group group, long redrivenOffset) {
        Stored stored = expect(entry, group.id, RedrivenOffset.deadLetter(redrivenOffset));
        DeadLetterTable.delete(entry.tx, group.id, Place.REDRIVEN, stored);
        return stored.deadLetter();
    }

    /** Stores the last error of a redriven message. */
    void putError(ApplyContext entry, Group group, long redrivenOffset, String error) {
        Stored stored = expect(entry, group.id, RedrivenOffset.deadLetter(redrivenOffset));
        ErrorTable.put(entry.tx, ErrorTable.key(stored.deadLetter()), error);
    }

    void dropKept(ApplyContext entry, Group group, Stored kept) {
        drop(entry, group.id, Place.KEPT, kept);
        group.deadLetters--;
        group.touch();
    }

    /** Drops the dead letter and payload of a redriven message that was settled. */
    void dropRedriven(ApplyContext entry, int groupId, long redrivenOffset) {
        drop(entry, groupId, Place.REDRIVEN, expect(entry, groupId, RedrivenOffset.deadLetter(redrivenOffset)));
    }

    /** Group that receives this dead letter; null if it is kept. */
    @Nullable
    Group deadLetterTargetOf(Group group, DeadLetter deadLetter) {
        if (deadLetter.reason().equals(DeadLetter.FILTER_FAILED)
                && state.counters().supports(Feature.FILTER_FAILURES)) {
            return null;
        }
        String name = group.config.deadLetterGroup();
        Group deadLetterTarget = name.isEmpty() ? null : state.group(name);
        return deadLetterTarget != null && deadLetterTarget != group && accepts(deadLetterTarget, group)
                ? deadLetterTarget
                : null;
    }

    /** True if messages can move between the groups. Earlier levels also need the same ordering. */
    boolean accepts(Group to, Group from) {
        return to.streamId == from.streamId
                && (to.ordered() == from.ordered()
                        || Feature.MIXED_DEAD_LETTERS.isIn(state.counters().featureLevel()));
    }

    /** Drops a dead letter with its payload, also of a deleted group. */
    void drop(ApplyContext entry, int groupId, Place place, Stored stored) {
        DeadLetter deadLetter = stored.deadLetter();
        DeadLetterTable.delete(entry.tx, groupId, place, stored);
        ErrorTable.delete(entry.tx, ErrorTable.key(deadLetter));
        PassedGroupsTable.put(entry.tx, deadLetter, List.of());
        StreamState stream = state.stream(deadLetter.streamId());
        BatchMetadata metadata = BatchMetadata.get(entry.tx, deadLetter.streamId(), deadLetter.number())
                .orElseThrow(() -> new BrokenStateException(
                        "expected the payload of dead letter " + deadLetter.number() + " of group " + groupId));
        if (stream == null) {
            throw new BrokenStateException("expected stream " + deadLetter.streamId() + " of dead letters");
        }
        LogTable.delete(entry.tx, deadLetter.streamId(), deadLetter.number());
        BatchMetadata.delete(entry.tx, deadLetter.streamId(), metadata.baseOffset());
        state.put(stream.trimmed(stream.earliest(), metadata.batchBytes()));
    }

    private static Stored expect(ApplyContext entry, int groupId, long deadLetter) {
        Stored stored = DeadLetterTable.get(entry.tx, groupId, Place.REDRIVEN, deadLetter);
        if (stored == null) {
            throw new BrokenStateException(
                    "expected dead letter " + deadLetter + " of group " + groupId + ", which was redriven");
        }
        return stored;
    }

    /** Internal stream for dead letters, created with the first one. */
    private StreamState streamFor(Group group) {
        StreamState of = state.stream(group.streamId);
        if (of == null) {
            throw new BrokenStateException("expected stream " + group.streamId + " of group " + group.id);
        }
        String name = StreamState.deadLetterName(of.name());
        StreamState known = state.stream(name).orElse(null);
        if (known != null) {
            return known;
        }
        MetaTable.Counters counters = state.counters();
        int id = counters.nextStreamId();
        state.counters(new MetaTable.Counters(
                counters.clockMillis(), counters.featureLevel(), id + 1, counters.nextGroupId()));
        return new StreamState(id, name, 0, 0, 0, StreamChain.EMPTY, Retention.UNLIMITED);
    }
}
