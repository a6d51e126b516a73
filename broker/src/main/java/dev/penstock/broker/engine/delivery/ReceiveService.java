package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.base.ports.CommandSubmitter.SubmitResult;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.DeliveryEvent.Work;
import dev.penstock.storage.command.Command;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.LongSupplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link DeliveryEngine} on its thread, and performs its effects. All other threads only put events into the inbox.
 * Thread-safe; it never blocks its callers.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every outcome returns to the engine as an event.
final class ReceiveService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(ReceiveService.class);

    /** A turn plans no further group after this time, so that new events do not wait for long. */
    private static final long TURN_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

    private final DeliveryEngine engine;
    private final CommandSubmitter submitter;
    private final LeaderView leader;
    private final AppliedState state;
    private final GrantResponder responder;
    private final Activities activities;
    private final LongSupplier nanoTime;
    private final PolicyCounts counts = new PolicyCounts();
    private final ReceiveAttempts attempts = new ReceiveAttempts();
    private final Queue<DeliveryEvent> inbox = new ConcurrentLinkedQueue<>();
    private final Thread thread = new Thread(this::run, "penstock-receives");

    /** A hint from the engine. If it is stale, an acknowledgement only takes the other way to the log. */
    private final Set<String> gathering = ConcurrentHashMap.newKeySet();

    private volatile boolean closed;

    ReceiveService(
            DeliveryEngine engine,
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            GrantResponder responder,
            Activities activities,
            LongSupplier nanoTime) {
        this.engine = engine;
        this.submitter = submitter;
        this.leader = leader;
        this.state = state;
        this.responder = responder;
        this.activities = activities;
        this.nanoTime = nanoTime;
        thread.setDaemon(true);
        state.onApplied(applied -> {
            // A follower needs no events, because a new leader plans all its groups.
            if (!(applied.grownStreams().isEmpty()
                            && applied.freedGroups().isEmpty()
                            && applied.outcomes().isEmpty())
                    && leader.leadership().leads()) {
                post(new DeliveryEvent.Applied(applied));
            }
        });
        leader.onChange(() -> post(new DeliveryEvent.LeadershipChanged()));
    }

    void start() {
        thread.start();
    }

    PolicyCounts counts() {
        return counts;
    }

    CompletableFuture<ReceiveResult> receive(ReceiveRequest request) {
        return receive(request, HeldCommands.ofReceive(submitter));
    }

    /** @param acks these go to the log with the grant, or alone if there is none soon */
    CompletableFuture<ReceiveResult> receive(ReceiveRequest request, HeldCommands acks) {
        if (closed || !leader.leadership().leads()) {
            acks.submitAlone();
            return CompletableFuture.failedFuture(Refused.notLeading());
        }
        PendingReceive receive = new PendingReceive(request, nanoTime.getAsLong(), new CompletableFuture<>());
        if (attempts.admit(receive)) {
            post(new DeliveryEvent.Requested(request.group(), receive, acks));
        } else {
            acks.submitAlone();
        }
        return receive.response();
    }

    /** Whether the group is busy, so that its acknowledgements should come by {@link #acknowledge}. */
    boolean gathers(String group) {
        return !closed && gathering.contains(group);
    }

    /** Has the acknowledgements go to the log with the group's next round. */
    void acknowledge(String group, HeldCommands acks) {
        post(new DeliveryEvent.Requested(group, null, acks));
    }

    CompletableFuture<SubmitResult> append(int streamId, List<Command> commands, long term) {
        if (closed) {
            return CompletableFuture.failedFuture(new SubmitFailed(SubmitFailed.Reason.NOT_LEADER, "this node stops"));
        }
        HeldCommands append = HeldCommands.withoutReceive(submitter);
        CompletableFuture<SubmitResult> result = append.submit(commands);
        post(new DeliveryEvent.Appending(streamId, append, term));
        return result;
    }

    boolean expectsGroups(int streamId) {
        return engine.expectsGroups(streamId, nanoTime.getAsLong());
    }

    void deleted(String group) {
        post(new DeliveryEvent.GroupDeleted(group));
    }

    private void post(DeliveryEvent event) {
        inbox.add(event);
        LockSupport.unpark(thread);
    }

    @Override
    public void close() {
        closed = true;
        LockSupport.unpark(thread);
        try {
            thread.join(2_000);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    // ---- on the engine's thread ----

    private void run() {
        boolean failed = false;
        while (!closed && !thread.isInterrupted()) {
            try {
                if (failed) {
                    step(new DeliveryEvent.Aborted(
                            new Refused(ErrorCode.OUTCOME_UNKNOWN, "the receive failed inside the node; repeat it")));
                    failed = false;
                }
                long idleNanos = engine.idleNanos(nanoTime.getAsLong());
                if (inbox.isEmpty() && !closed) {
                    LockSupport.parkNanos(this, idleNanos);
                }
                responder.largeEvents().runUrgent(this::turn);
            } catch (RuntimeException | VirtualMachineError e) {
                LOG.error("A round of receives failed; those waiting are refused and may be repeated", e);
                failed = true;
            }
        }
        post(new DeliveryEvent.Aborted(Refused.notLeading()));
        takeEvents();
    }

    /** Takes the events that have come, and does a bounded piece of the work that is due. Simulators call this directly. */
    void turn() {
        takeEvents();
        long endNanos = nanoTime.getAsLong() + TURN_NANOS;
        step(Work.WAKE);
        do {
            step(Work.PLAN);
        } while (engine.has(Work.PLAN) && nanoTime.getAsLong() - endNanos < 0);
        step(Work.SEARCH);
        while (engine.has(Work.SAVE_POSITION) && nanoTime.getAsLong() - endNanos < 0) {
            step(Work.SAVE_POSITION);
        }
        step(Work.SETTLE);
    }

    /** Leaves events that come meanwhile to the next turn, so that a steady stream of them cannot keep groups from plans. */
    private void takeEvents() {
        for (int left = inbox.size(); left > 0; left--) {
            long nowNanos = nanoTime.getAsLong();
            engine.step(inbox.remove(), nowNanos).forEach(effect -> perform(effect, nowNanos));
        }
    }

    private void step(DeliveryEvent event) {
        long nowNanos = nanoTime.getAsLong();
        engine.step(event, nowNanos).forEach(effect -> perform(effect, nowNanos));
    }

    private void perform(DeliveryEffect effect, long nowNanos) {
        switch (effect) {
            case DeliveryEffect.Respond respond ->
                responder.read(
                        respond.grant(),
                        ShortLeases.endedAfter(reading(respond.receive()), respond.grant(), submitter),
                        respond.small());
            case DeliveryEffect.RespondEmpty respond ->
                respond.receive().response().complete(ReceiveResult.nothing(state.appliedIndex(), nowNanos));
            case DeliveryEffect.Refuse refuse -> refuse.receive().response().completeExceptionally(refuse.refused());
            case DeliveryEffect.Propose propose -> SharedEntry.submit(propose, submitter, this::post);
            case DeliveryEffect.Append append ->
                SharedEntry.submit(append, submitter, this::post, counts.grantedWithAppend());
            case DeliveryEffect.Acknowledge acknowledge -> acknowledge.acks().submitAlone();
            case DeliveryEffect.Gather gather -> {
                boolean unused = gather.gathers() ? gathering.add(gather.group()) : gathering.remove(gather.group());
            }
            case DeliveryEffect.Limited limited -> activities.limited(limited.group(), limited.limit());
        }
    }

    /** A gate admits only one grant, so its receiver gets an empty response and asks again by itself. */
    private GrantResponder.Reading reading(PendingReceive receive) {
        ReceiveRequest request = receive.request();
        return new GrantResponder.Reading(request, receive.response(), () -> {
            boolean waits = !closed && request.gate().isEmpty() && !receive.isOver(nanoTime.getAsLong(), false);
            if (waits) {
                post(new DeliveryEvent.Requested(request.group(), receive, HeldCommands.ofReceive(submitter)));
            }
            return waits;
        });
    }
}
