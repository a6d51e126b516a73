package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.config.ConnectionString;
import dev.penstock.broker.base.config.SourceSettings;
import dev.penstock.broker.base.text.DurationText;
import dev.penstock.broker.engine.settings.AddedSourceSettings;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.SinkSettings;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.destinations.types.SinkType;
import dev.penstock.broker.features.destinations.webhook.RouteSettings;
import dev.penstock.broker.features.keys.api.KeyApi;
import dev.penstock.broker.features.resources.Kind;
import dev.penstock.broker.features.resources.Resource;
import dev.penstock.broker.features.sources.SourceSetups;
import dev.penstock.broker.features.sources.api.SourceChanges;
import dev.penstock.broker.features.streams.api.StreamApi;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Retention;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Lists the members of each kind of resource. Reading, export and the JSON Schema follow from these lists, which contain
 * the lists of settings, so a new setting needs no change here. Immutable.
 */
public record Definitions(List<SinkType> sinkTypes) {

    /** The keys within those members whose parts can be checked one by one. */
    static final Map<String, List<String>> PARTS = Map.of(
            "filter",
            List.of("tables", "actions", "where"),
            "retention",
            List.of("time", "bytes", "hold_bytes", "disk_share"));

    private static final List<Setting<?>> OF_SOURCE = List.of(
            Member.of(
                            "name",
                            Member.text(name -> GroupNames.checked(name, "source")),
                            "The name of the source and of its stream.")
                    .required(),
            Member.of(
                            "url",
                            Member.text(
                                    url -> SourceSetups.connection(url).url().text()),
                            "The connection string.")
                    .required(),
            Member.of("password", ValueType.text("PASSWORD"), "The password of the role.")
                    .secret(),
            Member.of(
                    "password_file",
                    ValueType.text("NAME"),
                    "The name of a file with the password in node.secrets_dir of each node."),
            Member.of(
                    "slot",
                    Member.matching(SourceSettings.SLOT, SourceSettings.SLOT_IN_WORDS),
                    "The slot, which is adopted if it exists. By default, a new slot penstock_NAME."),
            Member.of(
                            "publication",
                            Member.matching(SourceSettings.PUBLICATION, SourceSettings.PUBLICATION_IN_WORDS),
                            "The publication.")
                    .byDefault(SourceSetups.DEFAULT_NAME),
            Member.of(
                            "tables",
                            Member.set(0, SourceChanges.MAX_TABLES, table -> table),
                            "The tables that the publication must have. Missing ones are added to it.")
                    .byDefault(Member.array(List.of())));

    private static final List<Setting<?>> OF_STREAM = List.of(
            Member.of(
                            "name",
                            Member.text(name -> GroupNames.checked(name, "stream")),
                            "The name of the stream's source.")
                    .required(),
            Member.of(
                            "retention",
                            Member.json("""
                    type: object, additionalProperties: false, properties: {
                      time: { $ref: '#/components/schemas/DurationInput' },
                      bytes: { $ref: '#/components/schemas/SizeInput' },
                      hold_bytes: { $ref: '#/components/schemas/SizeInput' },
                      disk_share: { type: integer } }""", Definitions::readRetention),
                            "The limits of the stream. {} keeps everything.")
                    .required());

    private static final List<Setting<?>> OF_KEY = List.of(
            Member.of("id", Member.text(KeyApi::checked), "The access key id.").required(),
            Member.of("scopes", Member.set(1, ApiKeyState.MAX_SCOPES, KeyApi::scope), "What the key may do.")
                    .required(),
            Member.of(
                            "secret",
                            Member.matching("[!-~]{16,256}", "16 to 256 printable characters without spaces"),
                            "The secret, which a new key needs.")
                    .secret());

