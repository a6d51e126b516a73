package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;

/** What a request that names the ordering of an existing consumer does. Stateless. */
public final class OrderingChange {

    private OrderingChange() {}

    /** Adds the ordering to a change, which {@link GroupWriter} then checks against the consumer. */
    public static GroupChange of(GroupChange change, GroupConfig.Ordering ordering) {
        return switch (ordering) {
            case KEY -> change.withSettings(change.settings().followedBy(OrderSwitch.ASK));
            case NONE ->
                Choice.ORDERING.namedBy(change.withSettings(change.settings().followedBy(OrderSwitch.CANCEL)));
        };
    }

    /** Returns the change without what the consumer has already, or throws {@link Refused}. */
    static GroupChange checked(MachineView view, GroupState group, GroupChange change) {
        GroupConfig config = group.config();
        if (config.ordering() == GroupConfig.Ordering.KEY) {
            if (OrderSwitch.isCancelledBy(change)) {
                throw fixed("a group that has an order keeps it");
            }
            return change.withSettings(change.settings().followedBy(OrderSwitch.fieldOf(config)));
        }
        if (OrderSwitch.isAskedBy(change) && !OrderSwitch.isPending(config)) {
            requirePossible(view, group);
        }
        return change;
    }

    private static void requirePossible(MachineView view, GroupState group) {
        ConsumerKind kind = ConsumerKind.of(view, group);
        if (kind != ConsumerKind.GROUP && kind != ConsumerKind.WEBHOOK) {
            throw fixed("only a group of changes and a webhook can switch on their order");
        }
        OrderSwitch.obstacle(view, group.name()).ifPresent(obstacle -> {
            throw fixed(obstacle);
        });
        if (!view.supports(Feature.ORDER_SWITCH)) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "the order can be switched on only when the upgrade of the cluster is finished; run `penstock cluster finalize-upgrade`");
        }
        if (view.replays().newest(group.id()).filter(Replay::isActive).isPresent()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the order cannot be switched on during a replay; repeat this when the replay has ended");
        }
    }

    private static Refused fixed(String reason) {
        return new Refused(
                ErrorCode.INVALID_REQUEST,
                "the 'ordering' cannot be changed, because " + reason
                        + "; create another group and seek it where this one is");
    }
}
