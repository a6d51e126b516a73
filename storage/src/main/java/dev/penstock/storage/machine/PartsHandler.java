package dev.penstock.storage.machine;

import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookPart;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import dev.penstock.storage.table.WebhookTable;
import java.util.Optional;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Creates and changes groups with their parts. Touches up to three rows more than the group's handlers. */
final class PartsHandler {

    private final GroupHandler groups;
    private final UpdateHandler updates;

    PartsHandler(GroupHandler groups, UpdateHandler updates) {
        this.groups = groups;
        this.updates = updates;
    }

    Reply create(ApplyContext entry, GroupCommand.CreateWebhook c) {
        GroupParts parts = GroupParts.ofWebhook(0, c.webhook(), Optional.empty());
        return create(entry, new GroupCommand.CreateGroupWithParts(c.create(), new TreeMap<>(), parts));
    }

    /** Leaves an existing group as it is, with or without an endpoint. */
    Reply create(ApplyContext entry, GroupCommand.CreateGroupWithParts c) {
        WebhookPart endpoint = c.parts().webhook().orElse(null);
        String fault = endpoint == null ? null : faultOf(endpoint);
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        Reply reply = groups.create(entry, c.create(), c.tags(), c.parts().attributes());
        if (endpoint != null && reply instanceof Reply.GroupCreated created && !created.existed()) {
            WebhookTransport transport = endpoint.transport().orElse(WebhookTransport.NONE);
            WebhookTable.insert(
                    entry.tx, new WebhookState(created.groupId(), entry.index, endpoint.webhook(), transport));
        }
        return reply;
    }

    Reply update(ApplyContext entry, GroupCommand.UpdateWebhook c) {
        GroupParts parts = GroupParts.ofWebhook(c.revision(), c.webhook(), Optional.empty());
        return update(entry, new GroupCommand.UpdateGroupWithParts(c.update(), parts));
    }

    Reply update(ApplyContext entry, GroupCommand.UpdateGroupWithParts c) {
        WebhookPart endpoint = c.parts().webhook().orElse(null);
        if (endpoint == null) {
            return updates.update(entry, c.update(), c.parts().attributes());
        }
        String fault = faultOf(endpoint);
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
        if (revision != endpoint.revision() || revision == entry.index) {
            return new Rejected(
                    Rejection.STALE_PLAN,
                    "expected revision " + revision + " of the webhook of group " + groupId + ", but got "
                            + endpoint.revision());
        }
        Reply reply = updates.update(entry, c.update(), c.parts().attributes());
        if (reply instanceof Reply.Done) {
            WebhookTransport after = endpoint.transport().orElse(known.get().transport());
            WebhookTable.update(entry.tx, new WebhookState(groupId, entry.index, endpoint.webhook(), after));
        }
        return reply;
    }

    private static @Nullable String faultOf(WebhookPart endpoint) {
        String fault = faultOf(endpoint.transport().orElse(WebhookTransport.NONE));
        return fault != null ? fault : faultOf(endpoint.webhook());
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
