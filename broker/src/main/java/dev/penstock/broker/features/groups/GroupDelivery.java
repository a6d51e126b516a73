package dev.penstock.broker.features.groups;

import dev.penstock.broker.engine.planning.PulseMark;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.Locale;

/** How the messages of a group reach their consumers. */
public enum GroupDelivery {
    /** Consumers receive and acknowledge them. */
    PULL,
    /** The leader sends them to an endpoint. A group is a webhook's from its creation to its deletion, or never. */
    WEBHOOK,
    /** The leader writes them to another destination. This never changes either. */
    SINK,
    /** The group is the cursor of a named stream of Prisma Pulse's client. */
    PULSE;

    static GroupDelivery of(MachineView view, GroupState group) {
        if (view.webhook(group).isPresent()) {
            return WEBHOOK;
        }
        if (group.config().isSink()) {
            return SINK;
        }
        return PulseMark.isOn(view, group) ? PULSE : PULL;
    }

    public String word() {
        return name().toLowerCase(Locale.ROOT);
    }
}
