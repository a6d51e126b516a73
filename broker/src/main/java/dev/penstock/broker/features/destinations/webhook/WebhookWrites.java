package dev.penstock.broker.features.destinations.webhook;

import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.util.Map;
import java.util.Optional;

/** Makes the part of a command that stores the changed settings of a webhook. Stateless. */
final class WebhookWrites {

    private WebhookWrites() {}

    static GroupParts update(String name, WebhookState before, WebhookChange settings, EndpointSecrets secrets) {
        byte[] stored = before.webhook().headers();
        Map<String, String> headers =
                settings.applyTo(secrets.open(name, before).headers());
        Webhook webhook = settings.applyTo(before.webhook())
                .headers(settings.headers().isEmpty() ? stored : secrets.encrypt(name, headers))
                .build();

        Optional<WebhookTransport> transport =
                settings.applyTo(before.transport(), text -> secrets.encrypt(name, text));
        return GroupParts.ofWebhook(before.revision(), webhook, transport);
    }
}
