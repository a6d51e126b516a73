package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.secrets.MasterKey;
import dev.penstock.broker.base.text.DurationText;
import dev.penstock.broker.engine.planning.PulseMark;
import dev.penstock.broker.engine.settings.AddedSourceSettings;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.SinkFields;
import dev.penstock.broker.engine.settings.SinkSettings;
import dev.penstock.broker.features.destinations.webhook.RouteSettings;
import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.features.resources.Kind;
import dev.penstock.broker.features.resources.Resource;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookState;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.TreeSet;
import java.util.function.BiFunction;

/**
 * Reads the resources of the cluster with their secrets, which must not leave the node. A secret that another master key
 * has encrypted is {@link Resource#STORED}, so any supplied value replaces it. Thread-safe; reads the store.
 */
record StoredResources(ResourcePorts ports) {

    /** Returns them by kind and name, without those of the nodes' configuration and the cursors of Prisma Pulse. */
    List<Resource> all() {
        List<Resource> all = new ArrayList<>();
        try (MachineView view = ports.state().openView()) {
            view.addedSources().stream()
                    .filter(source -> !ports.sources().isConfigured(source.name()))
                    .forEach(source -> all.add(source(source)));
            view.streams().forEach(stream -> all.add(stream(stream, view.diskShare(stream.id()))));
            view.groups().stream()
                    .filter(group -> !PulseMark.isOn(view, group))
                    .forEach(group -> all.add(group(view, group)));
        }
        ports.keys().list().stream()
                .map(KeyService.Listed::key)
                .filter(key -> !key.revoked() && !ports.keys().isConfigured(key.id()))
                .forEach(key -> all.add(key(key)));
        all.sort(Comparator.comparing(Resource::kind).thenComparing(Resource::name));
        return all.stream().map(this::asCaptured).toList();
    }

    /** Leaves out those tables of a source that its publication lacks, so that a plan shows them. Waits for Postgres. */
    private Resource asCaptured(Resource resource) {
        List<String> tables = resource.kind() == Kind.SOURCE ? ResourceRequests.tables(resource) : List.of();
        if (tables.isEmpty()) {
            return resource;
        }
        FilterCheck check = ports.backfills().filterCheck();
        check.refresh(resource.name()).join();
        ObjectNode members = resource.members().deepCopy();
        members.set(
                "tables",
                Member.array(tables.stream()
                        .filter(table -> !check.isLeftOut(resource.name(), TableName.parseOrPublic(table)))
                        .toList()));
        return resource(Kind.SOURCE, members);
    }

    private Resource resource(Kind kind, ObjectNode members) {
        return ResourceReader.complete(
                kind,
                "",
                ports.definitions().of(kind, members),
                setting -> Optional.ofNullable(members.get(setting.name())));
    }

    private Resource source(AddedSource source) {
        SourceSetup setup = source.setup();
        ObjectNode members = Member.object()
                .put("name", source.name())
                .put("url", setup.url())
                .put("slot", setup.slot())
                .put("publication", setup.publication());
        members.set("tables", Member.array(new TreeSet<>(setup.tables())));
        if (!setup.passwordFile().isEmpty()) {
            members.put("password_file", setup.passwordFile());
        }
        putSecret(members, "password", setup.password(), (key, stored) -> key.decryptPassword(source.name(), stored));
        putSettings(
                members,
                AddedSourceSettings.ALL,
                AddedSourceSettings.owner(source.name()),
                AddedSourceSettings.of(source));
        return resource(Kind.SOURCE, members);
    }

    private Resource stream(StreamState stream, int diskShare) {
        return resource(
                Kind.STREAM,
                Member.object()
                        .put("name", stream.name())
                        .set("retention", Definitions.retention(stream.retention(), diskShare)));
    }

    private Resource key(ApiKeyState key) {
        ObjectNode members = Member.object().put("id", key.id());
        members.set("scopes", Member.array(new TreeSet<>(key.scopes())));
        putSecret(members, "secret", key.secret(), (master, stored) -> master.decrypt(key.id(), stored));
        return resource(Kind.KEY, members);
    }

