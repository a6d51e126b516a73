package dev.penstock.broker.engine.delivery;

import static dev.penstock.broker.engine.delivery.GrantRuns.leaseAt;

import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.events.LaterChanges;
import dev.penstock.broker.engine.events.ResponseMemory;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BooleanSupplier;
import java.util.stream.IntStream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Makes the response to a receive from a committed grant: reads the bodies once, on the node that responds, and
 * releases the messages if the client is gone. Thread-safe; reads on the executor given.
 */
@SuppressWarnings("FutureReturnValueIgnored") // a release logs its own failure
final class GrantResponder {

    private static final Logger LOG = LoggerFactory.getLogger(GrantResponder.class);

    private static final String WAITS =
            "the update lacks a large value, and waits for a later change of its row that is not stored yet";

    private final CommandSubmitter submitter;
    private final MessageReader reader;
    private final ReceiptHandles receiptHandles;
    private final FairScheduler readers;
    private final ResponseMemory responseMemory;
    private final FilterFailures failures;

    GrantResponder(
            CommandSubmitter submitter,
            MessageReader reader,
            ReceiptHandles receiptHandles,
            Executor readers,
            ResponseMemory responseMemory,
            FilterFailures failures) {
        this.submitter = submitter;
        this.reader = reader;
        this.receiptHandles = receiptHandles;
        this.readers = new FairScheduler(readers);
        this.responseMemory = responseMemory;
        this.failures = failures;
    }

    /**
     * A committed grant.
     *
     * @param filter of the group, as it was when the grant was planned
     * @param index Raft index of the grant
     * @param isRepeated whether an earlier response had these messages too
     */
    record Grant(
            GroupState group,
            GroupFilter filter,
            long index,
            Reply.Granted granted,
            long plannedNanos,
            boolean isRepeated) {

        /** An unread repetition proves nothing, because its client may have the messages from another response. */
        long releasableUntil() {
            return isRepeated ? ReceiveResult.KEPT : granted.deadlineMillis();
        }
    }

    /**
     * The receive that a grant is for.
     *
     * @param again is asked if all messages are withheld; true if the receive then waits for further messages
     */
    record Reading(ReceiveRequest request, CompletableFuture<ReceiveResult> response, BooleanSupplier again) {}

    LargeEventTurn largeEvents() {
        return responseMemory.turn();
    }

    /** @param small true if the grant has few bytes; it is then read on this thread if that is sure to be quick */
    void read(Grant grant, Reading reading, boolean small) {
        if (!small || reader.isShaped(grant.group)) {
            onReader(grant, reading, () -> readNow(grant, reading));
        } else {
            guarded(grant, reading, () -> readNow(grant, reading));
        }
    }

    private void onReader(Grant grant, Reading reading, Runnable task) {
        try {
            readers.execute(grant.group.id(), () -> guarded(grant, reading, task));
        } catch (RejectedExecutionException e) {
            // The node stops. The messages are available again when their leases end, but the client must not wait for
            // that.
            reading.response.completeExceptionally(
                    new Refused(ErrorCode.OUTCOME_UNKNOWN, "the node stops; repeat the receive elsewhere"));
        }
    }

    private void guarded(Grant grant, Reading reading, Runnable task) {
        try {
            responseMemory.read(task);
        } catch (Refused full) {
            release(grant);
            reading.response.completeExceptionally(full);
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("Granted messages of group {} could not be read; they are released", grant.group.name(), e);
            fail(grant, reading, "the receive failed inside the node; repeat it");
        }
    }

    private void fail(Grant grant, Reading reading, String message) {
        release(grant);
        reading.response.completeExceptionally(new Refused(ErrorCode.OUTCOME_UNKNOWN, message));
    }

    private void readNow(Grant grant, Reading reading) {
        CompletableFuture<ReceiveResult> response = reading.response;
        responseMemory.check();
        if (response.isDone()) {
            release(grant);
        } else if (isAdmitted(grant, reading.request)) {
            respond(grant, reading);
        } else {
            Refused full = new Refused(ErrorCode.OVERLOADED, "the receiver has no memory for these events");
            release(grant).thenRun(() -> response.completeExceptionally(full));
        }
    }

