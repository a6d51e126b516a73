package dev.penstock.broker.engine.sinks;

import dev.penstock.base.ports.CommandSubmitter.SubmitFailed;
import dev.penstock.broker.engine.delivery.LogAccess;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Gatherers;

/**
 * The leases that a webhook has when a leader begins to send for it. Only leaders hold such leases, so these are released, uncounted,
 * as soon as the former leader can begin no more requests.
 *
 * @param lastIndex the leases were granted by entries up to this one
 */
record InheritedLeases(SinkParts parts, String group, long term, long lastIndex) {

    /** The former leader's lease has ended by then, and its last requests have had time to arrive. */
    private static final long WAIT_MILLIS = LeaderLease.MILLIS + 250;

    private static final long REPEAT_MILLIS = 200;
    private static final int MAX_PER_ENTRY = 2_000;

    /** Must be called before the first receive of the term. Returns the last index of an inherited lease. */
    static long releaseSoon(SinkParts parts, String group, long term) {
        try (MachineView view = parts.state().openView()) {
            if (view.group(group).filter(found -> found.leased() > 0).isPresent()) {
                parts.schedule(
                        group, new InheritedLeases(parts, group, term, view.appliedIndex())::release, WAIT_MILLIS);
            }
            return view.appliedIndex();
        }
    }

    private void release() {
        LogAccess log = parts.delivery().log();
        CompletableFuture<?> unused = log.read(view ->
                        view.group(group).map(found -> releases(view, found)).orElse(List.of()))
                .thenCompose(commands -> CompletableFuture.allOf(commands.stream()
                        .map(command -> log.submitter().submit(List.of(command), term))
                        .toArray(CompletableFuture<?>[]::new)))
                .whenComplete((released, failure) -> {
                    if (failure != null && !hasLostLeadership(failure)) {
                        parts.schedule(group, this::release, REPEAT_MILLIS);
                    }
                });
    }

    private static boolean hasLostLeadership(Throwable failure) {
        return failure.getCause() instanceof SubmitFailed failed && failed.reason() == SubmitFailed.Reason.NOT_LEADER;
    }

    private List<Command> releases(MachineView view, GroupState found) {
        return view
                .unsettled(
                        found, 0, Math.toIntExact(found.leased()), one -> one.state() == UnsettledMessage.State.LEASED)
                .stream()
                .map(UnsettledMessage::lease)
                .filter(lease -> lease.leaseIndex() <= lastIndex)
                .gather(Gatherers.windowFixed(MAX_PER_ENTRY))
                .<Command>map(leases -> new Command.Release(found.id(), found.generation(), leases))
                .toList();
    }
}
