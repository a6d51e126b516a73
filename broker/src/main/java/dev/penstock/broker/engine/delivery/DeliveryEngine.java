package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.DeliveryEvent.Work;
import dev.penstock.broker.engine.delivery.RoundPlanner.Plan;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.GrantPlanner;
import dev.penstock.broker.engine.planning.GrantPlanner.Effort;
import dev.penstock.broker.engine.planning.OrderedGrantPlanner;
import dev.penstock.broker.engine.planning.QueueRetention;
import dev.penstock.broker.engine.planning.UnorderedGrantPlanner;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Decides what happens to receives: it keeps them while nothing is available, plans a {@link Round} when something is, and
 * responds when the round is applied. Receives that arrive meanwhile share the next round. {@link Phase} has the invariants.
 *
 * <p>One thread calls {@link #step}, which returns what is to be done. The engine reads the applied state and the leadership.
 * It reads no clock of its own, submits nothing and completes no future.
 */
final class DeliveryEngine {

    /** The log does not report when a group is below the limit of this node's configuration again, so the group polls. */
    private static final long LIMIT_POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    /** What a group that is {@link #inDoubt} proposes before its next grant. */
    private static final Plan FENCE = Plan.of(List.of(new Command.Mark()), Outlook.NOTHING);

    private final LeaderView leader;
    private final AppliedState state;
    private final BatchCache batches;
    private final int maxInFlight;
    private final int maxBlockedKeys;
    private final GroupsByPhase groups;
    private final AppendGrants appendGrants;
    private final ReturningGroups returning = new ReturningGroups();

    /** The groups that have lingered or followed a busy stream, and have been busy since. Their acknowledgements come here. */
    private final Set<String> gathering = new HashSet<>();

    /**
     * The ordered groups whose last round has failed, with the term. That round may yet be applied and change the blocked keys, which applying
     * cannot check. So these are read again only when a later entry is applied.
     */
    private final Map<String, Long> inDoubt = new HashMap<>();

    /** The effects of a step that throws are returned by the next one. */
    private final List<DeliveryEffect> effects = new ArrayList<>();

    DeliveryEngine(
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            int maxInFlight,
            int maxBlockedKeys,
            long nowNanos) {
        this.leader = leader;
        this.state = state;
        this.batches = batches;
        this.maxInFlight = maxInFlight;
        this.maxBlockedKeys = maxBlockedKeys;
        this.groups = new GroupsByPhase(batches, nowNanos);
        this.appendGrants = new AppendGrants(batches, maxInFlight);
    }

    List<DeliveryEffect> step(DeliveryEvent event, long nowNanos) {
        switch (event) {
            case Work work -> work(work, nowNanos);
            case DeliveryEvent.Requested requested -> requested(requested, nowNanos);
            case DeliveryEvent.RoundApplied applied -> roundApplied(applied.round(), applied.result(), nowNanos);
            case DeliveryEvent.RoundFailed failed -> roundFailed(failed.round(), failed.refused(), nowNanos);
            case DeliveryEvent.Applied applied -> groups.applied(applied.result());
            case DeliveryEvent.Appending append -> appending(append, nowNanos);
            case DeliveryEvent.AppendEnded ended -> appendGrants.end(ended);
            case DeliveryEvent.GroupDeleted deleted ->
                groups.named(deleted.group()).ifPresent(group -> {
                    groups.wake(group);
                    groups.use(group, null);
                });
            case DeliveryEvent.Aborted aborted -> groups.all().forEach(group -> refuse(group, aborted.refused()));
            case DeliveryEvent.LeadershipChanged _ ->
                groups.all().forEach(leader.leadership().leads() ? groups::wake : this::refuseAsFollower);
        }
        List<DeliveryEffect> due = List.copyOf(effects);
        effects.clear();
        return due;
    }

    /** Whether a step of this kind would plan a group. */
    boolean has(Work work) {
        return groups.next(work).isPresent();
    }

    /** Any thread may call this. */
    boolean expectsGroups(int streamId, long nowNanos) {
        return returning.areExpected(streamId, nowNanos);
    }

    /** Returns how long there is no work if no event comes. */
    long idleNanos(long nowNanos) {
        return groups.idleNanos(nowNanos);
    }

    private void work(Work work, long nowNanos) {
        switch (work) {
            case WAKE -> {
                groups.wakeDue(nowNanos);
                groups.readOn(state);
            }
            case PLAN, SEARCH, SAVE_POSITION -> groups.next(work).ifPresent(group -> plan(group, nowNanos));
            case SETTLE -> groups.settleEach(group -> settle(group, nowNanos));
        }
    }

    // ---- requests ----

    private void requested(DeliveryEvent.Requested request, long nowNanos) {
        WaitingGroup group = groups.open(request.group(), nowNanos);
        PendingReceive receive = request.receive();
        if (receive != null) {
            returning.requested(group.name, nowNanos);
        }
        group.add(receive, request.acks(), nowNanos);
        groups.wake(group);
        // The report that the leadership is lost may have overtaken this request.
        if (!leader.leadership().leads()) {
            refuseAsFollower(group);
        }
    }

    private void refuseAsFollower(WaitingGroup group) {
        refuse(group, Refused.notLeading());
        groups.replan(group);
    }

    /** At the in-flight limit some receives wait on, until a message is acknowledged or released, or expires. */
    private void refuse(WaitingGroup group, Refused refused) {
        submitAcks(group);
        boolean atLimit = refused.code() == ErrorCode.IN_FLIGHT_LIMIT;
        group.takeReceives(receive -> !atLimit || !receive.request().waitsAtLimit())
                .forEach(receive -> effects.add(new DeliveryEffect.Refuse(receive, refused)));
    }

    private void submitAcks(WaitingGroup group) {
        group.takeAcks().forEach(acks -> effects.add(new DeliveryEffect.Acknowledge(acks)));
    }

    private OptionalLong settle(WaitingGroup group, long nowNanos) {
        Phase phase = group.phase();
        boolean gathers = group.linger.isOn() || group.followsBusyStream(nowNanos);
        if (gathers ? gathering.add(group.name) : !phase.isInFlight() && gathering.remove(group.name)) {
            effects.add(new DeliveryEffect.Gather(group.name, gathers));
        }
        if (!phase.isInFlight() && group.hasDueAcks(nowNanos)) {
            submitAcks(group);
        }
        if (group.endsWaitWithoutPlan(nowNanos)) {
            try (MachineView view = state.openView()) {
                group.sawExhausted(
                        view.group(group.name).map(GroupState::exhausted).orElse(0L) > 0);
            } catch (Refused refused) {
                refuse(group, refused);
            }
        }
        group.takeReceives(receive -> receive.response().isDone() || group.isOver(receive, nowNanos))
                .forEach(receive -> effects.add(
                        group.awaitsDeadLetters(receive)
                                ? new DeliveryEffect.Refuse(receive, deadLettersLate(group))
                                : new DeliveryEffect.RespondEmpty(receive)));
        return group.nextTimer(nowNanos);
    }

    private static Refused deadLettersLate(WaitingGroup group) {
        return new Refused(
                ErrorCode.OVERLOADED,
                "failed messages of group '" + group.name + "' were not stored as dead letters within "
                        + PendingReceive.DEAD_LETTERS_MILLIS
                        + " ms, because the log is busy or a disk is full; repeat the receive");
    }

    // ---- plans ----

    private void plan(WaitingGroup group, long nowNanos) {
        groups.moveTo(group, Phase.IDLE);
        // The term is read before the view is opened, so that a plan on the view of an earlier leadership is refused.
        long term = leader.leadership().term();
        try (MachineView view = state.openView()) {
            if (!group.receives().isEmpty() || !group.acks().isEmpty()) {
                plan(group, view, term, nowNanos);
            }
        } catch (Refused refused) {
            boolean atLimit = refused.code() == ErrorCode.IN_FLIGHT_LIMIT;
            group.planned(
                    Outlook.NOTHING, atLimit ? OptionalLong.of(nowNanos + LIMIT_POLL_NANOS) : OptionalLong.empty());
            refuse(group, refused);
        } catch (RuntimeException | VirtualMachineError e) {
            Optional.ofNullable(group.cursor()).ifPresent(ReadCursor::dropBlocked);
            throw e;
        }
    }

    private void plan(WaitingGroup group, MachineView view, long term, long nowNanos) {
        GroupState of = view.group(group.name).orElse(null);
        if (of == null) {
            groups.use(group, null);
            throw GroupCommandExecutor.unknownGroup(view, group.name);
        }
        group.sawExhausted(of.exhausted() > 0);
        ReadCursor cursor = cursorFor(group, of);
        long logMillis = state.logTimeMillis();
        // Repetitions lease nothing new, so no obstacle holds them back.
        Plan plan = RoundPlanner.repetitions(view, of, group.takeUnchecked())
                .or(() -> inDoubt.getOrDefault(group.name, -1L) >= term
                        ? Optional.of(FENCE)
                        : obstacle(group, of, cursor, view, logMillis, nowNanos))
                .orElse(null);
        if (plan == null) {
            GrantPlanner grants = grantPlanner(group, of, cursor, view, term, logMillis);
            plan = new RoundPlanner(view, of, grants, logMillis, nowNanos)
                    .plan(group.receives(), group.outlook(), group.backOffUntilNanos());
            cursor.rate.granted(plan.messages(), logMillis);
        }
        plan.evaluatedTo().ifPresent(cursor::evaluatedTo);
        // The pace of a replay can allow more although nothing is applied.
        boolean polls = plan.wakeNanos().isEmpty() && cursor.ready.replay.hasMessages();
        group.planned(plan.outlook(), polls ? OptionalLong.of(nowNanos + LIMIT_POLL_NANOS) : plan.wakeNanos());
        group.sawAwaitedAcks(cursor.awaitsAcks(of));
        Round round =
                new Round(group, of, cursor.filter(), plan.served(), plan.commands(), group.acks(), false, nowNanos);
        follow(round, cursor, term);
    }

    private GrantPlanner grantPlanner(
            WaitingGroup group, GroupState of, ReadCursor cursor, MachineView view, long term, long logMillis) {
        Effort effort = group.outlook() == Outlook.UNREAD ? Effort.SEARCH : Effort.LOOK;
        int mayLease = cursor.mayLease(of, maxInFlight, logMillis);
        if (of.config().ordering() == GroupConfig.Ordering.NONE) {
            return new UnorderedGrantPlanner(
                    view,
                    of,
                    cursor.filter(),
                    batches,
                    cursor.ready,
                    cursor.evaluatedTo(),
                    mayLease,
                    logMillis,
                    effort,
                    null);
        }
        return new OrderedGrantPlanner(
                view,
                of,
                cursor.filter(),
                batches,
                cursor.ready,
                cursor.blocked(view, of, term, maxBlockedKeys),
                group.acknowledged(),
                mayLease,
                logMillis,
                effort,
                null);
    }

    private ReadCursor cursorFor(WaitingGroup group, GroupState of) {
        ReadCursor cursor = group.cursor();
        if (cursor == null || !cursor.isValidFor(of)) {
            cursor = new ReadCursor(of);
            groups.use(group, cursor);
        }
        return cursor;
    }

    /** Returns the plan of a group that cannot serve receives yet. What removes the obstacle also wakes the group. */
    private Optional<Plan> obstacle(
            WaitingGroup group, GroupState of, ReadCursor cursor, MachineView view, long logMillis, long nowNanos) {
        if (cursor.limits.maxInFlight() > 0 && of.leased() >= Math.min(maxInFlight, cursor.limits.maxInFlight())) {
            effects.add(new DeliveryEffect.Limited(group.name, GroupLimit.MAX_IN_FLIGHT));
            return Optional.of(Plan.of(List.of(), Outlook.NOTHING));
        }
        if (cursor.rate.room(logMillis) == 0) {
            effects.add(new DeliveryEffect.Limited(group.name, GroupLimit.MAX_RATE));
            return Optional.of(
                    Plan.until(nowNanos + TimeUnit.MILLISECONDS.toNanos(cursor.rate.opensMillis() - logMillis)));
        }
        boolean atLimit = of.leased() >= maxInFlight;
        if (atLimit && group.acks().isEmpty()) {
            throw new Refused(
                            ErrorCode.IN_FLIGHT_LIMIT,
                            "group '" + group.name + "' has " + of.leased()
                                    + " messages in flight, the limit: ack some, or let their leases end")
                    .withLogIndex(view.appliedIndex());
        }
        if (atLimit || of.paused()) {
            return Optional.of(Plan.of(List.of(), Outlook.NOTHING));
        }
        // In an ordered group, evaluated events may be blocked.
        long evaluatedTo = of.config().ordering() == GroupConfig.Ordering.NONE ? cursor.evaluatedTo() : 0;
        return QueueRetention.trim(view, of, cursor.filter(), batches, evaluatedTo, logMillis)
                .map(trim -> Plan.of(List.of(trim), Outlook.NOTHING));
    }

    /** Moves a group that was just planned to its next phase. */
    private void follow(Round round, ReadCursor cursor, long term) {
        WaitingGroup group = round.group();
        if (!round.commands().isEmpty() || group.hasDueAcks(round.plannedNanos())) {
            proposed(round);
            effects.add(new DeliveryEffect.Propose(round, term));
        } else if (group.outlook() == Outlook.END) {
            groups.catchUp(group, cursor);
            if (!appendGrants.isInFlight(cursor.streamId())) {
                returning.caughtUp(group.name, round.plannedNanos());
            }
        } else if (group.outlook() == Outlook.UNREAD) {
            groups.wake(group);
        }
    }

    private void proposed(Round round) {
        round.group().proposed(round.served());
        if (round.group().hasWorkLeft()) {
            returning.forget(round.group().name);
        } else if (!round.served().isEmpty()) {
            returning.proposed(round.group().name, round.state().streamId(), round.plannedNanos());
        }
        groups.moveTo(
                round.group(), round.served().isEmpty() && round.acks().isEmpty() ? Phase.ADVANCING : Phase.GRANTING);
    }

    private void appending(DeliveryEvent.Appending append, long nowNanos) {
        returning.forgetQuiet(nowNanos);
        List<Round> rounds = List.of();
        try {
            Optional<Command.Append> batch = appendGrants.begin(append);
            // A plan is valid only in the term of the append, and only if the view is of that term.
            LeaderView.Leadership leadership = leader.leadership();
            if (batch.isPresent()
                    && leadership.leads()
                    && leadership.term() == append.term()
                    && groups.caughtUp().isAwaited(append.streamId())) {
                groups.readOn(state);
                try (MachineView view = state.openView()) {
                    rounds = appendGrants.plan(
                            view, batch.get(), groups.caughtUp(), append.term(), state.logTimeMillis(), nowNanos);
                }
            }
        } catch (RuntimeException | VirtualMachineError e) {
            groups.all().forEach(groups::replan);
            throw e;
        } finally {
            rounds.forEach(round -> round.group().joinedAppend(nowNanos));
            rounds.forEach(this::proposed);
            effects.add(new DeliveryEffect.Append(append, rounds));
        }
    }

    // ---- outcomes ----

    private void roundApplied(Round round, SubmitResult result, long nowNanos) {
        WaitingGroup group = round.group();
        for (int i = round.served().size() - 1; i >= 0; i--) {
            if (round.findsNothingToRepeat(result, i)) {
                group.putBack(round.served().get(i));
            } else if (result.replies().get(i) instanceof Reply.Rejected rejected) {
                rejected(group, round.served().get(i), rejected, result.index());
            }
        }
        for (int i = 0; i < round.served().size(); i++) {
            PendingReceive receive = round.served().get(i);
            round.grant(result, i)
                    .ifPresent(grant -> effects.add(new DeliveryEffect.Respond(receive, grant, round.small())));
        }
        if (!round.served().isEmpty()) {
            returning.responded(group.name, nowNanos);
        }
        if (!round.commands().isEmpty()) {
            inDoubt.remove(group.name);
        }
        group.linger.begin(round.requests(), Round.messages(result), nowNanos - round.plannedNanos(), nowNanos);
        landed(group);
        if (!result.replies().stream().allMatch(Reply.Granted.class::isInstance)) {
            groups.replan(group);
        }
    }

    private void rejected(WaitingGroup group, PendingReceive receive, Reply.Rejected rejected, long index) {
        boolean isUnknown = rejected.reason() == Reply.Rejection.UNKNOWN_GROUP;
        boolean atLimit = rejected.reason() == Reply.Rejection.IN_FLIGHT_LIMIT;
        if (isUnknown || (atLimit && !receive.request().waitsAtLimit())) {
            ErrorCode code = isUnknown ? ErrorCode.UNKNOWN_GROUP : ErrorCode.IN_FLIGHT_LIMIT;
            effects.add(new DeliveryEffect.Refuse(receive, new Refused(code, rejected.detail()).withLogIndex(index)));
        } else {
            // A seek, a change of the group or a new term has made the plan stale, or the attempt has messages already.
            group.putBack(receive);
            group.checkAttemptOf(receive);
            Optional.ofNullable(group.cursor()).ifPresent(cursor -> cursor.evaluatedTo(0));
        }
    }

    private void roundFailed(Round round, @Nullable Refused refused, long nowNanos) {
        WaitingGroup group = round.group();
        if (round.served().isEmpty()) {
            // No receive has failed with the round, so the same round would be planned and refused again at once.
            group.backOff(nowNanos);
        }
        for (int i = round.served().size() - 1; i >= 0; i--) {
            if (refused == null) {
                group.putBack(round.served().get(i));
                group.checkAttemptOf(round.served().get(i));
            } else {
                effects.add(new DeliveryEffect.Refuse(round.served().get(i), refused));
            }
        }
        returning.forget(group.name);
        if (refused != null && round.state().config().ordering() != GroupConfig.Ordering.NONE) {
            inDoubt.put(group.name, leader.leadership().term());
            if (round.commands().equals(FENCE.commands())) {
                // The receives have waited for this entry, so they fail with it.
                refuse(group, refused);
            }
        }
        landed(group);
        groups.replan(group);
    }

    /** Ends a phase in which commands were in flight. The group is planned again if it has requests. */
    private void landed(WaitingGroup group) {
        groups.moveTo(group, group.awakePhase());
        if (!leader.leadership().leads()) {
            refuseAsFollower(group);
        }
    }
}
