package dev.penstock.spring;

import dev.penstock.client.Message;
import dev.penstock.client.ThrowawayNode;
import java.util.List;

/** Runs the methods with {@link PenstockListener} in a test that has {@link WithThrowawayNode}. It serves one test at a time. */
public final class TestListeners {

    private final ThrowawayNode node;
    private final Listeners listeners;

    TestListeners(ThrowawayNode node, Listeners listeners) {
        this.node = node;
        this.listeners = listeners;
    }

    /** Calls the group's method on this thread for each message that is committed or due, and returns the messages. It throws what the method throws,
     * and fails as the start of the application would if the method does not take the actions of the group. */
    public List<Message> drain(String group) throws Exception {
        return drain(group, true);
    }

    /** @param requireCommit whether to fail if the test has committed nothing at all */
    public List<Message> drain(String group, boolean requireCommit) throws Exception {
        Listener listener = listeners.byGroup().get(group);
        if (listener == null) {
            throw new IllegalArgumentException(
                    "expected a @PenstockListener for the group '" + group + "', but the application has them for "
                            + listeners.byGroup().keySet());
        }
        listener.check(node.client().group(group));
        return node.drain(group, listener.handler(), listener.options().around(), requireCommit);
    }
}
