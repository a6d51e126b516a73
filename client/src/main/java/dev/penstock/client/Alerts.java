package dev.penstock.client;

import java.util.List;

/** The alerts of a cluster. Thread-safe. */
public final class Alerts {

    record Listed(List<Alert> alerts) {}

    record Accepted(long accepted) {}

    private final Requests requests;

    Alerts(Requests requests) {
        this.requests = requests;
    }

    /** The alerts that the key may see, the most urgent ones first. Also works without a leader. */
    public List<Alert> list() {
        return requests.call("GET", "/v1/alerts", null, true, Listed.class).alerts();
    }

    /**
     * Ends the alert {@code messages_lost} of a group or webhook, until it loses another message.
     *
     * @return upper bound of the messages that it has lost in all
     */
    public long acceptLoss(String group) {
        return requests.call("POST", Requests.groupPath(group, "/accept-loss"), Json.EMPTY_OBJECT, true, Accepted.class)
                .accepted();
    }
}
