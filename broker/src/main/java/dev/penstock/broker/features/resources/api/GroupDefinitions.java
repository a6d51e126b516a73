package dev.penstock.broker.features.resources.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import dev.penstock.broker.base.httpclient.ClientCertificate;
import dev.penstock.broker.base.text.Excerpt;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.destinations.api.WebhookMembers;
import dev.penstock.broker.features.destinations.webhook.SigningSecret;
import dev.penstock.broker.features.groups.api.CreateGroup;
import dev.penstock.broker.features.resources.Resource;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.protocols.sqs.attributes.RequestedAttributes;
import dev.penstock.broker.protocols.sqs.attributes.VerbatimAttributes;
import dev.penstock.broker.protocols.sqs.operations.TagQueue;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookTransport;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** The members of groups, queues, webhooks and sinks beside their settings. Stateless. */
final class GroupDefinitions {

    static final List<Setting<?>> IDENTITY = List.of(
            Member.of(
                            "name",
                            Member.text(GroupNames::checkedGroup),
                            "Groups, queues, webhooks and sinks share their names.")
                    .required(),
            Member.of(
                    "stream",
                    Member.text(name -> GroupNames.checked(name, "stream")),
                    "By default, the stream of the default source."),
            Member.of(
                    "ordering",
                    ValueType.words("none", "key"),
                    "key: the messages of a row or a message group are delivered in order."));

    static final List<Setting<?>> SELECTION = List.of(
            Member.of(
                            "key_columns",
                            Member.json(
                                    "type: object, additionalProperties: { type: array, items: { type: string } }",
                                    (value, name) ->
                                            keyColumns(CreateGroup.keyColumns(Member.body(name, value), Set.of()))),
                            "The columns that replace the key of a table's rows in the order.")
                    .byDefault(Member.object()),
            Member.of(
                            "filter",
                            Member.json("$ref: '#/components/schemas/Filter'", GroupDefinitions::readFilter),
                            "The events that it gets.")
                    .byDefault(Member.object()),
            Member.of(
                            "start",
                            Member.json("$ref: '#/components/schemas/Start'", GroupDefinitions::readStart),
                            "Where it begins when it is created.")
                    .byDefault(TextNode.valueOf("latest")),
            Member.of("backfill", ValueType.flag(), "Whether its creation copies the existing rows into the stream.")
                    .byDefault(false),
            Member.of("exclusive_backfill", ValueType.flag(), "Like backfill, but no other group gets the rows.")
                    .byDefault(false));

    static final Setting<Long> RECEIVE_WAIT = Member.of(
                    "receive_wait",
                    ValueType.duration(RequestedAttributes.MAX_WAIT_SECONDS * 1_000L),
                    "The wait of an SQS receive that names none.")
            .byDefault(0L);

    static final List<Setting<?>> OF_SQS = List.of(
            RECEIVE_WAIT,
            Member.of("tags", Member.map(GroupDefinitions::tags), "The tags of the SQS queue.")
                    .byDefault(Member.object()),
            Member.of(
                            "attributes",
                            Member.map(given -> attributes(given, true)),
                            "The attributes of SQS that have no member, such as RedriveAllowPolicy.")
                    .byDefault(Member.object()));

    static final Setting<Integer> MESSAGE_SIZE = Member.of(
                    "maximum_message_size",
                    ValueType.integer(QueueConfig.MIN_MESSAGE_BYTES, QueueConfig.MAX_MESSAGE_BYTES),
                    "The limit of a message, in bytes.")
            .byDefault(QueueConfig.defaults().maxMessageBytes());
    static final Setting<Long> MESSAGE_RETENTION = Member.of(
                    "message_retention",
                    ValueType.duration(QueueConfig.MIN_RETENTION_MILLIS, QueueConfig.MAX_RETENTION_MILLIS),
                    "The age at which a message leaves the queue.")
            .byDefault(QueueConfig.defaults().retentionMillis());
    static final Setting<Boolean> DEDUPLICATION = Member.of(
                    "content_based_deduplication",
                    ValueType.flag(),
                    "Whether a FIFO queue deduplicates messages by their bodies.")
            .byDefault(false);
    static final List<Setting<?>> OF_QUEUE = List.of(MESSAGE_SIZE, MESSAGE_RETENTION, DEDUPLICATION);

    private static final Webhook USUAL = new Webhook.Builder().build();

