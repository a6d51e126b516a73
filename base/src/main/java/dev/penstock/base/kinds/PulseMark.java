package dev.penstock.base.kinds;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;

/**
 * The tag of the groups that belong to named streams of Prisma Pulse. A group gets it in the command that creates it,
 * and no later request can set or remove it. Stateless.
 */
public final class PulseMark {

    public static final String TAG = "pulse";

    /**
     * The tag's value. Nodes of feature level 4 write the name of the stream instead, which has no space, and keep the
     * client's filter in the group.
     */
    public static final String VALUE = "named stream";

    private PulseMark() {}

    /** Whether the tag means anything on such a group. It does not on a queue that is sent to. */
    public static boolean fits(GroupConfig config) {
        return config.queue().isEmpty();
    }

    static boolean isOn(MachineView view, GroupState group) {
        String value = view.tags(group).get(TAG);
        return value != null
                && (value.equals(VALUE)
                        || view.stream(group.streamId())
                                .filter(stream -> stream.name().equals(value))
                                .isPresent());
    }
}