    /** @param resource its {@code type} selects the settings of a sink */
    public List<Setting<?>> of(Kind kind, JsonNode resource) {
        List<List<Setting<?>>> lists = switch (kind) {
            case SOURCE -> List.of(OF_SOURCE, AddedSourceSettings.ALL);
            case STREAM -> List.of(OF_STREAM);
            case GROUP ->
                List.of(
                        GroupDefinitions.IDENTITY,
                        GroupDefinitions.SELECTION,
                        GroupSettings.ALL,
                        GroupDefinitions.OF_SQS);
            case QUEUE ->
                List.of(
                        GroupDefinitions.IDENTITY,
                        GroupSettings.ALL,
                        GroupDefinitions.OF_QUEUE,
                        GroupDefinitions.OF_SQS);
            case WEBHOOK ->
                List.of(
                        GroupDefinitions.IDENTITY,
                        GroupDefinitions.OF_ENDPOINT,
                        RouteSettings.ALL,
                        GroupDefinitions.SELECTION,
                        GroupSettings.OF_WEBHOOKS);
            case SINK ->
                List.of(
                        GroupDefinitions.IDENTITY,
                        ofType(resource),
                        SinkSettings.SHARED,
                        GroupDefinitions.SELECTION,
                        SinkSettings.OF_GROUP);
            case KEY -> List.of(OF_KEY);
        };
        return lists.stream().<Setting<?>>flatMap(List::stream).toList();
    }

    private List<Setting<?>> ofType(JsonNode sink) {
        List<Setting<?>> settings = new ArrayList<>();
        settings.add(Member.of(
                        "type",
                        ValueType.words(sinkTypes.stream().map(SinkType::name).toArray(String[]::new)),
                        "The type of the destination.")
                .required());
        typeOf(sink).ifPresent(type -> settings.addAll(type.settings()));
        return settings;
    }

    Optional<SinkType> typeOf(JsonNode sink) {
        return sinkTypes.stream()
                .filter(type -> type.name().equals(sink.path("type").asText()))
                .findFirst();
    }

    /** Returns a copy with the short forms written out. For example, the password of a URL moves to its own member. */
    public ObjectNode normalized(Kind kind, ObjectNode resource) {
        ObjectNode members = resource.deepCopy();
        try {
            if (kind == Kind.SINK) {
                typeOf(members).ifPresent(type -> type.normalize(members));
            } else if (kind == Kind.SOURCE && !members.hasNonNull("password") && !members.hasNonNull("password_file")) {
                ConnectionString url =
                        ConnectionString.parse(members.path("url").asText());
                if (url.hasPlaceholder()) {
                    members.set("password", Resource.STORED);
                } else if (!url.password().isEmpty()) {
                    members.put("password", url.password());
                }
            }
        } catch (IllegalArgumentException e) {
            // The reader of the member reports the same, with its key.
        }
        return members;
    }

    static ObjectNode retention(Retention limits, int diskShare) {
        ObjectNode json = Member.object();
        if (limits.ageMillis() > 0) {
            long day = TimeUnit.DAYS.toMillis(1);
            json.put(
                    "time",
                    limits.ageMillis() % day == 0
                            ? limits.ageMillis() / day + "d"
                            : DurationText.ofMillis(limits.ageMillis()));
        }
        if (limits.bytes() > 0) {
            json.put("bytes", size(limits.bytes()));
        }
        if (limits.holdBytes() > 0) {
            json.put("hold_bytes", size(limits.holdBytes()));
        }
        return diskShare == DiskShare.NONE ? json : json.put("disk_share", diskShare);
    }

    private static String size(long bytes) {
        List<String> units = List.of("B", "KiB", "MiB", "GiB", "TiB");
        int unit = Math.min(units.size() - 1, Long.numberOfTrailingZeros(bytes) / 10);
        return (bytes >> (10 * unit)) + units.get(unit);
    }

    static StreamApi.Wanted limits(JsonNode retention) {
        JsonMembers members =
                Member.body("retention", retention).object("retention").orElseThrow();
        return retention.isEmpty()
                ? new StreamApi.Wanted(Retention.UNLIMITED, DiskShare.NONE)
                : StreamApi.wanted(members);
    }

    private static JsonNode readRetention(JsonNode value, String name) {
        ValueType.require(value.isObject(), "limits such as {time: 7d}, or {} to keep everything,", name);
        StreamApi.Wanted wanted = limits(value);
        return retention(wanted.limits(), wanted.diskShare());
    }
}
