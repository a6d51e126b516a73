package dev.penstock.storage.model;

/** @param revision Raft index of the last change */
public record WebhookState(int groupId, long revision, Webhook webhook, WebhookTransport transport) {

    /** Returns the webhook with the timeout that applies to its requests. Commands take {@link #webhook} instead. */
    public Webhook effective() {
        return transport.longTimeoutMillis() == 0
                ? webhook
                : webhook.change().timeoutMillis(transport.longTimeoutMillis()).build();
    }
}
