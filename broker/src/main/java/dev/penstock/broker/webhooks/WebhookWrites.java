package dev.penstock.broker.webhooks;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.util.Map;
import java.util.Optional;

/**
 * Makes the commands that store the settings of a webhook. A webhook without a transport gets the commands of feature
 * level 4, so it can be created and changed during an upgrade. Stateless.
 */
final class WebhookWrites {

    private WebhookWrites() {}

    static Command create(GroupCommand.CreateGroup group, Webhook webhook, Optional<WebhookTransport> transport) {
        GroupCommand.CreateWebhook create = new GroupCommand.CreateWebhook(group, webhook);
        return transport.isEmpty() ? create : new GroupCommand.CreateWebhookWithTransport(create, transport.get());
    }

    static Command update(
            String name,
            GroupCommand.UpdateGroup group,
            WebhookState before,
            WebhookChange settings,
            EndpointSecrets secrets) {
        byte[] stored = before.webhook().headers();
        Map<String, String> headers = settings.applyTo(secrets.headersIfReadable(name, stored));
        Webhook webhook = settings.applyTo(before.webhook())
                .headers(settings.headers().isEmpty() ? stored : secrets.encrypt(name, headers))
                .build();
        GroupCommand.UpdateWebhook update = new GroupCommand.UpdateWebhook(group, before.revision(), webhook);
        Optional<WebhookTransport> transport =
                settings.applyTo(before.transport(), text -> secrets.encrypt(name, text));
        return transport.isEmpty() ? update : new GroupCommand.UpdateWebhookWithTransport(update, transport.get());
    }
}
