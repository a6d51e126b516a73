package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Granted;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.table.AttemptTable.OpenAttempt;
import dev.penstock.storage.table.UnsettledTable.Stored;
import java.util.Objects;
import java.util.stream.IntStream;

/** Grants and repeats receives with an attempt id. A repetition has those messages that the attempt still leases. */
final class AttemptHandler {

    private final MachineState state;
    private final UnsettledMessages messages;
    private final GrantHandler grants;
    private final OpenAttempts open;
    private final RecentAttempts recent;

    AttemptHandler(
            MachineState state,
            UnsettledMessages messages,
            GrantHandler grants,
            OpenAttempts open,
            RecentAttempts recent) {
        this.state = state;
        this.messages = messages;
        this.grants = grants;
        this.open = open;
        this.recent = recent;
    }

    Reply grant(ApplyContext entry, Command.GrantAttempt c) {
        Command.Grant grant = c.grant();
        OpenAttempt before = open.find(c.attempt());
        Group group = state.group(grant.groupId());
        if (before != null && group != null && isRepeatable(entry, before, group)) {
            // The leader has planned without the earlier grant, whose messages would wait for their leases to end.
            entry.refusedGrants.add(grant.groupId());
            return new Rejected(Rejection.NOT_AVAILABLE, "expected an attempt that has no messages yet");
        }
        Reply reply = grants.grant(entry, grant);
        if (reply instanceof Granted granted && granted.offsets().length > 0 && grant.visibilityMillis() > 0) {
            if (state.counters().supports(Feature.OPEN_ATTEMPTS)) {
                remember(entry, c.attempt(), grant.groupId(), grant.generation(), granted);
            } else {
                recent.remember(entry, c.attempt(), granted);
            }
            recent.forgetOld(entry);
        }
        return reply;
    }

    Reply repeat(ApplyContext entry, Command.RepeatAttempt c) {
        if (c.visibilityMillis() < 1 || c.visibilityMillis() > GrantHandler.MAX_DELAY_MILLIS) {
            return Refusal.malformed("expected a visibility timeout of 1 to " + GrantHandler.MAX_DELAY_MILLIS + " ms");
        }
        Group group = state.group(c.groupId());
        if (group == null) {
            return Refusal.unknownGroup(c.groupId());
        }
        if (group.generation != c.generation()) {
            return Refusal.staleGeneration(group, c.generation());
        }
        OpenAttempt attempt = open.find(c.attempt());
        if (attempt == null || !isRepeatable(entry, attempt, group)) {
            return recent.repeat(entry, group, c);
        }
        // Always later than before: the deadline tells a release of an earlier response from one of this response.
        long deadline = Math.max(entry.after(c.visibilityMillis()), attempt.deadlineMillis() + 1);
        Granted granted = renewLeases(entry, group, attempt, deadline);
        remember(entry, c.attempt(), group.id, group.generation, granted);
        return granted;
    }

    private static boolean isRepeatable(ApplyContext entry, OpenAttempt attempt, Group group) {
        return attempt.groupId() == group.id
                && attempt.generation() == group.generation
                && entry.clockMillis < Math.min(attempt.deadlineMillis(), attempt.untilMillis())
                && IntStream.range(0, attempt.offsets().length).anyMatch(i -> OpenAttempts.holds(entry, attempt, i));
    }

    private Granted renewLeases(ApplyContext entry, Group group, OpenAttempt attempt, long deadline) {
        long[] offsets = attempt.offsets();
        int[] deliveries = new int[offsets.length];
        long[] firstDelivered = new long[offsets.length];
        for (int i = 0; i < offsets.length; i++) {
            if (OpenAttempts.holds(entry, attempt, i)) {
                Stored row = Objects.requireNonNull(messages.findOrSplit(entry, group, offsets[i]));
                messages.replace(entry, group, row, UnsettledMessages.with(row.message(), State.LEASED, deadline));
                deliveries[i] = row.message().deliveries();
                firstDelivered[i] = UnsettledMessages.firstDeliveredWallMillis(row.message(), row.hasError());
            }
        }
        return new Granted(attempt.leaseIndex(), attempt.firstOrdinal(), deadline, offsets, deliveries, firstDelivered);
    }

    private void remember(ApplyContext entry, ReceiveAttempt id, int groupId, long generation, Granted granted) {
        open.put(
                entry,
                new OpenAttempt(
                        id,
                        groupId,
                        generation,
                        granted.leaseIndex(),
                        granted.firstOrdinal(),
                        granted.deadlineMillis(),
                        entry.after(QueueConfig.DEDUPLICATION_MILLIS),
                        granted.offsets().clone()));
    }
}
