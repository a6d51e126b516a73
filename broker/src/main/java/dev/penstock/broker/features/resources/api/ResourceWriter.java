package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.base.ports.ErrorCode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.features.destinations.api.WebhookMembers;
import dev.penstock.broker.features.destinations.webhook.SigningSecret;
import dev.penstock.broker.features.destinations.webhook.WebhookService;
import dev.penstock.broker.features.groups.api.GroupBackfill;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.features.resources.Change;
import dev.penstock.broker.features.resources.Kind;
import dev.penstock.broker.features.resources.Resource;
import dev.penstock.broker.features.streams.api.StreamApi;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.security.SecureRandom;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Makes the changes of a checked plan, and waits for each. One use, one thread. */
final class ResourceWriter {

    private static final long POLL_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    private final ResourcePorts ports;
    private final ResourceRequests requests;
    private final BooleanSupplier isLate;

    /** @param isLate true when there is no more time to wait for a source */
    ResourceWriter(ResourceRequests requests, BooleanSupplier isLate) {
        this.ports = requests.ports();
        this.requests = requests;
        this.isLate = isLate;
    }

    void write(Change change) {
        Resource resource = change.resource();
        if (change.action() == Change.Action.DELETE) {
            delete(resource).join();
            return;
        }
        switch (resource.kind()) {
            case SOURCE -> {
                requests.add(change).join();
                if (!change.creates()) {
                    ports.backfills().filterCheck().refresh(resource.name()).join();
                }
            }
            case STREAM -> {
                awaitSource(resource.name(), false);
                StreamApi.Wanted wanted = Definitions.limits(resource.members().path("retention"));
                ports.retention()
                        .set(resource.name(), wanted.limits(), wanted.diskShare())
                        .join();
            }
            case KEY ->
                ports.keys()
                        .put(
                                resource.name(),
                                resource.text("secret"),
                                resource.members()
                                        .path("scopes")
                                        .valueStream()
                                        .map(JsonNode::asText)
                                        .toList(),
                                change.members().contains("secret") ? KeyService.DEFAULT_OVERLAP_MILLIS : 0)
                        .join();
            default -> {
                if (change.creates()) {
                    createGroup(change);
                } else {
                    updateGroup(change);
                }
            }
        }
    }

    private CompletableFuture<?> delete(Resource resource) {
        return switch (resource.kind()) {
            case SOURCE -> ports.sources().remove(resource.name(), false);
            case STREAM -> throw new IllegalStateException("expected no plan that deletes a stream");
            case GROUP, QUEUE -> ports.groups().delete(resource.name());
            case WEBHOOK -> ports.webhooks().delete(resource.name());
            case SINK -> ports.sinks().delete(resource.name());
            case KEY -> ports.keys().revoke(resource.name(), false);
        };
    }

    private void createGroup(Change change) {
        Resource group = change.resource();
        String stream = group.text("stream");
        GroupConfig config = requests.config(group);
        GroupBackfill.Wanted backfill = ResourceRequests.backfill(group);
        boolean backfills = backfill != GroupBackfill.Wanted.NONE;
        awaitSource(
                stream,
                backfills
                        || !GroupSettings.transformOf(config).columns().rules().isEmpty());
        // The plan could not check the names if the source is new.
        requests.requireNames(change);
        List<String> tables = backfills
                ? GroupBackfill.tables(
                        ports.backfills(), stream, config.filter(), group.kind().word())
                : List.of();
        change.before().ifPresent(before -> delete(before).join());
        create(change, config).join();
        if (backfills) {
            start(new GroupBackfill(
                    ports.backfills(), group.name(), stream, tables, backfill == GroupBackfill.Wanted.EXCLUSIVE));
        }
    }

    private CompletableFuture<?> create(Change change, GroupConfig config) {
        Resource group = change.resource();
        StartPosition start = ResourceRequests.start(group);
        return switch (group.kind()) {
            case WEBHOOK ->
                ports.webhooks()
                        .create(
                                group.name(),
                                group.text("stream"),
                                start,
                                config,
                                ResourceRequests.endpoint(change),
                                group.members().has("secret")
                                        ? SigningSecret.parse(group.text("secret"))
                                        : SigningSecret.create(new SecureRandom()));
            case SINK -> ports.sinks().create(requests.sink(group), start);
            default ->
                ports.groups()
                        .create(
                                group.name(),
                                group.text("stream"),
                                start,
                                config,
                                Member.texts(group.members().path("tags")),
                                GroupParts.ofAttributes(
                                        Member.texts(group.members().path("attributes"))));
        };
    }

    /** No failure here is temporary, because a repeated request would find the group and report success. */
    private static void start(GroupBackfill backfill) {
        try {
            backfill.start(Long.MAX_VALUE).join();
        } catch (RuntimeException failure) {
            throw new Refused(
                    ErrorCode.BACKFILL_CHANGED,
                    "it was created, but you must start its backfill with 'penstock backfill start': "
                            + Refusals.refusal(failure).getMessage());
        }
    }

    private void updateGroup(Change change) {
        String name = change.resource().name();
        if (change.resource().kind() == Kind.SINK) {
            ports.sinks()
                    .update(
                            name,
                            ports.sinkMembers()
                                    .change(change.patch(), ports.sinks().named(name)))
                    .join();
        } else if (change.resource().kind() == Kind.WEBHOOK) {
            if (change.sets("secret")) {
                ports.webhooks()
                        .rotate(
                                name,
                                WebhookService.DEFAULT_OVERLAP_MILLIS,
                                SigningSecret.parse(change.resource().text("secret")))
                        .join();
            }
            // One command, so that neither URL gets what was selected for the other.
            GroupChange group = requests.change(change);
            TaggedFields routes = WebhookMembers.routes(Member.body(change.patch()), ports.codec(), name);
            ports.webhooks()
                    .update(
                            name,
                            ResourceRequests.endpoint(change),
                            group.withSettings(group.settings().followedBy(routes)))
                    .join();
        } else {
            GroupParts parts = GroupParts.ofAttributes(ResourceRequests.replacing(change, "attributes"));
            ports.groups().update(name, requests.change(change), group -> parts).join();
        }
    }

    /** A new source has a stream once the leader has reached its database, and its tables are known a little later. */
    private void awaitSource(String name, boolean needsTables) {
        while (!isOpen(name, needsTables)) {
            if (isLate.getAsBoolean()) {
                throw new Refused(
                        ErrorCode.SOURCE_CONFLICT,
                        "the source '" + name + "' is not read yet; 'penstock sources ls' says why");
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    private boolean isOpen(String name, boolean needsTables) {
        try (MachineView view = ports.state().openView()) {
            boolean isRead = ports.sources().configOf(name).isPresent()
                    && !view.takeover().paused()
                    && !view.pausedSources().contains(name);
            return !isRead
                    || (view.source(name)
                                    .filter(source -> source.phase() != SourceState.Phase.INTENT)
                                    .isPresent()
                            && (!needsTables || ports.backfills().filterCheck().knowsTables(name)));
        }
    }
}
