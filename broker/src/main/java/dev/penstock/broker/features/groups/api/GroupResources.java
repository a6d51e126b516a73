package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.kinds.PulseMark;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.settings.ValueType;
import dev.penstock.base.text.DurationText;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.features.groups.Choice;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.QueueConfig;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;

/** The section {@code groups} or {@code queues} of a resource file. */
public record GroupResources(Kind kind, GroupService groups, ConsumerResources consumers, SqsRules sqs)
        implements ResourceStore {

    private static final Setting<Integer> MESSAGE_SIZE = Member.of(
                    "maximum_message_size",
                    ValueType.integer(QueueConfig.MIN_MESSAGE_BYTES, QueueConfig.MAX_MESSAGE_BYTES),
                    "The limit of a message, in bytes.")
            .byDefault(QueueConfig.defaults().maxMessageBytes())
            .safe();
    private static final Setting<Long> MESSAGE_RETENTION = Member.of(
                    "message_retention",
                    ValueType.duration(QueueConfig.MIN_RETENTION_MILLIS, QueueConfig.MAX_RETENTION_MILLIS),
                    "The age at which a message becomes a dead letter if it has failed, and is deleted if nobody has received it. Without it none is deleted, and one that fails after four days becomes a dead letter.")
            .safe();
    private static final Setting<Boolean> DEDUPLICATION = Member.of(
                    "content_based_deduplication",
                    ValueType.flag(),
                    "Whether a FIFO queue deduplicates messages by their bodies.")
            .byDefault(false)
            .safe();
    private static final List<Setting<?>> OF_QUEUE = List.of(MESSAGE_SIZE, MESSAGE_RETENTION, DEDUPLICATION);

    public static ResourceDefinition definition(Kind kind, SqsRules sqs) {
        List<Setting<?>> ofSqs = List.of(
                Member.of(
                                "receive_wait",
                                ValueType.duration(sqs.maxWaitMillis()),
                                "The wait of an SQS receive that names none.")
                        .byDefault(0L),
                Member.of("tags", Member.map(sqs.tags()), "The tags of the SQS queue.")
                        .byDefault(Member.object()),
                Member.of(
                                "attributes",
                                Member.map(given -> sqs.attributes().apply(given, true)),
                                "The attributes of SQS that have no member, such as RedriveAllowPolicy.")
                        .byDefault(Member.object()));
        return new ConsumerDefinition(
                kind == Kind.QUEUE
                        ? Setting.joined(ConsumerDefinition.IDENTITY, GroupSettings.ALL, OF_QUEUE, ofSqs)
                        : Setting.joined(
                                ConsumerDefinition.IDENTITY, ConsumerDefinition.SELECTION, GroupSettings.ALL, ofSqs),
                kind);
    }

    @Override
    public List<ObjectNode> read() {
        return consumers.read(kind, (members, view, group) -> {
            members.put("receive_wait", DurationText.ofMillis(group.config().receiveWaitMillis()));
            members.set("tags", Member.object(view.tags(group)));
            members.set("attributes", Member.object(view.attributes(group)));
            group.config().queue().ifPresent(queue -> {
                members.put(MESSAGE_SIZE.name(), queue.maxMessageBytes());
                if (queue.retentionMillis() != QueueConfig.NO_RETENTION) {
                    members.put(MESSAGE_RETENTION.name(), DurationText.ofMillis(queue.retentionMillis()));
                }
                members.put(DEDUPLICATION.name(), queue.contentBasedDeduplication());
            });
        });
    }

    @Override
    public Resource exported(Resource stored) {
        return consumers.exported(stored, config -> Map.of());
    }

    @Override
    public Resource comparedWith(Resource wanted, Resource present) {
        return consumers.comparedWith(wanted, present, exported(present));
    }

    @Override
    public void check(Change change, Checks checks) {
        Resource group = change.resource();
        GroupConfig config = config(group);
        boolean ordered = config.ordering() == GroupConfig.Ordering.KEY;
        consumers.check(change, config, checks);
        checks.attempt("attributes", () -> {
            var unused = sqs.attributes().apply(texts(group, "attributes"), ordered);
        });
        String key = kmsKey(group);
        checks.require(
                key.isEmpty() || change.before().map(GroupResources::kmsKey).equals(Optional.of(key)),
                "attributes",
                SqsRules.NO_KMS);
        if (kind == Kind.QUEUE) {
            checks.require(
                    config.mode() == GroupConfig.Mode.CHANGES, "mode", "expected changes, because a queue has no rows");
            checks.require(
                    ordered || !config.queue().orElseThrow().contentBasedDeduplication(),
                    DEDUPLICATION.name(),
                    "expected 'ordering: key' with it");
        } else {
            checks.require(
                    !change.sets("tags") || !group.members().path("tags").has(PulseMark.TAG),
                    "tags",
                    "the tag " + PulseMark.TAG + " is reserved for the streams of Prisma Pulse");
            consumers.checkRisks(change, config, checks);
        }
    }

    private static String kmsKey(Resource group) {
        return group.members().path("attributes").path(SqsRules.KMS_KEY).asText("");
    }

    @Override
    public List<String> effects(Change change) {
        return ConsumerResources.effects(
                change,
                Map.of(
                        MESSAGE_RETENTION.name(),
                        "If it has a retention, messages that are older than this leave the queue."));
    }

    @Override
    public void write(Change change, Run run) {
        Resource group = change.resource();
        SortedMap<String, String> tags = texts(group, "tags");
        GroupParts attributes = GroupParts.ofAttributes(change.replacing("attributes"));
        if (change.creates()) {
            GroupConfig config = config(group);
            consumers.create(
                    change,
                    config,
                    run,
                    start -> groups.create(group.name(), group.text("stream"), start, config, tags, attributes));
            return;
        }
        GroupChange update = consumers.change(change, own -> {
            setSqsMembers(own, group);
            if (change.sets("tags")) {
                own.tags(tags)
                        .removedTags(change.replacing("tags").keySet().stream()
                                .filter(tag -> !tags.containsKey(tag))
                                .toList());
            }
        });
        GroupChange named = change.sets(MESSAGE_RETENTION.name()) ? Choice.MESSAGE_RETENTION.namedBy(update) : update;
        groups.update(group.name(), named, stored -> attributes).join();
    }

    /** Adds the retention of a queue to a change. An empty text stands for none. */
    static GroupChange withRetention(GroupChange change, GroupConfig present, String text) {
        QueueConfig queue =
                present.queue().orElseThrow(() -> HttpFailure.invalid("expected 'message_retention' only for a queue"));
        long millis = text.isEmpty()
                ? QueueConfig.NO_RETENTION
                : SettingValues.of(OF_QUEUE, Map.of(MESSAGE_RETENTION.name(), text))
                        .get(MESSAGE_RETENTION)
                        .orElseThrow();
        return Choice.MESSAGE_RETENTION.namedBy(
                change.withQueue(new QueueConfig(queue.maxMessageBytes(), millis, queue.contentBasedDeduplication())));
    }

    @Override
    public void delete(Resource group) {
        groups.delete(group.name()).join();
    }

    private GroupConfig config(Resource group) {
        GroupChange.Builder change = new GroupChange.Builder();
        setSqsMembers(change, group);
        return change.build().applyTo(consumers.config(group));
    }

    private void setSqsMembers(GroupChange.Builder change, Resource group) {
        change.receiveWaitMillis(DurationText.parse(group.text("receive_wait")).toMillis());
        if (kind == Kind.QUEUE) {
            SettingValues queue = SettingValues.read(OF_QUEUE, group.members());
            change.queue(new QueueConfig(
                    queue.get(MESSAGE_SIZE).orElseThrow(),
                    queue.get(MESSAGE_RETENTION).orElse(QueueConfig.NO_RETENTION),
                    queue.get(DEDUPLICATION).orElseThrow()));
        }
    }

    private static SortedMap<String, String> texts(Resource group, String member) {
        return Member.texts(group.members().path(member));
    }
}