    private boolean isAdmitted(Grant grant, ReceiveRequest request) {
        long[] offsets = grant.granted.offsets();
        return request.gate()
                .map(gate -> gate.admits(offsets.length, reader.bodyBytes(grant.group, offsets)))
                .orElse(true);
    }

    /**
     * Messages whose filter or transform fails are rejected before the others go out. Otherwise such a message could come again after
     * a correction, when later changes of its row have been delivered.
     */
    private void respond(Grant grant, Reading reading) {
        GrantRuns runs = new GrantRuns(grant.granted, reading.request.form());
        List<MessageReader.Read> events = reader.readAll(
                grant.group,
                runs,
                grant.filter,
                reading.request.followerIndex(),
                reading.request.maxTransformedBytes(grant.group));
        boolean isLeased = reading.request.visibilityMillis(grant.group) > 0;
        List<Command> rejections = rejections(grant, events);
        rejections.addAll(ofSuperseded(grant, events, isLeased));
        if (rejections.isEmpty()) {
            deliver(grant, runs, events, reading.response);
            return;
        }
        long bytes = events.stream()
                .mapToLong(event -> event instanceof MessageReader.Evaluated read
                        ? read.event().bytes()
                        : 0)
                .sum();
        responseMemory.add(bytes);
        reading.response.whenComplete((result, failure) -> responseMemory.add(-bytes));
        submitter.submit(rejections).whenComplete((result, failure) -> {
            if (failure != null) {
                fail(grant, reading, "the node could not settle a message that it withholds; repeat the receive");
            } else if (!events.stream().allMatch(event -> isWithheld(event, isLeased))
                    || !reading.again.getAsBoolean()) {
                onReader(grant, reading, () -> deliver(grant, runs, events, reading.response));
            }
        });
    }

    /** A message that waits without a lease is ready again at once, so its receive must not ask again. */
    private static boolean isWithheld(MessageReader.Read event, boolean isLeased) {
        return switch (event) {
            case MessageReader.Failed _, MessageReader.Excluded _, MessageReader.Superseded _ -> true;
            case MessageReader.Waiting _, MessageReader.HeldBack _ -> isLeased;
            case MessageReader.Evaluated _, MessageReader.Missing _, MessageReader.Surplus _ -> false;
        };
    }

    /**
     * A superseded update is acknowledged, because the group's past records a discard as a failure. With a visibility timeout of 0 its lease has
     * ended already, and an ordered group would refuse the acknowledgement. Such a receive therefore discards the update, in any group.
     */
    private static List<Command> ofSuperseded(Grant grant, List<MessageReader.Read> events, boolean isLeased) {
        int id = grant.group.id();
        long generation = grant.group.generation();
        List<LeaseRef> superseded = new ArrayList<>();
        List<LeaseRef> waiting = new ArrayList<>();
        List<LeaseRef> heldBack = new ArrayList<>();
        for (int i = 0; i < events.size(); i++) {
            MessageReader.Read event = events.get(i);
            if (event instanceof MessageReader.Superseded) {
                superseded.add(leaseAt(grant.granted, i));
            } else if (event instanceof MessageReader.Waiting) {
                waiting.add(leaseAt(grant.granted, i));
            } else if (event instanceof MessageReader.HeldBack) {
                heldBack.add(leaseAt(grant.granted, i));
            }
        }
        List<Command> commands = new ArrayList<>();
        if (!isLeased) {
            superseded.forEach(lease -> commands.add(new Command.Discard(id, generation, lease.offset())));
        } else if (!superseded.isEmpty()) {
            commands.add(new Command.Ack(id, generation, superseded));
        }
        if (!waiting.isEmpty()) {
            commands.add(new Command.RetryLater(
                    new Command.Release(id, generation, waiting), LaterChanges.WAIT_MILLIS, WAITS));
        }
        if (!heldBack.isEmpty()) {
            commands.add(new Command.Release(id, generation, heldBack));
        }
        return commands;
    }

