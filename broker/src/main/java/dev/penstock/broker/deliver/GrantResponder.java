package dev.penstock.broker.deliver;

import dev.penstock.broker.events.ResponseMemory;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.ports.CommandSubmitter;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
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
     */
    record Grant(GroupState group, GroupFilter filter, long index, Reply.Granted granted, long plannedNanos) {}

    void read(Grant grant, ReceiveRequest request, CompletableFuture<ReceiveResult> response) {
        try {
            readers.execute(grant.group.id(), () -> readNow(grant, request, response));
        } catch (RejectedExecutionException e) {
            // The node stops. The messages are available again when their leases end, but the client must not wait for
            // that.
            response.completeExceptionally(
                    new Refused(ErrorCode.OUTCOME_UNKNOWN, "the node stops; repeat the receive elsewhere"));
        }
    }

    /** As {@link #read}, on this thread. */
    void readNow(Grant grant, ReceiveRequest request, CompletableFuture<ReceiveResult> response) {
        GroupState group = grant.group;
        Reply.Granted granted = grant.granted;
        try {
            responseMemory.check();
        } catch (Refused full) {
            release(group, granted);
            response.completeExceptionally(full);
            return;
        }
        try {
            if (response.isDone()) {
                release(group, granted);
            } else if (isAdmitted(grant, request)) {
                respond(grant, response);
            } else {
                Refused full = new Refused(ErrorCode.OVERLOADED, "the receiver has no memory for these events");
                release(group, granted).thenRun(() -> response.completeExceptionally(full));
            }
        } catch (RuntimeException | VirtualMachineError e) {
            LOG.error("Granted messages of group {} could not be read; they are released", group.name(), e);
            release(group, granted);
            response.completeExceptionally(
                    new Refused(ErrorCode.OUTCOME_UNKNOWN, "the receive failed inside the node; repeat it"));
        }
    }

    private boolean isAdmitted(Grant grant, ReceiveRequest request) {
        long[] offsets = grant.granted.offsets();
        return request.gate()
                .map(gate -> gate.admits(offsets.length, reader.bodyBytes(grant.group, offsets)))
                .orElse(true);
    }

    private void respond(Grant grant, CompletableFuture<ReceiveResult> response) {
        GroupState group = grant.group;
        Reply.Granted granted = grant.granted;
        List<Optional<MessageReader.Evaluated>> events = reader.readAll(group, granted.offsets(), grant.filter);
        List<DeliveredMessage> deliveries = new ArrayList<>(events.size());
        for (int i = 0; i < events.size(); i++) {
            if (events.get(i).isEmpty()) {
                continue;
            }
            ReceiptHandles.Opened lease =
                    new ReceiptHandles.Opened(group.id(), group.generation(), leaseAt(granted, i));
            MessageReader.Evaluated evaluated = events.get(i).get();
            if (evaluated.filterError().isPresent() && granted.deliveries()[i] == 1) {
                failures.count(group.id());
            }
            deliveries.add(new DeliveredMessage(
                    receiptHandles.seal(group.id(), group.generation(), lease.lease()),
                    lease,
                    granted.deliveries()[i],
                    granted.firstDeliveredWallMillis()[i],
                    evaluated.event(),
                    evaluated.filterError(),
                    evaluated.origin()));
        }
        if (!response.complete(
                new ReceiveResult(grant.index, grant.plannedNanos, granted.deadlineMillis(), deliveries))) {
            release(group, granted);
        } else {
            releaseMissing(group, granted, events);
        }
    }

    /** Releases messages whose event was trimmed meanwhile: they are counted as lost. */
    private void releaseMissing(
            GroupState group, Reply.Granted granted, List<Optional<MessageReader.Evaluated>> events) {
        List<LeaseRef> missing = IntStream.range(0, events.size())
                .filter(i -> events.get(i).isEmpty())
                .mapToObj(i -> leaseAt(granted, i))
                .toList();
        if (!missing.isEmpty()) {
            release(new Command.Release(group.id(), group.generation(), missing), granted.deadlineMillis());
        }
    }

    private static LeaseRef leaseAt(Reply.Granted granted, int i) {
        return new LeaseRef(granted.offsets()[i], granted.leaseIndex(), granted.firstOrdinal() + i);
    }

    /** Completes when the release has an outcome. */
    CompletableFuture<Void> release(GroupState group, Reply.Granted granted) {
        List<LeaseRef> leases = new ArrayList<>(granted.offsets().length);
        for (int i = 0; i < granted.offsets().length; i++) {
            leases.add(leaseAt(granted, i));
        }
        return release(new Command.Release(group.id(), group.generation(), leases), granted.deadlineMillis());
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
