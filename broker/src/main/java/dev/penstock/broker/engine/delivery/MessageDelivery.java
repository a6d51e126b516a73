package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Readers;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.UnsettledMessage;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.function.LongSupplier;

/**
 * Receives, acknowledges, extends and releases the messages of all groups. Thread-safe, never blocks; on a ready leader only.
 * Futures complete exceptionally with {@link Refused} only.
 */
public final class MessageDelivery implements AutoCloseable {

    /** Larger requests do not wait for a round: many of them would not fit into its entry. */
    private static final int MAX_HELD_RECEIPTS = 100;

    private final CommandSubmitter submitter;
    private final Clock wallClock;
    private final FilterFailures filterFailures = new FilterFailures();
    private final Activities activities;
    private final Function<CommandSubmitter, Acknowledgements> acknowledgementsBy;
    private final Acknowledgements acknowledgements;
    private final GrantResponder responder;
    private final ReceiveService receives;
    private final CommandSubmitter sourceLog;
    private final RetryService retries;
    private final HeldEvents holds = new HeldEvents();
    private final LogAccess log;
    private final LongSupplier nanoTime;

    /** Starts no thread: {@link #start()} does, or the caller runs each {@link #round()}. */
    public MessageDelivery(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            BatchCache batches,
            ReceiptHandles receiptHandles,
            Executor readers,
            ResponseMemory memory,
            Clock wallClock,
            int maxInFlightPerGroup,
            int maxBlockedKeys,
            DeliveryPolicies policies,
            LongSupplier nanoTime) {
        this.submitter = submitter;
        this.wallClock = wallClock;
        this.activities = new Activities(leader, wallClock);
        GroupCommandExecutor commands = new GroupCommandExecutor(submitter, leader, state);
        this.acknowledgementsBy = log -> new Acknowledgements(
                new GroupCommandExecutor(log, leader, state), receiptHandles, state, new Readers(readers), activities);
        this.acknowledgements = acknowledgementsBy.apply(submitter);
        this.responder = new GrantResponder(
                submitter,
                new MessageReader(state, batches, new BlockingTruncate(activities)),
                receiptHandles,
                readers,
                memory,
                filterFailures);
        DeliveryEngine engine =
                new DeliveryEngine(leader, state, batches, maxInFlightPerGroup, maxBlockedKeys, nanoTime.getAsLong());
        this.receives = new ReceiveService(engine, submitter, leader, state, responder, activities, nanoTime);
        this.sourceLog = policies.grantsWithAppends() ? new GrantSharingSubmitter(submitter, receives) : submitter;
        this.retries = new RetryService(commands, state, new Readers(readers), holds);
        this.log = new LogAccess(
                state,
                batches,
                submitter,
                new Readers(task -> readers.execute(() -> memory.turn().run(() -> {}, task))));
        this.nanoTime = nanoTime;
    }

    public void start() {
        receives.start();
    }

    /** Does one turn of the engine's thread. */
    public void round() {
        receives.turn();
    }

    /** Returns the submitter that all sources must use, so that grants can share the entries of their batches. */
    public CommandSubmitter sourceLog() {
        return sourceLog;
    }

    /** Returns the clock of {@link ReceiveResult#plannedNanos}. */
    public LongSupplier clock() {
        return nanoTime;
    }

    public LogAccess log() {
        return log;
    }

    public HeldEvents holds() {
        return holds;
    }

    public RetryService retries() {
        return retries;
    }

    public PolicyCounts policyCounts() {
        return receives.counts();
    }

    public Activities activities() {
        return activities;
    }

    public FilterFailures filterFailures() {
        return filterFailures;
    }

    /**
     * Cancelling the future reports that the client is gone: no message is granted to it any more, and one granted meanwhile
     * is released uncounted.
     */
    public CompletableFuture<ReceiveResult> receive(ReceiveRequest request) {
        return activities.observe(request, receives.receive(request));
    }

    /**
     * Acknowledges earlier messages of the group, and receives: one entry of the log has both if messages are available.
     * Fails if the acknowledgements fail; messages that were granted are released then.
     */
    public CompletableFuture<ReceiveResult> receive(ReceiveRequest request, List<String> receipts) {
        HeldCommands held = HeldCommands.ofReceive(submitter);
        CompletableFuture<ReceiptResults> acks =
                acknowledgementsBy.apply(held).ackWithRanges(request.group(), receipts);
        CompletableFuture<ReceiveResult> received = activities.observe(request, receives.receive(request, held));
        CompletableFuture<?> unused = acks.whenComplete((decided, failure) -> {
            if (failure != null) {
                received.cancel(false);
            }
        });
        CompletableFuture<ReceiveResult> response =
                acks.thenCombine(received, (decided, messages) -> messages.withAcks(decided));
        CompletableFuture<?> unusedToo = response.whenComplete((all, failure) -> {
            if (failure != null && !received.cancel(false) && !received.isCompletedExceptionally()) {
                releaseMessages(received.join()).run();
            }
        });
        return response;
    }