    private Resource group(MachineView view, GroupState group) {
        GroupConfig config = group.config();
        ObjectNode members = Member.object()
                .put("name", group.name())
                .put("stream", view.stream(group.streamId()).orElseThrow().name())
                .put("ordering", config.ordering() == GroupConfig.Ordering.KEY ? "key" : "none")
                // An offset or an LSN would mean nothing in a cluster that is built from the file.
                .put("start", group.requestedStart() instanceof StartPosition.Earliest ? "earliest" : "latest")
                .put("delay", DurationText.ofMillis(config.delayMillis()));
        members.setAll(GroupSettings.shown(config));
        members.set("filter", GroupDefinitions.filter(config.filter()));
        members.set("key_columns", GroupDefinitions.keyColumns(config.keyColumns()));
        putSettings(members, GroupSettings.FURTHER, GroupSettings.owner(group.name()), config.settings());
        Optional<WebhookState> webhook = view.webhook(group);
        if (webhook.isPresent()) {
            return webhook(members, group, webhook.get());
        }
        if (config.isSink()) {
            return sink(members, group);
        }
        members.put("receive_wait", DurationText.ofMillis(config.receiveWaitMillis()));
        members.set("tags", Member.object(view.tags(group)));
        members.set("attributes", Member.object(view.attributes(group)));
        config.queue()
                .ifPresent(queue -> members.put("maximum_message_size", queue.maxMessageBytes())
                        .put("message_retention", DurationText.ofMillis(queue.retentionMillis()))
                        .put("content_based_deduplication", queue.contentBasedDeduplication()));
        return resource(config.queue().isPresent() ? Kind.QUEUE : Kind.GROUP, members);
    }

    private Resource webhook(ObjectNode members, GroupState group, WebhookState state) {
        Webhook webhook = state.effective();
        members.put("url", webhook.url())
                .put("method", webhook.method().name())
                .put("format", webhook.format().name().toLowerCase(Locale.ROOT))
                .put("timeout", DurationText.ofMillis(webhook.timeoutMillis()))
                .put("batch_size", webhook.batchSize())
                .put("concurrency", webhook.concurrency());
        members.set("headers", Member.object(ports.webhooks().headers(group.name(), state)));
        BiFunction<MasterKey, byte[], Optional<String>> decrypt =
                (key, stored) -> key.decryptWebhook(group.name(), stored);
        putSecret(members, "secret", webhook.secret(), decrypt);
        putSecret(members, "proxy", state.transport().proxy(), decrypt);
        putSecret(members, "client_certificate", state.transport().clientCertificate(), decrypt);
        putSettings(
                members,
                RouteSettings.ALL,
                GroupSettings.owner(group.name()),
                group.config().settings());
        return resource(Kind.WEBHOOK, members);
    }

    private Resource sink(ObjectNode members, GroupState group) {
        SinkFields fields = SinkFields.of(group.config());
        members.put("type", fields.type());
        putSettings(
                members,
                SinkSettings.SHARED,
                GroupSettings.owner(group.name()),
                group.config().settings());
        ports.definitions()
                .typeOf(members)
                .ifPresent(type ->
                        putSettings(members, type.settings(), SinkFields.owner(group.name()), fields.settings()));
        return resource(Kind.SINK, members);
    }

    private void putSecret(
            ObjectNode members, String name, byte[] stored, BiFunction<MasterKey, byte[], Optional<String>> decrypt) {
        if (stored.length > 0) {
            members.set(
                    name,
                    ports.masterKey()
                            .flatMap(key -> decrypt.apply(key, stored))
                            .<JsonNode>map(TextNode::valueOf)
                            .orElse(Resource.STORED));
        }
    }

    private void putSettings(ObjectNode members, List<Setting<?>> settings, String owner, TaggedFields stored) {
        for (Setting<?> setting : settings) {
            try {
                ports.codec().json(setting, owner, stored).ifPresent(value -> members.set(setting.name(), value));
            } catch (Refused otherMasterKey) {
                members.set(setting.name(), Resource.STORED);
            }
        }
    }
}
