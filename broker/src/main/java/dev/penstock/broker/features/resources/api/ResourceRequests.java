package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.SettingValues;
import dev.penstock.broker.expressions.transforms.Transform;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.api.WebhookMembers;
import dev.penstock.broker.features.destinations.webhook.WebhookChange;
import dev.penstock.broker.features.groups.api.CreateGroup;
import dev.penstock.broker.features.groups.api.GroupBackfill;
import dev.penstock.broker.features.resources.Change;
import dev.penstock.broker.features.resources.Kind;
import dev.penstock.broker.features.resources.Resource;
import dev.penstock.broker.features.sources.NewSource;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.broker.features.sources.api.SourceChanges;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.features.streams.api.TransformMembers;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Turns resources into the arguments of the services, with the parsers of the other routes. The checks and the writer both
 * use it, so what is written has been checked. Thread-safe.
 *
 * @param namedSlots the sources that may adopt a slot
 * @param unattended true if a node applies the file at its start
 */
record ResourceRequests(ResourcePorts ports, Set<String> namedSlots, boolean unattended) {

    NewSource source(Resource source) {
        ObjectNode members = source.members().deepCopy();
        if (!namedSlots.contains(source.name())) {
            members.remove("slot");
        }
        return SourceChanges.described(source.name(), Member.body(members));
    }

    CompletableFuture<SourceService.Added> add(Change change) {
        Resource source = change.resource();
        return unattended && namedSlots.contains(source.name())
                ? ports.sources().addUnattended(source(source), newTables(change))
                : ports.sources().replace(source(source), newTables(change));
    }

    /** Returns the tables that a change adds to a source. Its others may have been dropped since. */
    static List<String> newTables(Change change) {
        Set<String> known =
                Set.copyOf(change.before().map(ResourceRequests::tables).orElse(List.of()));
        return tables(change.resource()).stream()
                .filter(table -> !known.contains(table))
                .toList();
    }

    static List<String> tables(Resource source) {
        return source.members()
                .path("tables")
                .valueStream()
                .map(JsonNode::asText)
                .toList();
    }

    GroupConfig config(Resource group) {
        JsonMembers members = Member.body(group.members());
        GroupConfig config = CreateGroup.config(members, ports.codec(), group.name());
        return switch (group.kind()) {
            case WEBHOOK ->
                config.withSettings(
                        config.settings().changedBy(WebhookMembers.routes(members, ports.codec(), group.name())));
            case SINK -> config;
            default -> withSqs(new GroupChange.Builder(), group).build().applyTo(config);
        };
    }

    /** Returns the change of a group or a queue, or of the group of a webhook. */
    GroupChange change(Change update) {
        Resource group = update.resource();
        SettingValues values = SettingValues.read(GroupSettings.ALL, update.patch());
        GroupChange.Builder change = GroupSettings.releasedChange(values);
        if (update.sets("filter")) {
            change.filter(FilterMembers.of(Member.body(group.members())));
        }
        if (update.sets("tags")) {
            Map<String, String> tags = Member.texts(group.members().path("tags"));
            change.tags(tags)
                    .removedTags(replacing(update, "tags").keySet().stream()
                            .filter(tag -> !tags.containsKey(tag))
                            .toList());
        }
        return withSqs(change, group)
                .build()
                .withSettings(ports.codec().change(values, GroupSettings.owner(group.name()), TaggedFields.NONE));
    }

    private static GroupChange.Builder withSqs(GroupChange.Builder change, Resource group) {
        SettingValues.read(GroupDefinitions.OF_SQS, group.members())
                .get(GroupDefinitions.RECEIVE_WAIT)
                .ifPresent(change::receiveWaitMillis);
        if (group.kind() == Kind.QUEUE) {
            SettingValues queue = SettingValues.read(GroupDefinitions.OF_QUEUE, group.members());
            change.queue(new QueueConfig(
                    queue.get(GroupDefinitions.MESSAGE_SIZE).orElseThrow(),
                    queue.get(GroupDefinitions.MESSAGE_RETENTION).orElseThrow(),
                    queue.get(GroupDefinitions.DEDUPLICATION).orElseThrow()));
        }
        return change;
    }

    /** Returns the texts of a member, with an empty one for each that an update removes. */
    static Map<String, String> replacing(Change change, String member) {
        Map<String, String> texts = Member.texts(change.resource().members().path(member));
        if (!change.creates()) {
            change.before()
                    .orElseThrow()
                    .members()
                    .path(member)
                    .fieldNames()
                    .forEachRemaining(name -> texts.putIfAbsent(name, ""));
        }
        return texts;
    }

    static WebhookChange endpoint(Change change) {
        ObjectNode members = change.creates() ? change.resource().members().deepCopy() : change.patch();
        if (members.hasNonNull("client_certificate")) {
            String pem = members.path("client_certificate").asText();
            members.putObject("client_certificate").put("certificate", pem).put("key", pem);
        }
        if (members.has("headers")) {
            members.set("headers", Member.object(replacing(change, "headers")));
        }
        return WebhookMembers.change(Member.body(members));
    }

    SinkService.Wanted sink(Resource sink) {
        return ports.sinkMembers().creation(sink.members(), Optional.empty()).sink();
    }

    static StartPosition start(Resource group) {
        return group.members().has("start")
                ? StartPositions.parse(group.members().path("start"), "start")
                : new StartPosition.Latest();
    }

    static GroupBackfill.Wanted backfill(Resource group) {
        return GroupBackfill.Wanted.read(Member.body(group.members()));
    }

    /** Refuses a new transform that names a table or a column wrongly, because a misspelt mask would hide nothing. */
    void requireNames(Change change) {
        GroupConfig config = config(change.resource());
        Transform transform = GroupSettings.transformOf(config);
        if (change.sets("transform") && !transform.isNone()) {
            TransformMembers.requireNames(
                    ports.backfills().filterCheck(),
                    transform,
                    config.filter(),
                    change.resource().text("stream"));
        }
    }
}