    /** Drops what is planned ahead of the log for a group that was deleted. */
    public void deleted(String group) {
        receives.deleted(group);
        activities.deleted(group);
    }

    /**
     * A task that releases the messages uncounted, for a response that does not reach its client. It keeps nothing of the
     * response but the leases. If the release fails, the messages are available again when their leases end.
     */
    public Runnable releaseMessages(ReceiveResult received) {
        long deadlineMillis = received.deadlineMillis();
        if (received.deliveries().isEmpty() || deadlineMillis == ReceiveResult.KEPT) {
            return () -> {};
        }
        PackedLeases leases = new PackedLeases(
                received.deliveries().stream().map(DeliveredMessage::lease).toList());
        return () -> {
            CompletableFuture<?> unused = responder.release(
                    new Command.Release(leases.groupId(), leases.generation(), leases.leases()), deadlineMillis);
        };
    }

    public CompletableFuture<ReceiptResults> ack(String group, List<String> receipts) {
        return ack(group, receipts, ReceiptRule.GROUP);
    }

    public CompletableFuture<ReceiptResults> ack(String group, List<String> receipts, ReceiptRule rule) {
        if (receipts.size() > MAX_HELD_RECEIPTS || !receives.gathers(group)) {
            return acknowledgements.ack(group, receipts, rule);
        }
        HeldCommands held = HeldCommands.withoutReceive(submitter);
        CompletableFuture<ReceiptResults> results =
                acknowledgementsBy.apply(held).ack(group, receipts, rule);
        receives.acknowledge(group, held);
        return results;
    }

    /** @param error why the deliveries have failed; empty if unknown. A long text is cut */
    public CompletableFuture<ReceiptResults> nack(String group, List<String> receipts, long delayMillis, String error) {
        return acknowledgements.nack(group, receipts, (state, leases) -> {
            activities.failed(group, leases.size());
            Command.Nack nack = new Command.Nack(state.id(), state.generation(), leases, delayMillis);
            return error.isEmpty() ? nack : new Command.NackWithError(nack, ErrorText.cut(error));
        });
    }

    /** Ends the leases of messages that were not handled. Their deliveries do not count. */
    public CompletableFuture<ReceiptResults> release(String group, List<String> receipts) {
        return acknowledgements.nack(
                group, receipts, (state, leases) -> new Command.Release(state.id(), state.generation(), leases));
    }

    /**
     * Ends the leases of messages that their consumer wants again after the delay. Their deliveries do not count.
     *
     * @param error not empty. A long text is cut
     */
    public CompletableFuture<ReceiptResults> retryLater(
            String group, List<String> receipts, long delayMillis, String error) {
        return acknowledgements.nack(group, receipts, (state, leases) -> {
            activities.postponed(group, leases.size());
            return new Command.RetryLater(
                    new Command.Release(state.id(), state.generation(), leases), delayMillis, ErrorText.cut(error));
        });
    }

    /**
     * Makes dead letters of messages that no further delivery can help.
     *
     * @param reason a constant of {@link dev.penstock.storage.model.DeadLetter}
     * @param error not empty. A long text is cut
     */
    public CompletableFuture<ReceiptResults> reject(String group, List<String> receipts, String reason, String error) {
        return acknowledgements.nack(group, receipts, (state, leases) -> {
            activities.failed(group, leases.size());
            return new DeadLetterCommand.Reject(state.id(), state.generation(), leases, reason, ErrorText.cut(error));
        });
    }

    public CompletableFuture<ReceiptResults> extend(
            String group, List<String> receipts, long visibilityMillis, ReceiptRule rule) {
        return acknowledgements.extend(
                group,
                receipts,
                rule,
                rule == ReceiptRule.GROUP
                        ? Optional.empty()
                        : Optional.of(message -> isTooLong(message, visibilityMillis)),
                (state, leases) -> {
                    activities.extended(group);
                    return new Command.Extend(
                            state.id(),
                            state.generation(),
                            leases,
                            visibilityMillis,
                            rule == ReceiptRule.STANDARD_QUEUE);
                });
    }

    /**
     * Whether an extension exceeds AWS' limit, which counts from the receive. By the wall clock, in whole seconds.
     * An age beyond the limit comes from a clock that jumped, and is not refused.
     */
    private boolean isTooLong(UnsettledMessage message, long moreMillis) {
        long invisibleMillis = (wallClock.millis() - message.lastDeliveredWallMillis()) / 1_000 * 1_000;
        return invisibleMillis <= ReceiveRequest.MAX_VISIBILITY_MILLIS
                && invisibleMillis + moreMillis > ReceiveRequest.MAX_VISIBILITY_MILLIS;
    }

    @Override
    public void close() {
        receives.close();
    }
}