    private List<Command> rejections(Grant grant, List<MessageReader.Read> events) {
        GroupState group = grant.group;
        List<Command> commands = new ArrayList<>();
        Map<MessageReader.Failed, List<LeaseRef>> byCause = new LinkedHashMap<>();
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i) instanceof MessageReader.Failed failed) {
                byCause.computeIfAbsent(failed, first -> new ArrayList<>()).add(leaseAt(grant.granted, i));
                if (failed.reason().equals(DeadLetter.FILTER_FAILED)) {
                    failures.count(group, failed.unsent());
                }
            } else if (events.get(i) instanceof MessageReader.Excluded) {
                commands.add(new Command.Discard(
                        group.id(), group.generation(), grant.granted.offsets()[i]));
            }
        }
        byCause.forEach((failed, leases) -> commands.add(new DeadLetterCommand.Reject(
                group.id(), group.generation(), leases, failed.reason(), ErrorText.cut(failed.error()))));
        return commands;
    }

    private void deliver(
            Grant grant, GrantRuns runs, List<MessageReader.Read> events, CompletableFuture<ReceiveResult> response) {
        GroupState group = grant.group;
        Reply.Granted granted = grant.granted;
        List<String> receipts = runs.receipts(receiptHandles, group);
        List<DeliveredMessage> deliveries = new ArrayList<>(events.size());
        for (int i = 0; i < events.size(); i++) {
            if (!(events.get(i) instanceof MessageReader.Evaluated evaluated)) {
                continue;
            }
            ReceiptHandles.Opened lease =
                    new ReceiptHandles.Opened(group.id(), group.generation(), leaseAt(granted, i));
            deliveries.add(new DeliveredMessage(
                    receipts.get(i),
                    lease,
                    granted.deliveries()[i],
                    granted.firstDeliveredWallMillis()[i],
                    evaluated.event(),
                    evaluated.origin(),
                    evaluated.order(),
                    evaluated.mayHaveExpired(),
                    evaluated.isReplay()));
        }
        // This comes first, so that the next receive of the client finds the surplus.
        releaseUnread(grant, events);
        if (!response.complete(
                new ReceiveResult(grant.index, grant.plannedNanos, grant.releasableUntil(), deliveries))) {
            release(grant);
        }
    }

    /**
     * Releases the surplus, which an earlier response has left out too. Also releases messages whose event was trimmed meanwhile, which are
     * counted as lost, unless an earlier response may have had them.
     */
    private void releaseUnread(Grant grant, List<MessageReader.Read> events) {
        GroupState group = grant.group;
        Reply.Granted granted = grant.granted;
        List<LeaseRef> unread = IntStream.range(0, events.size())
                .filter(i -> (events.get(i) instanceof MessageReader.Missing && !grant.isRepeated)
                        || events.get(i) instanceof MessageReader.Surplus)
                .mapToObj(i -> leaseAt(granted, i))
                .toList();
        if (!unread.isEmpty()) {
            release(new Command.Release(group.id(), group.generation(), unread), granted.deadlineMillis());
        }
    }

    /** Completes when the release has an outcome. */
    private CompletableFuture<Void> release(Grant grant) {
        GroupState group = grant.group;
        Reply.Granted granted = grant.granted;
        List<LeaseRef> leases = new ArrayList<>(granted.offsets().length);
        for (int i = 0; i < granted.offsets().length; i++) {
            leases.add(leaseAt(granted, i));
        }
        return release(new Command.Release(group.id(), group.generation(), leases), grant.releasableUntil());
    }

    /** Releases messages uncounted. If that fails, they are available again when their leases end; the future never fails. */
    CompletableFuture<Void> release(Command.Release release, long deadlineMillis) {
        if (deadlineMillis == ReceiveResult.KEPT) {
            return CompletableFuture.completedFuture(null);
        }
        List<Command> commands = List.of(new Command.ReleaseGrant(release, deadlineMillis));
        return CompletableFuture.completedFuture(commands)
                .thenCompose(submitter::submit)
                .handle((result, failure) -> {
                    if (failure != null) {
                        LOG.info(
                                "A release of {} messages failed; they are available again at their deadline",
                                release.leases().size());
                    }
                    return null;
                });
    }
}
