package dev.penstock.broker.groups;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupState;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * The number of a group's lost messages that an operator has accepted. It is stored among the group's attributes, under a name
 * that SQS does not have, and no request shows or sets it as an attribute. Stateless.
 */
public final class AcceptedLoss {

    private static final String ATTRIBUTE = "penstock.AcceptedLoss";

    private AcceptedLoss() {}

    /** Upper bound of the messages that retention has deleted since an operator last accepted the group's loss. */
    public static long lostSince(MachineView view, GroupState group) {
        long lost = group.losses().atMost();
        return lost == 0 ? 0 : lost - Long.parseLong(view.attributes(group).getOrDefault(ATTRIBUTE, "0"));
    }

    /** Adds to an update of the group that all of its present loss is accepted. */
    static Command accepting(MachineView view, GroupCommand.UpdateGroup update) {
        long lost = view.group(update.groupId())
                .map(group -> group.losses().atMost())
                .orElse(0L);
        return new GroupCommand.UpdateQueue(update, new TreeMap<>(Map.of(ATTRIBUTE, lost == 0 ? "" : Long.toString(lost))));
    }

    /** The attributes that clients have set. */
    static SortedMap<String, String> without(SortedMap<String, String> attributes) {
        if (!attributes.containsKey(ATTRIBUTE)) {
            return attributes;
        }
        SortedMap<String, String> others = new TreeMap<>(attributes);
        others.remove(ATTRIBUTE);
        return others;
    }
}
