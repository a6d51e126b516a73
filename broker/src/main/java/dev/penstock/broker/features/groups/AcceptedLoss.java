package dev.penstock.broker.features.groups;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupParts;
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

    /** Returns the change by which all of the group's present loss is accepted. */
    static GroupParts accepting(GroupState group) {
        long lost = group.losses().atMost();
        return GroupParts.ofAttributes(Map.of(ATTRIBUTE, lost == 0 ? "" : Long.toString(lost)));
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
