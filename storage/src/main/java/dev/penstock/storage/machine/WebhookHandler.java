package dev.penstock.storage.machine;

import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import dev.penstock.storage.table.WebhookTable;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Creates and changes groups with their endpoints. Touches up to two rows more than the group's handlers. */
final class WebhookHandler {

    private final GroupHandler groups;
    private final UpdateHandler updates;

    WebhookHandler(GroupHandler groups, UpdateHandler updates) {
        this.groups = groups;
        this.updates = updates;
    }

    Reply create(ApplyContext entry, GroupCommand.CreateWebhook c) {
        return create(entry, c, WebhookTransport.NONE);
    }

    Reply create(ApplyContext entry, GroupCommand.CreateWebhookWithTransport c) {
        String fault = faultOf(c.transport());
        return fault != null ? Refusal.malformed(fault) : create(entry, c.create(), c.transport());
    }

    /** Leaves an existing group as it is, with or without an endpoint. */
    private Reply create(ApplyContext entry, GroupCommand.CreateWebhook c, WebhookTransport transport) {
        String fault = faultOf(c.webhook());
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        Reply reply = groups.create(entry, c.create());
        if (reply instanceof Reply.GroupCreated created && !created.existed()) {
            WebhookTable.insert(entry.tx, new WebhookState(created.groupId(), entry.index, c.webhook(), transport));
        }
        return reply;
    }

    Reply update(ApplyContext entry, GroupCommand.UpdateWebhook c) {
        return update(entry, c, Optional.empty());
    }

    Reply update(ApplyContext entry, GroupCommand.UpdateWebhookWithTransport c) {
        String fault = faultOf(c.transport());
        return fault != null ? Refusal.malformed(fault) : update(entry, c.update(), Optional.of(c.transport()));
    }

    /** @param transport empty = it stays as it is */
    private Reply update(ApplyContext entry, GroupCommand.UpdateWebhook c, Optional<WebhookTransport> transport) {
        String fault = faultOf(c.webhook());
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        int groupId = c.update().groupId();
        Optional<WebhookState> known = groupId < 0 ? Optional.empty() : WebhookTable.get(entry.tx, groupId);
        if (known.isEmpty()) {
            return new Rejected(Rejection.UNKNOWN_GROUP, "expected a group with a webhook, but got " + groupId);
        }
        long revision = known.get().revision();
        // A revision is a Raft index: two changes in one entry would have the same.
        if (revision != c.revision() || revision == entry.index) {
            return new Rejected(
                    Rejection.STALE_PLAN,
                    "expected revision " + revision + " of the webhook of group " + groupId + ", but got "
                            + c.revision());
        }
        Reply reply = updates.update(entry, c.update());
        if (reply instanceof Reply.Done) {
            WebhookTransport after = transport.orElse(known.get().transport());
            WebhookTable.update(entry.tx, new WebhookState(groupId, entry.index, c.webhook(), after));
        }
        return reply;
    }

    private static @Nullable String faultOf(WebhookTransport transport) {
        if (transport.longTimeoutMillis() < 0 || transport.longTimeoutMillis() > WebhookTransport.MAX_TIMEOUT_MILLIS) {
            return "expected a timeout of at most " + WebhookTransport.MAX_TIMEOUT_MILLIS + " ms";
        }
        if (transport.proxy().length > WebhookTransport.MAX_PROXY_BYTES) {
            return "expected a sealed proxy of at most " + WebhookTransport.MAX_PROXY_BYTES + " bytes";
        }
        if (transport.clientCertificate().length > WebhookTransport.MAX_CERTIFICATE_BYTES) {
            return "expected a sealed client certificate of at most " + WebhookTransport.MAX_CERTIFICATE_BYTES
                    + " bytes";
        }
        return null;
    }

    private static @Nullable String faultOf(Webhook webhook) {
        if (webhook.url().isEmpty() || webhook.url().length() > Webhook.MAX_URL_CHARACTERS) {
            return "expected a URL of 1 to " + Webhook.MAX_URL_CHARACTERS + " characters";
        }
        if (webhook.timeoutMillis() < 1 || webhook.timeoutMillis() > Webhook.MAX_TIMEOUT_MILLIS) {
            return "expected a timeout of 1 to " + Webhook.MAX_TIMEOUT_MILLIS + " ms";
        }
        if (webhook.batchSize() < 1 || webhook.batchSize() > Webhook.MAX_BATCH_SIZE) {
            return "expected a batch size of 1 to " + Webhook.MAX_BATCH_SIZE;
        }
        if (webhook.concurrency() < 1 || webhook.concurrency() > Webhook.MAX_CONCURRENCY) {
            return "expected a concurrency of 1 to " + Webhook.MAX_CONCURRENCY;
        }
        if (webhook.headers().length > Webhook.MAX_HEADER_BYTES) {
            return "expected sealed headers of at most " + Webhook.MAX_HEADER_BYTES + " bytes";
        }
        if (webhook.secret().length == 0
                || webhook.secret().length > Webhook.MAX_SECRET_BYTES
                || webhook.previousSecret().length > Webhook.MAX_SECRET_BYTES) {
            return "expected a sealed secret of 1 to " + Webhook.MAX_SECRET_BYTES + " bytes";
        }
        if (webhook.disabled().length() > Webhook.MAX_REASON_CHARACTERS) {
            return "expected a reason of at most " + Webhook.MAX_REASON_CHARACTERS + " characters";
        }
        return null;
    }
}