    static final List<Setting<?>> OF_ENDPOINT = List.of(
            Member.of("url", endpointText(), "The URL of the endpoint.").required(),
            Member.of("method", ValueType.words("POST", "PUT"), "The method of the requests.")
                    .byDefault(USUAL.method().name()),
            Member.of("format", ValueType.words("native", "cloudevents"), "The format of the requests.")
                    .byDefault("native"),
            Member.of(
                            "timeout",
                            ValueType.duration(1, WebhookTransport.MAX_TIMEOUT_MILLIS),
                            "The time that a request may take.")
                    .byDefault(USUAL.timeoutMillis()),
            Member.of("batch_size", ValueType.integer(1, Webhook.MAX_BATCH_SIZE), "The most events in a request.")
                    .byDefault(USUAL.batchSize()),
            Member.of("concurrency", ValueType.integer(1, Webhook.MAX_CONCURRENCY), "The most requests in flight.")
                    .byDefault(USUAL.concurrency()),
            Member.of(
                            "secret",
                            Member.text(text -> SigningSecret.parse(text).reveal()),
                            "The signing secret: whsec_ and 24 to 64 bytes in base64.")
                    .secret(),
            Member.of(
                            "headers",
                            Member.json("type: object", GroupDefinitions::readHeaders),
                            "Further header fields of each request.")
                    .byDefault(Member.object())
                    .secret(),
            Member.of("proxy", endpointText(), "The URL of an HTTP proxy, or none.")
                    .secret(),
            Member.of(
                            "client_certificate",
                            Member.text(pem -> ClientCertificate.of(pem, pem).pem()),
                            "The client's certificate and its key, in one PEM text.")
                    .secret());

    private GroupDefinitions() {}

    static ObjectNode keyColumns(Map<String, List<String>> stored) {
        ObjectNode tables = Member.object();
        stored.forEach((table, columns) -> tables.set(KeyColumns.shown(table), Member.array(columns)));
        return tables;
    }

    static ObjectNode filter(EventFilter filter) {
        ObjectNode json = Member.object();
        if (!filter.tables().isEmpty()) {
            json.set("tables", Member.array(new TreeSet<>(filter.tables())));
        }
        if (!filter.actions().isEmpty()) {
            json.set("actions", Member.array(new TreeSet<>(filter.actions())));
        }
        return filter.where().isEmpty() ? json : json.put("where", filter.where());
    }

    /** Returns the attributes as they are stored, which is without those that have their default. */
    static SortedMap<String, String> attributes(Map<String, String> given, boolean fifo) {
        Map<String, String> others = new TreeMap<>(given);
        SortedMap<String, String> stored = VerbatimAttributes.takeFrom(others, fifo, Map.of());
        if (!others.isEmpty()) {
            throw new IllegalArgumentException(
                    "expected attributes of SQS that have no member of their own, such as RedriveAllowPolicy, but got "
                            + Excerpt.of(String.join(", ", others.keySet())));
        }
        return stored;
    }

    private static Map<String, String> tags(Map<String, String> tags) {
        ValueType.require(tags.size() <= GroupChange.MAX_TAGS, "at most " + GroupChange.MAX_TAGS, "tags");
        TagQueue.check("", tags, Set.of());
        return tags;
    }

    private static JsonNode readFilter(JsonNode value, String name) {
        EventFilter filter = FilterMembers.of(Member.body(name, value));
        GroupFilter.compile(filter);
        return filter(filter);
    }

    private static JsonNode readStart(JsonNode value, String name) {
        StartPositions.parse(value, name);
        return value;
    }

    private static ValueType<String> endpointText() {
        return ValueType.text("URL", (text, name) -> WebhookMembers.change(Member.body(name, TextNode.valueOf(text))));
    }

    private static JsonNode readHeaders(JsonNode value, String name) {
        ValueType.require(value.isObject(), "header fields with a value for each", name);
        ObjectNode supplied = Member.object();
        ObjectNode headers = Member.object();
        value.forEachEntry((header, text) -> {
            if (text.equals(Resource.STORED)) {
                headers.set(header.toLowerCase(Locale.ROOT), text);
            } else {
                supplied.set(header, text);
            }
        });
        WebhookMembers.change(Member.body(name, supplied)).headers().forEach((header, text) -> {
            ValueType.require(!text.isEmpty(), "a value", name + "." + header);
            headers.put(header, text);
        });
        ValueType.require(headers.size() == value.size(), "each header field once", name);
        return headers;
    }
}
