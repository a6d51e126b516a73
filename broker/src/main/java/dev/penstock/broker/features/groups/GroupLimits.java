package dev.penstock.broker.features.groups;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.DeliveryPolicies;
import dev.penstock.broker.engine.planning.BlockedEvents;
import dev.penstock.storage.machine.MachineView;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.function.ToIntFunction;

/**
 * Limits of a cluster's groups. The leader checks them when a group is created, so a cluster that has more keeps working.
 *
 * @param inFlightPerGroup leased messages of one group
 * @param blockedKeysPerGroup see {@link BlockedEvents#MAX_KEYS}
 * @param groups all groups, with queues and webhooks
 * @param policies the optimisations that delivery may use
 */
public record GroupLimits(
        int inFlightPerGroup, int blockedKeysPerGroup, int groups, int webhooks, DeliveryPolicies policies) {

    public GroupLimits(int inFlightPerGroup, int groups, int webhooks, DeliveryPolicies policies) {
        this(inFlightPerGroup, BlockedEvents.MAX_KEYS, groups, webhooks, policies);
    }

    public GroupLimits(int inFlightPerGroup, int groups, int webhooks) {
        this(inFlightPerGroup, groups, webhooks, DeliveryPolicies.ALL);
    }

    Count ofGroups(AppliedState state) {
        return new Count(
                state, "groups", "groups", groups, view -> view.groups().size());
    }

    Count ofWebhooks(AppliedState state) {
        return new Count(
                state, "webhooks", "webhooks", webhooks, view -> view.webhooks().size());
    }

    /** A sink can have a thread and connections, so there are as few of them as of webhooks. */
    Count ofSinks(AppliedState state) {
        return new Count(
                state, "sinks", "webhooks", webhooks, view -> view.sinks().size());
    }

    /** Counts the stored groups of one kind together with those whose creation is in flight. Thread-safe. */
    static final class Count {
        private final AppliedState state;
        private final String kind;
        private final String limit;
        private final int max;
        private final ToIntFunction<MachineView> stored;
        private final List<String> creating = new ArrayList<>();

        private Count(AppliedState state, String kind, String limit, int max, ToIntFunction<MachineView> stored) {
            this.state = state;
            this.kind = kind;
            this.limit = limit;
            this.max = max;
            this.stored = stored;
        }

        /** Runs the creation unless it would exceed the limit. One that repeats an earlier creation always runs. */
        <T> CompletableFuture<T> within(String name, Supplier<CompletableFuture<T>> creation) {
            try {
                begin(name);
            } catch (Refused refused) {
                return CompletableFuture.failedFuture(refused);
            }
            return CompletableFuture.completedFuture(creation)
                    .thenCompose(Supplier::get)
                    .whenComplete((created, failure) -> end(name));
        }

        private synchronized void begin(String name) {
            try (MachineView view = state.openView()) {
                // Counting reads all rows, so it is left out while too few groups were ever created.
                boolean mayBeFull = view.groupsCreated() + creating.size() >= max;
                if (mayBeFull && view.group(name).isEmpty() && !creating.contains(name)) {
                    check(view);
                }
            }
            creating.add(name);
        }

        private void check(MachineView view) {
            long count = stored.applyAsInt(view)
                    + creating.stream()
                            .distinct()
                            .filter(name -> view.group(name).isEmpty())
                            .count();
            if (count >= max) {
                throw new Refused(
                        ErrorCode.GROUP_LIMIT,
                        "the cluster has " + count + " " + kind + ", and limits." + limit + " is " + max
                                + ": delete one that is not used, or raise the limit on all nodes");
            }
        }

        private synchronized void end(String name) {
            creating.remove(name);
        }
    }
}
