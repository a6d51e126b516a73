package dev.penstock.broker.engine.delivery;

import dev.penstock.broker.engine.planning.GrantPlan;
import dev.penstock.broker.engine.planning.GrantPlanner;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StreamState;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Decides which receive gets which messages in one round. It reads the applied state, reads no clock, and returns what it
 * has found. It changes nothing but the blocked events that its {@link GrantPlanner} takes from the group's cursor.
 */
final class RoundPlanner {

    /** At about 20 bytes each, this many messages stay below the 512 KiB of an entry of leases. */
    static final int MAX_MESSAGES_PER_ENTRY = 20_000;

    /**
     * @param served the receives that get messages, by the first commands
     * @param evaluatedTo no event from the read position up to this offset is available
     * @param wakeNanos when more may be available although nothing is applied
     */
    record Plan(
            List<PendingReceive> served,
            List<Command> commands,
            int messages,
            Outlook outlook,
            OptionalLong evaluatedTo,
            OptionalLong wakeNanos) {

        static Plan until(long wakeNanos) {
            return new Plan(List.of(), List.of(), 0, Outlook.NOTHING, OptionalLong.empty(), OptionalLong.of(wakeNanos));
        }

        /** Returns a plan that serves no receive. */
        static Plan of(List<Command> commands, Outlook outlook) {
            return new Plan(List.of(), commands, 0, outlook, OptionalLong.empty(), OptionalLong.empty());
        }
    }

    private final MachineView view;
    private final GroupState group;
    private final GrantPlanner grants;
    private final long logMillis;
    private final long nowNanos;

    RoundPlanner(MachineView view, GroupState group, GrantPlanner grants, long logMillis, long nowNanos) {
        this.view = view;
        this.group = group;
        this.grants = grants;
        this.logMillis = logMillis;
        this.nowNanos = nowNanos;
    }

    /**
     * Returns a plan that gives repeated receives the messages of their earlier tries; empty if none of them may have any. A try that is
     * known to be a repetition always asks the log, because a deposed leader or an entry in doubt may hide its grant.
     */
    static Optional<Plan> repetitions(MachineView view, GroupState group, List<PendingReceive> receives) {
        List<PendingReceive> repeated = new ArrayList<>();
        List<Command> commands = new ArrayList<>();
        for (PendingReceive receive : receives) {
            ReceiveRequest request = receive.request();
            request.attemptIn(group)
                    .filter(attempt -> request.attempt().orElseThrow().number() > 1 || view.isRemembered(attempt))
                    .ifPresent(attempt -> {
                        repeated.add(receive);
                        commands.add(new Command.RepeatAttempt(
                                group.id(), group.generation(), attempt, request.visibilityMillis(group)));
                    });
        }
        return repeated.isEmpty()
                ? Optional.empty()
                : Optional.of(
                        new Plan(repeated, commands, 0, Outlook.NOTHING, OptionalLong.empty(), OptionalLong.empty()));
    }

    /**
     * Serves the receives in their order, as far as the messages reach, and stores the read position if none is left.
     *
     * @param before the outlook of the previous plan
     * @param backOffUntilNanos no grant without messages is made before this time
     */
    Plan plan(List<PendingReceive> receives, Outlook before, long backOffUntilNanos) {
        List<Command> commands = new ArrayList<>();
        int messages = 0;
        Outlook outlook = before == Outlook.BACKLOG ? before : Outlook.NOTHING;
        for (PendingReceive receive : receives) {
            if (messages >= MAX_MESSAGES_PER_ENTRY) {
                break;
            }
            GrantPlan plan = receive.request().planWith(grants, group);
            if (plan.messages() == 0) {
                return advance(receives, commands, messages, plan, backOffUntilNanos);
            }
            outlook = plan.more() ? Outlook.BACKLOG : Outlook.NOTHING;
            grants.accept(plan);
            commands.add(grant(receive.request(), plan));
            messages += plan.messages();
        }
        List<PendingReceive> served = receives.subList(0, commands.size());
        return new Plan(served, commands, messages, outlook, OptionalLong.empty(), OptionalLong.empty());
    }

    /** Ends a round in which the next receive has found no messages. */
    private Plan advance(
            List<PendingReceive> receives,
            List<Command> commands,
            int messages,
            GrantPlan last,
            long backOffUntilNanos) {
        List<PendingReceive> served = receives.subList(0, commands.size());
        OptionalLong wakeNanos = last.notBeforeMillis() == GrantPlan.NOW
                ? OptionalLong.empty()
                : OptionalLong.of(nowNanos + TimeUnit.MILLISECONDS.toNanos(last.notBeforeMillis() - logMillis));
        // A grant can be rejected, so only a plan that grants and delays nothing has evaluated its events for good.
        boolean isFinal = served.isEmpty() && last.delays().count() == 0;
        Outlook outlook = Outlook.NOTHING;
        if (last.more()) {
            outlook = served.isEmpty() ? Outlook.UNREAD : Outlook.BACKLOG;
        } else if (isFinal && wakeNanos.isEmpty() && last.newReadPosition() >= streamEnd()) {
            outlook = Outlook.END;
        }
        // The position is also stored when a receive gives up, so that the next one does not evaluate the same events.
        boolean givesUp = receives.get(served.size()).isOver(nowNanos, false);
        if (last.isWorthAnEntry() || (givesUp && last.newReadPosition() > last.previousReadPosition())) {
            if (backOffUntilNanos - nowNanos <= 0) {
                grants.accept(last);
                commands.add(last.grant(group, 0));
            } else {
                outlook = outlook == Outlook.UNREAD ? Outlook.NOTHING : outlook;
                wakeNanos = OptionalLong.of(backOffUntilNanos);
            }
        }
        OptionalLong evaluatedTo = isFinal ? OptionalLong.of(last.newReadPosition()) : OptionalLong.empty();
        return new Plan(served, commands, messages, outlook, evaluatedTo, wakeNanos);
    }

    private long streamEnd() {
        return view.stream(group.streamId()).map(StreamState::end).orElse(0L);
    }

    private Command grant(ReceiveRequest request, GrantPlan plan) {
        long visibilityMillis = request.visibilityMillis(group);
        boolean movesOnAtOnce =
                visibilityMillis == 0 && Arrays.stream(plan.retries()).anyMatch(this::isLastOfDeadLetter);
        Command.Grant grant = plan.grant(group, movesOnAtOnce ? ShortLeases.MILLIS : visibilityMillis);
        Optional<ReceiveAttempt> attempt = request.attemptIn(group);
        return attempt.isPresent() ? new Command.GrantAttempt(attempt.get(), grant) : grant;
    }

    /** Whether the message becomes a dead letter, and its payload moves, when the lease ends. */
    private boolean isLastOfDeadLetter(long offset) {
        int maxDeliveries = group.config().maxDeliveries();
        return maxDeliveries > 0
                && RedrivenOffset.isRedriven(offset)
                && view.unsettled(group, offset)
                        .filter(message -> message.deliveries() + 1 >= maxDeliveries)
                        .isPresent();
    }
}
