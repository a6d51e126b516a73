package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Makes all decisions for one webhook: what to lease, what to send and when, and what becomes of each message. It does no IO
 * and reads no clock. Its runner tells it what has happened, and then calls {@link #step} to get the effects.
 */
final class Dispatcher {

    private static final long BACK_OFF_MILLIS = 500;

    /** While further messages are ready, acknowledgements wait this long for others, with which they share an entry of the log. */
    private static final long LINGER_MILLIS = 50;

    private record Retry(long delayMillis, String error) {}

    private final List<Effect> effects = new ArrayList<>();
    private final PushMemory.Account memory;
    private final ConnectionLimit connections;
    private final Intake intake;
    private final Health health;
    private final LastDeliveries lastDeliveries = new LastDeliveries();
    private final List<String> unacknowledged = new ArrayList<>();
    private final List<Leases> awaitingAcks = new ArrayList<>();
    private long ackDueMillis;
    private SinkSpec spec;
    private Pace pace = Pace.full(1);
    private BatchLimit limit = BatchLimit.full(1);
    private int inFlight;
    private long receiveAgainMillis = Long.MIN_VALUE;
    private boolean open;

    Dispatcher(SinkSpec spec, PushMemory.Account memory, ConnectionLimit connections, long disableAfterMillis) {
        this.spec = spec;
        this.memory = memory;
        this.connections = connections;
        this.intake = new Intake(memory, effects);
        this.health = new Health(disableAfterMillis, effects);
    }

    /** Begins, or goes on with changed settings. Any change but a record of its health may have repaired the sink. */
    void open(SinkSpec changed, Now now) {
        if (!open || !changed.onlyRecordsHealth(spec, pace.isPaused(now.millis()))) {
            health.reset(changed);
            setPace(Pace.full(changed.limits().concurrency()), now);
            limit = BatchLimit.full(changed.limits().bytes());
        }
        // The leases that wait were made for the timeout of the earlier settings.
        intake.release();
        spec = changed;
        open = true;
    }

    /** Sends nothing more. Batches in flight are still settled. */
    void close() {
        open = false;
        effects.add(new Effect.ShowPause(0));
        intake.release();
    }

    boolean isCurrent(SinkSpec other) {
        return open && spec.revision() == other.revision();
    }

    boolean isIdle() {
        return inFlight == 0;
    }

    void endPause(Now now) {
        setPace(pace.unpaused(), now);
    }

    void received(Effect.Receive receive, ReceiveResult result) {
        intake.received(receive, result, isCurrent(receive.spec()));
    }

    void receiveFailed(Effect.Receive receive, boolean cancelled, Now now) {
        if (!intake.failed(receive, cancelled) && !cancelled) {
            backOff(now);
        }
    }

    /** @param random a number from 0 to 1, for the jitter of retries */
    void sent(Leases batch, List<Outcome> outcomes, long sentMillis, Now now, double random) {
        inFlight--;
        connections.add(-1);
        boolean tooLargeAlone = batch.messages.size() == 1 && outcomes.get(0).fault() == Fault.BATCH_SIZE;
        List<Outcome> all =
                tooLargeAlone ? List.of(Outcome.invalid(outcomes.get(0).reason())) : outcomes;
        ackDueMillis = unacknowledged.isEmpty() ? now.millis() + LINGER_MILLIS : ackDueMillis;
        settle(batch, all, random);
        // An outcome for an earlier revision says nothing about the present destination.
        if (isCurrent(batch.spec)) {
            judge(batch, Collections.max(all, Comparator.comparing(Outcome::fault)), now.millis() - sentMillis, now);
        }
    }

    /** @param stored whether the messages before these are acknowledged for certain */
    void acknowledged(List<Leases> waiting, boolean stored) {
        for (Leases rest : waiting) {
            if (stored && isCurrent(rest.spec)) {
                intake.add(rest);
            } else {
                intake.release(rest);
            }
        }
    }

    private void settle(Leases batch, List<Outcome> outcomes, double random) {
        List<String> accepted = new ArrayList<>();
        List<DeliveredMessage> uncounted = new ArrayList<>();
        Map<Retry, List<String>> failed = new LinkedHashMap<>();
        Map<String, List<String>> invalid = new LinkedHashMap<>();
        boolean ordered = batch.spec.ordered();
        boolean current = isCurrent(batch.spec);
        boolean moved = !batch.spec.destination().equals(spec.destination());
        int deliveries = 0;
        int i = 0;
        for (DeliveredMessage message : batch.messages) {
            Outcome outcome = i < outcomes.size() ? outcomes.get(i) : Outcome.unavailable("");
            if (lastDeliveries.spares(message, outcome, batch.messages.size())) {
                uncounted.add(message);
            } else if (outcome.fault() == Fault.INVALID_EVENT && current) {
                // After a change of the settings it only counts as a delivery, because the change may have been the
                // repair.
                invalid.computeIfAbsent(outcome.reason(), reason -> new ArrayList<>())
                        .add(message.receipt());
            } else if (outcome.counts()) {
                // The failed messages of an ordered batch come again together, so the first one decides when.
                deliveries = ordered && deliveries > 0 ? deliveries : message.deliveryCount();
                long delay = moved ? 0 : Pace.retryDelayMillis(deliveries, outcome.retryAfterMillis(), random);
                failed.computeIfAbsent(new Retry(delay, outcome.reason()), retry -> new ArrayList<>())
                        .add(message.receipt());
            } else if (outcome.isAccepted() && (!ordered || accepted.size() == i)) {
                accepted.add(message.receipt());
            } else {
                // This includes accepted changes after a failed one, because its retry would undo them.
                uncounted.add(message);
            }
            i++;
        }
        unacknowledged.addAll(accepted);
        batch.rest.ifPresent(accepted.size() == batch.messages.size() ? awaitingAcks::add : intake::release);
        failed.forEach((retry, receipts) -> effects.add(new Effect.Nack(receipts, retry.delayMillis, retry.error)));
        invalid.forEach((reason, receipts) -> effects.add(new Effect.Reject(receipts, reason)));
        effects.add(new Effect.Release(batch.end(uncounted)));
    }

    private void judge(Leases batch, Outcome gravest, long tookMillis, Now now) {
        if (gravest.fault() == Fault.BATCH_SIZE) {
            limit = limit.refused(batch.batchBytes, now.millis());
        } else if (gravest.fault().compareTo(Fault.INVALID_EVENT) <= 0) {
            intake.batchTook(tookMillis);
            limit = limit.accepted(now.millis());
            setPace(pace.succeeded(spec.limits().concurrency()), now);
            health.works(spec);
        } else {
            setPace(pace.failed(gravest.fault() == Fault.DESTINATION, gravest.retryAfterMillis(), now.millis()), now);
            if (health.failed(spec, gravest, now.wallMillis())) {
                backOff(now);
                intake.release();
            }
        }
    }

    /**
     * Returns all that is to be done now. It must also be called every second, to release stale messages in time.
     *
     * @param lostLeasesCount whether the leases of a leader that fails count as deliveries, as they do during an upgrade
     */
    List<Effect> step(Now now, Optional<GroupState> group, boolean lostLeasesCount) {
        group.ifPresent(lastDeliveries::follow);
        if (open) {
            health.look(spec, now.wallMillis());
            if (pace.isPaused(now.millis())) {
                intake.release();
                effects.add(new Effect.StepAt(pace.pausedUntilMillis()));
            } else {
                intake.releaseStale(group, now.millis());
                boolean hasNoLimit = group.filter(found -> found.config().maxDeliveries() == 0)
                        .isPresent();
                sendAndReceive(now, pace.failures() == 0 && (hasNoLimit || !lostLeasesCount));
            }
        }
        if (!unacknowledged.isEmpty()) {
            acknowledgeIfDue(now);
        }
        List<Effect> due = List.copyOf(effects);
        effects.clear();
        return due;
    }

    private void acknowledgeIfDue(Now now) {
        if (intake.hasReady() && intake.isQuick() && awaitingAcks.isEmpty() && now.millis() < ackDueMillis) {
            effects.add(new Effect.StepAt(ackDueMillis));
            return;
        }
        effects.add(0, new Effect.Ack(List.copyOf(unacknowledged), List.copyOf(awaitingAcks)));
        unacknowledged.clear();
        awaitingAcks.clear();
    }

    private void sendAndReceive(Now now, boolean mayLeaseAhead) {
        int window = Math.min(pace.window(), inFlight + connections.free(inFlight));
        while (inFlight < window && intake.sendNext(limit.bytes(), lastDeliveries)) {
            inFlight++;
            connections.add(1);
        }
        if (now.millis() < receiveAgainMillis) {
            effects.add(new Effect.StepAt(receiveAgainMillis));
        } else {
            intake.receive(spec, window, inFlight, limit.bytes(), mayLeaseAhead);
        }
    }

    private void backOff(Now now) {
        receiveAgainMillis = now.millis() + BACK_OFF_MILLIS;
        memory.stopWaiting();
    }

    private void setPace(Pace changed, Now now) {
        if (changed.pausedUntilMillis() != pace.pausedUntilMillis()) {
            effects.add(new Effect.ShowPause(changed.pausedUntilWallMillis(now)));
        }
        pace = changed;
    }
}
