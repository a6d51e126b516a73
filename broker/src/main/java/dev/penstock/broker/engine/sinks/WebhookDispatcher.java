package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.expressions.settings.DeliveryLimits;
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
import java.util.function.DoubleSupplier;

/**
 * Makes all decisions for one webhook: what to lease, what to send and when, and what becomes of each message. It does no IO
 * and reads no clock. Its runner tells it what has happened, and then calls {@link #step} to get the effects.
 */
final class WebhookDispatcher {

    private static final long BACK_OFF_MILLIS = 500;

    /** While further messages are ready, acknowledgements wait this long for others, with which they share an entry of the log. */
    private static final long LINGER_MILLIS = 50;

    private record Retry(long delayMillis, String error) {}

    private final List<Effect> effects = new ArrayList<>();
    private final PushMemory.Account memory;
    private final ConnectionLimit connections;
    private final Intake intake;
    private final Health health;
    private final Suspects suspects = new Suspects();
    private final List<String> unacknowledged = new ArrayList<>();
    private final List<Leases> awaitingAcks = new ArrayList<>();
    private long ackDueMillis;
    private SinkSpec spec;
    private Diagnosis diagnosis = new Diagnosis(1);
    private long shownPauseMillis = Long.MIN_VALUE;
    private BatchLimit limit = BatchLimit.full(1);
    private DeliveryLimits limits = new DeliveryLimits(false, 0, 0);
    private int inFlight;
    private int retriesInFlight;
    private int probesInFlight;
    private long receiveAgainMillis = Long.MIN_VALUE;
    private boolean open;

    WebhookDispatcher(SinkSpec spec, PushMemory.Account memory, ConnectionLimit connections, long disableAfterMillis) {
        this.spec = spec;
        this.memory = memory;
        this.connections = connections;
        this.intake = new Intake(memory, suspects, effects);
        this.health = new Health(disableAfterMillis, effects);
    }

