package dev.penstock.broker.webhooks;

import dev.penstock.storage.model.Webhook;
import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What requests to a group's endpoint need, its secrets open. Printing one never shows them.
 *
 * @param revision of the stored webhook
 * @param source URI reference of the stream, for CloudEvents
 * @param ordered whether the group's messages come in order of their keys
 * @param webhook with the timeout that applies
 * @param headers further header fields
 * @param previousSecret signs too, until {@link Webhook#previousUntilWallMillis}
 */
record Endpoint(
        String group,
        long revision,
        String source,
        boolean ordered,
        URI url,
        Webhook webhook,
        Map<String, String> headers,
        SigningSecret secret,
        Optional<SigningSecret> previousSecret,
        EndpointTransport transport) {

    List<SigningSecret> secretsAt(long wallMillis) {
        return previousSecret
                .filter(previous -> wallMillis < webhook.previousUntilWallMillis())
                .map(previous -> List.of(secret, previous))
                .orElse(List.of(secret));
    }

    @Override
    public String toString() {
        return "Endpoint[" + group + ", revision " + revision + "]";
    }
}
