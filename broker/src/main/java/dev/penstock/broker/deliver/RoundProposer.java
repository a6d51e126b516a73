package dev.penstock.broker.deliver;

import dev.penstock.broker.deliver.PrefetchedGrants.Expected;
import dev.penstock.broker.deliver.PrefetchedGrants.Prefetched;
import dev.penstock.broker.deliver.RoundPlanner.GrantRound;
import dev.penstock.broker.deliver.WaitingGroup.PendingReceive;
import dev.penstock.broker.ports.CommandExecutor;
import dev.penstock.broker.ports.CommandSubmitter;
import dev.penstock.broker.ports.CommandSubmitter.SubmitResult;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Proposes a group's round of grants, and passes the outcome on to its receives. Releases what was prefetched in vain. Guarded by
 * the lock of {@link ReceiveService}; outcomes come through its inbox.
 */
final class RoundProposer {
    private static final Logger LOG = LoggerFactory.getLogger(RoundProposer.class);

    /** An empty grant that the log refused is not offered again before. */
    private static final long RETRY_NANOS = TimeUnit.MILLISECONDS.toNanos(500);

    /** A group whose consumers did not come for its prefetched messages prefetches none for so long. */
    private static final long MISSED_NANOS = TimeUnit.SECONDS.toNanos(1);

    private final CommandSubmitter submitter;
    private final GrantResponder responder;
    private final PrefetchedGrants prefetched;
    private final WaitingGroups groups;
    private final Inbox inbox;
    private final LongSupplier nanoTime;

    RoundProposer(
            CommandSubmitter submitter,
            GrantResponder responder,
            PrefetchedGrants prefetched,
            WaitingGroups groups,
            Inbox inbox,
            LongSupplier nanoTime) {
        this.submitter = submitter;
        this.responder = responder;
        this.prefetched = prefetched;
        this.groups = groups;
        this.inbox = inbox;
        this.nanoTime = nanoTime;
    }

    void propose(WaitingGroup waitingGroup, GrantRound round, long term) {
        long plannedNanos = nanoTime.getAsLong();
        List<PendingReceive> served = round.served();
        waitingGroup.receives.removeAll(served);
        waitingGroup.granting = true;
        waitingGroup.onlyMovesPosition = served.isEmpty() && waitingGroup.acks.isEmpty();
        List<HeldAcknowledgements> acks = List.copyOf(waitingGroup.acks);
        waitingGroup.acks.clear();
        // A request that has both counts once.
        int requests = served.size()
                + (int) acks.stream()
                        .filter(HeldAcknowledgements::isWithoutReceive)
                        .count();
        CompletableFuture<SubmitResult> entry = HeldAcknowledgements.submitWith(acks, round.grants(), submitter, term);
        int place = served.size();
        for (Expected expected : round.expected()) {
            GroupState group = round.group();
            prefetched.add(
                    new Prefetched(expected, group, waitingGroup.filterFor(group), plannedNanos, entry, place++));
        }
        CompletableFuture<?> unused = entry.whenComplete((result, failure) -> {
            long endedNanos = nanoTime.getAsLong();
            inbox.add(() -> {
                waitingGroup.granting = false;
                if (failure != null) {
                    refuseGrants(waitingGroup, served, CommandExecutor.refusalOf(failure));
                    return;
                }
                waitingGroup.linger.begin(requests, messagesOf(result), endedNanos - plannedNanos, endedNanos);
                endRound(waitingGroup, round, result, plannedNanos);
            });
        });
    }

    private static int messagesOf(SubmitResult result) {
        return result.replies().stream()
                .mapToInt(reply -> reply instanceof Reply.Granted granted ? granted.offsets().length : 0)
                .sum();
    }

    private void endRound(WaitingGroup waitingGroup, GrantRound round, SubmitResult result, long plannedNanos) {
        if (result.replies().stream().anyMatch(reply -> !(reply instanceof Reply.Granted))) {
            groups.planFromState(waitingGroup);
        }
        for (int i = 0; i < round.served().size(); i++) {
            Reply reply = result.replies().get(i);
            endGrant(waitingGroup, round.group(), round.served().get(i), result.index(), reply, plannedNanos);
        }
        if (waitingGroup.needsPlan || !groups.isAtEnd(waitingGroup)) {
            groups.wake(waitingGroup);
        }
        groups.touch(waitingGroup);
    }

    private void refuseGrants(WaitingGroup waitingGroup, List<PendingReceive> served, Refused refused) {
        if (served.isEmpty()) {
            // The grant only moved the read position, and no receive failed with it: planned again at once it would be
            // refused at once.
            waitingGroup.backsOff = true;
            waitingGroup.retryNanos = nanoTime.getAsLong() + RETRY_NANOS;
        }
        served.forEach(waiting -> waiting.response.completeExceptionally(refused));
        groups.planFromState(waitingGroup);
    }

    private void endGrant(
            WaitingGroup waitingGroup,
            GroupState group,
            PendingReceive waiting,
            long index,
            Reply reply,
            long plannedNanos) {
        if (reply instanceof Reply.Granted granted) {
            responder.read(
                    new GrantResponder.Grant(group, waitingGroup.filterFor(group), index, granted, plannedNanos),
                    waiting.request,
                    waiting.response);
        } else if (reply instanceof Reply.Rejected rejected && rejected.reason() == Reply.Rejection.UNKNOWN_GROUP) {
            waiting.response.completeExceptionally(
                    new Refused(ErrorCode.UNKNOWN_GROUP, rejected.detail()).withLogIndex(index));
        } else if (reply instanceof Reply.Rejected rejected
                && rejected.reason() == Reply.Rejection.IN_FLIGHT_LIMIT
                && !waiting.request.waitsAtLimit()) {
            waiting.response.completeExceptionally(
                    new Refused(ErrorCode.IN_FLIGHT_LIMIT, rejected.detail()).withLogIndex(index));
        } else {
            // The plan is out of date (a seek, a new plan version, a new term): the receive is planned again.
            LOG.debug("Grant for group {} refused: {}", group.name(), reply);
            waitingGroup.receives.add(0, waiting);
            waitingGroup.evaluatedTo = 0;
            waitingGroup.needsPlan = true;
        }
    }

    /** Releases prefetched messages that no receive came for. */
    void releaseUnused(long nowNanos) {
        prefetched.groups().forEach(name -> releaseUnused(name, nowNanos));
    }

    /** Also if a receive has found no messages: it waits for those that were prefetched for others. */
    private void releaseUnused(String name, long nowNanos) {
        WaitingGroup waitingGroup = groups.named(name);
        boolean missed = prefetched.releaseOverdue(name, nowNanos);
        if (waitingGroup == null) {
            return;
        }
        boolean wanted = !waitingGroup.receives.isEmpty() && !waitingGroup.granting && !waitingGroup.needsPlan;
        if (wanted && (prefetched.releaseAll(name) || missed)) {
            missed = true;
            waitingGroup.granting = true;
            waitingGroup.onlyMovesPosition = false;
            groups.touch(waitingGroup);
            CompletableFuture<?> unused = prefetched
                    .released()
                    .thenRunAsync(
                            () -> {
                                waitingGroup.granting = false;
                                groups.wake(waitingGroup);
                            },
                            inbox::add);
        }
        if (missed) {
            waitingGroup.demand.pauseUntil(nowNanos + MISSED_NANOS);
        }
    }
}
