package dev.penstock.broker.features.destinations.webhook;

import java.util.List;

/** Port for metrics. Thread-safe; never blocks. */
public interface WebhookObserver {

    /**
     * A request ended.
     *
     * @param status 0 without a response
     * @param failed number of its events that will be sent again
     */
    void answered(String webhook, int status, int failed, long millis);

    /** All webhooks that there are now, in no order; only on the leader. */
    default void existing(List<String> webhooks) {}

    /** Webhooks that are disabled now, in no order; none on a node that does not lead. */
    void disabled(List<String> webhooks);
}