    /** Begins, or goes on with changed settings. Any change but a record of its health may have repaired the sink. */
    void open(SinkSpec changed, Now now) {
        if (!open || !changed.onlyRecordsHealth(spec, diagnosis.pause().isPaused(now.millis()))) {
            health.reset(changed);
            diagnosis = new Diagnosis(changed.limits().concurrency());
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

    void endPause() {
        diagnosis.endPause();
    }

    void received(Effect.Receive receive, ReceiveResult result, DoubleSupplier random) {
        boolean wanted = isCurrent(receive.spec()) && receive.forProbe() == diagnosis.isInDoubt();
        intake.received(receive, result, wanted, candidates -> diagnosis.chooseProbe(candidates, random.getAsDouble()));
    }

    void receiveFailed(Effect.Receive receive, boolean cancelled, Now now) {
        if (!intake.failed(receive, cancelled) && !cancelled) {
            backOff(now);
        }
    }

    /** @param random a number from 0 to 1, for the jitter of retries */
    void sent(Leases batch, List<Outcome> outcomes, long sentMillis, Now now, double random) {
        count(batch, -1);
        boolean tooLargeAlone = batch.messages.size() == 1 && outcomes.get(0).fault() == Fault.BATCH_SIZE;
        List<Outcome> all =
                tooLargeAlone ? List.of(Outcome.invalid(outcomes.get(0).failure())) : outcomes;
        ackDueMillis = unacknowledged.isEmpty() ? now.millis() + LINGER_MILLIS : ackDueMillis;
        settle(batch, all, random);
        // An outcome for an earlier revision says nothing about the present destination.
        if (isCurrent(batch.spec)) {
            applyOutcome(batch, Collections.max(all, Comparator.comparing(Outcome::fault)), sentMillis, now);
        }
    }

    /** Releases the messages of a request that has failed through no fault of the endpoint. */
    void aborted(Leases batch) {
        count(batch, -1);
        intake.release(batch);
        batch.rest.ifPresent(intake::release);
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
            if (suspects.spares(message, outcome, batch.messages.size())) {
                uncounted.add(message);
            } else if (current && outcome.fault() == Fault.INVALID_EVENT) {
                // After a change of the settings it only counts as a delivery, because the change may have been the
                // repair.
                invalid.computeIfAbsent(outcome.reason(), reason -> new ArrayList<>())
                        .add(message.receipt());
            } else if (outcome.counts()) {
                // The failed messages of an ordered batch come again together, so the first one decides when.
                deliveries = ordered && deliveries > 0 ? deliveries : message.deliveryCount();
                long delay = moved ? 0 : retryDelayMillis(deliveries, outcome.retryAfterMillis(), random);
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

    /** A backoff of the group replaces the webhook's own schedule. It is applied when the failure is stored. */
    private long retryDelayMillis(int deliveries, long retryAfterMillis, double random) {
        return limits.hasBackoff()
                ? RetryDelay.requestedMillis(retryAfterMillis)
                : RetryDelay.millis(deliveries, retryAfterMillis, random);
    }

    private void applyOutcome(Leases batch, Outcome worst, long sentMillis, Now now) {
        if (worst.fault() == Fault.BATCH_SIZE) {
            limit = limit.refused(batch.batchBytes, now.millis());
            return;
        }
        boolean wasInDoubt = diagnosis.isInDoubt();
        if (diagnosis.note(batch, worst, sentMillis, now.millis())) {
            if (health.failed(spec, worst, now.wallMillis())) {
                backOff(now);
                intake.release();
            }
        } else if (!worst.isAccepted()) {
            effects.add(new Effect.BlameEvents());
        }
        if (worst.fault().compareTo(Fault.INVALID_EVENT) <= 0) {
            intake.batchTook(now.millis() - sentMillis);
            limit = limit.accepted(now.millis());
            health.works(spec);
        }
        if (wasInDoubt != diagnosis.isInDoubt()) {
            intake.release();
        }
    }

    /** Returns all that is to be done now. It must also be called every second, to release stale messages in time. */
    List<Effect> step(Now now, Optional<GroupState> group) {
        group.ifPresent(suspects::follow);
        group.ifPresent(found -> limits = DeliveryLimits.of(found.config()));
        if (open) {
            health.look(spec, now.wallMillis());
            SendWindow sendWindow = diagnosis.pause();
            if (shownPauseMillis != sendWindow.pausedUntilMillis()) {
                shownPauseMillis = sendWindow.pausedUntilMillis();
                effects.add(new Effect.ShowPause(sendWindow.pausedUntilWallMillis(now)));
            }
            if (sendWindow.isPaused(now.millis())) {
                intake.release();
                effects.add(new Effect.StepAt(sendWindow.pausedUntilMillis()));
            } else {
                intake.releaseStale(group, now.millis());
                sendAndReceive(now);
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

    private void sendAndReceive(Now now) {
        int window = Math.min(diagnosis.window(), inFlight + connections.free(inFlight));
        int retryWindow = diagnosis.retryWindow(window, now.millis());
        while (inFlight < window) {
            Optional<Leases> batch = intake.sendNext(limit.bytes(), retriesInFlight < retryWindow);
            if (batch.isEmpty()) {
                break;
            }
            count(batch.get(), 1);
        }
        if (retryWindow == 0) {
            effects.add(new Effect.StepAt(diagnosis.retriesFromMillis()));
        }
        if (now.millis() < receiveAgainMillis) {
            effects.add(new Effect.StepAt(receiveAgainMillis));
        } else if (diagnosis.isInDoubt()) {
            int probes = inFlight < window ? 1 : 0;
            int retries = Math.min(1, retryWindow) - retriesInFlight;
            intake.receive(spec, new Intake.Demand(probes, probesInFlight, retries, true, true, false), limit.bytes());
        } else {
            boolean ahead = !limits.limitsGrants() && !diagnosis.hasFailures();
            boolean retriesAhead = ahead && !diagnosis.retriesAreCostly();
            int retries = retryWindow - retriesInFlight;
            intake.receive(
                    spec, new Intake.Demand(window, inFlight, retries, false, ahead, retriesAhead), limit.bytes());
        }
    }

    /** @param change is 1 when the batch begins, and -1 when it ends */
    private void count(Leases batch, int change) {
        inFlight += change;
        connections.add(change);
        if (batch.isRetry()) {
            retriesInFlight += change;
        } else if (batch.isProbe) {
            probesInFlight += change;
        }
    }

    private void backOff(Now now) {
        receiveAgainMillis = now.millis() + BACK_OFF_MILLIS;
        memory.stopWaiting();
    }
}
