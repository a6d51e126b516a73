package dev.penstock.sinks.types.kafka;

import dev.penstock.base.ports.Risk;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.kafka.RecordRules.Envelope;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.EventTexts;
import dev.penstock.sinks.types.spi.IamLogin;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.spi.TlsOptions;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;

/** The sink that writes to Kafka. */
public final class KafkaSinkType implements SinkType {

    private static final long BATCH_BYTES = 4 << 20;

    /** The batches in flight share transactions, whose commits would otherwise limit the rate. */
    private static final int CONCURRENCY = 8;

    private static final ValueType<String> EXPRESSION =
            ValueType.text("EXPRESSION", (text, name) -> ValueExpression.compileText(text));

    private static final Setting<List<String>> BROKERS = Setting.tagged(
                    1,
                    Feature.SINKS,
                    "brokers",
                    ValueType.texts("HOST:PORT", (broker, name) -> KafkaAccess.checkBroker(broker)),
                    "Some brokers of the cluster, each as host:port.")
            .required()
            .as(Role.SERVER);
    private static final Setting<String> TOPIC_PREFIX = Setting.tagged(
                    2,
                    Feature.SINKS,
                    "topic_prefix",
                    ValueType.text("PREFIX"),
                    "Each table has the topic PREFIX.SCHEMA.TABLE. Without this, the prefix is the name of the sink.")
            .as(Role.PLACE)
            .safe();
    private static final Setting<String> TOPIC = Setting.tagged(
                    3,
                    Feature.SINKS,
                    "topic",
                    EXPRESSION,
                    "An expression that gives the topic of each event. A constant needs quotes, as in 'orders'.")
            .as(Role.PLACE);
    private static final Setting<String> KEY = Setting.tagged(
            4,
            Feature.SINKS,
            "key",
            EXPRESSION,
            "An expression that gives the message key of each record, in place of the row's primary key.");
    private static final Setting<Boolean> TOMBSTONES = Setting.tagged(
                    5,
                    Feature.SINKS,
                    "tombstones",
                    ValueType.flag(),
                    "Whether a deleted or changed primary key gets a record without a value.")
            .byDefault(true)
            .safe();
    private static final Setting<Boolean> TRUNCATE = Setting.tagged(
                    6,
                    Feature.SINKS,
                    "truncate",
                    ValueType.flag(),
                    "Whether a truncate is written, to each partition of its topic.")
            .byDefault(false)
            .safe();
    private static final Setting<Boolean> CREATE_TOPICS = Setting.tagged(
                    7,
                    Feature.SINKS,
                    "create_topics",
                    ValueType.flag(),
                    "Whether the sink creates missing topics. Without this, only the broker may create them.")
            .byDefault(false)
            .safe();
    private static final Setting<Integer> PARTITIONS = Setting.tagged(
                    8,
                    Feature.SINKS,
                    "partitions",
                    ValueType.integer(0, 10_000),
                    "The partitions of a topic that the sink creates.")
            .byDefault(0, "the broker's default")
            .safe();
    private static final Setting<Integer> REPLICATION_FACTOR = Setting.tagged(
                    9,
                    Feature.SINKS,
                    "replication_factor",
                    ValueType.integer(0, 100),
                    "The replicas of a topic that the sink creates.")
            .byDefault(0, "the broker's default")
            .safe();
    private static final Setting<Boolean> COMPACT = Setting.tagged(
                    10,
                    Feature.SINKS,
                    "compact",
                    ValueType.flag(),
                    "Whether a topic that the sink creates is compacted, if its first record has a message key.")
            .byDefault(false)
            .safe();
    private static final Setting<String> COMPRESSION = Setting.tagged(
                    11,
                    Feature.SINKS,
                    "compression",
                    ValueType.words("none", "gzip", "lz4", "zstd"),
                    "How records are compressed.")
            .byDefault("none")
            .safe();
    private static final Setting<String> TRANSACTIONAL_ID = Setting.tagged(
            12,
            Feature.SINKS,
            "transactional_id",
            ValueType.text(
                    "ID",
                    (id, name) -> ValueType.require(
                            id.matches("[A-Za-z0-9._-]{1,200}"),
                            "1 to 200 letters, digits, dots, hyphens and underscores",
                            name)),
            "No other producer may use this id. Without this, it is penstock-CLUSTER-SINK.");
    private static final TlsOptions TLS = TlsOptions.tagged(13, Feature.SINKS);
    private static final Setting<String> SASL = Setting.tagged(
                    17,
                    Feature.SINKS,
                    "sasl",
                    ValueType.words("plain", "scram-sha-256", "scram-sha-512"),
                    "The mechanism of the login.")
            .safe();
    private static final Setting<String> USER = Setting.tagged(
                    18, Feature.SINKS, "user", ValueType.text("NAME"), "The user of the login.")
            .as(Role.HARMLESS);
    private static final Setting<String> PASSWORD = Setting.tagged(
                    19, Feature.SINKS, "password", ValueType.text("PASSWORD"), "The password of the login.")
            .secret();
    private static final Setting<String> EXACTLY_ONCE = Setting.tagged(
                    20,
                    Feature.MORE_SINK_SETTINGS,
                    "exactly_once",
                    ValueType.words("preferred", "required", "never"),
                    "Whether the sink writes in transactions that include its position. With preferred it does so as far as Kafka allows.")
            .byDefault("preferred")
            .safe();

    @Override
    public String name() {
        return "kafka";
    }

    @Override
    public String description() {
        return "Writes each change as a record to Kafka.";
    }

    @Override
    public List<Setting<?>> settings() {
        return List.of(
                BROKERS,
                TOPIC_PREFIX,
                TOPIC,
                KEY,
                TOMBSTONES,
                TRUNCATE,
                CREATE_TOPICS,
                PARTITIONS,
                REPLICATION_FACTOR,
                COMPACT,
                COMPRESSION,
                EXACTLY_ONCE,
                TRANSACTIONAL_ID,
                TLS.enabled(),
                TLS.authorities(),
                TLS.certificate(),
                TLS.key(),
                SASL,
                USER,
                PASSWORD,
                IamLogin.IAM,
                IamLogin.REGION);
    }

    @Override
    public boolean keepsRows(TaggedFields settings) {
        return COMPACT.in(settings).orElseThrow();
    }

    @Override
    public boolean ordersByTextOfKey(GroupConfig sink) {
        return KEY.in(SinkFields.of(sink).settings()).isEmpty();
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        KafkaSettings settings = settingsOf(config, ports);
        return new Destination(
                        String.join(",", settings.access().brokers()),
                        config.limits(BATCH_BYTES, CONCURRENCY, true),
                        () -> new KafkaSink(settings, ports.confirmLeader()))
                .borrowing(settings.access()::requireCredentials);
    }

    static KafkaSettings settingsOf(SinkConfig config, SinkPorts ports) {
        return new KafkaSettings(
                new KafkaAccess(
                        config.get(BROKERS), tls(config), sasl(config), IamLogin.of(config, ports), ports.addresses()),
                config.find(TRANSACTIONAL_ID).orElse("penstock-" + config.cluster() + "-" + config.name()),
                KafkaSettings.ExactlyOnce.valueOf(config.get(EXACTLY_ONCE).toUpperCase(Locale.ROOT)),
                records(config),
                newTopics(config),
                config.get(COMPRESSION),
                config.timeoutMillis(),
                SinkFields.isStrict(config.group()),
                lacksDeletes(config));
    }

    /** With {@code compact} a sink gets deletes in any format, unless its user has left them out. */
    private static boolean lacksDeletes(SinkConfig config) {
        GroupConfig group = config.group();
        Transform transform = GroupSettings.transformOf(group);
        List<String> actions = group.filter().actions();
        return SinkFields.isStrict(group)
                && (transform.hasBody() || transform.shape() == Format.ROW)
                && !actions.isEmpty()
                && !actions.contains(Action.DELETE.word())
                && !config.get(COMPACT)
                && !AcceptedRisks.of(group).contains(Risk.MISSED_EVENTS);
    }

    private static RecordRules records(SinkConfig config) {
        require(
                config.find(TOPIC).isEmpty() || config.find(TOPIC_PREFIX).isEmpty(),
                "expected 'topic' or 'topic_prefix', but not both");
        return new RecordRules(
                config.find(TOPIC_PREFIX).orElse(config.name()),
                expression(config, TOPIC),
                expression(config, KEY),
                config.get(TOMBSTONES),
                config.get(TRUNCATE),
                envelopeOf(GroupSettings.transformOf(config.group()).shape()));
    }

    private static Envelope envelopeOf(MessageShape shape) {
        return switch (shape instanceof Format format ? format : Format.NATIVE) {
            case DEBEZIUM, DEBEZIUM_LEGACY -> Envelope.DEBEZIUM;
            case DEBEZIUM_SCHEMA -> Envelope.DEBEZIUM_SCHEMA;
            case CLOUDEVENTS -> Envelope.CLOUDEVENTS;
            case NATIVE, ROW, SEQUIN -> Envelope.OTHER;
        };
    }

    private static Optional<Function<SinkEvent, String>> expression(SinkConfig config, Setting<String> setting) {
        return config.find(setting).map(text -> EventTexts.of(config, setting, text));
    }

    private static Optional<KafkaSettings.NewTopics> newTopics(SinkConfig config) {
        int partitions = config.get(PARTITIONS);
        int replicas = config.get(REPLICATION_FACTOR);
        boolean compact = config.get(COMPACT);
        if (!config.get(CREATE_TOPICS)) {
            require(
                    partitions == 0 && replicas == 0 && !compact,
                    "'partitions', 'replication_factor' and 'compact' apply only to topics that the sink creates; set 'create_topics' too");
            return Optional.empty();
        }
        require(
                !(compact && config.get(TRUNCATE)),
                "expected 'compact' or 'truncate', but not both, because a compacted topic takes no record without a key");
        return Optional.of(new KafkaSettings.NewTopics(partitions, replicas, compact));
    }

    private static Optional<KafkaAccess.Sasl> sasl(SinkConfig config) {
        boolean wanted = config.find(SASL).isPresent();
        require(
                config.find(USER).isPresent() == wanted && config.find(PASSWORD).isPresent() == wanted,
                "expected all of 'sasl', 'user' and 'password', or none of them");
        return config.find(SASL)
                .map(word -> KafkaAccess.Mechanism.valueOf(
                        word.toUpperCase(Locale.ROOT).replace('-', '_')))
                .map(mechanism -> new KafkaAccess.Sasl(mechanism, config.get(USER), config.get(PASSWORD)));
    }

    private static Optional<KafkaAccess.Tls> tls(SinkConfig config) {
        return TLS.read(config)
                .map(checked -> new KafkaAccess.Tls(
                        config.find(TLS.authorities()),
                        config.find(TLS.certificate())
                                .map(chain -> new KafkaAccess.Identity(chain, config.get(TLS.key())))));
    }

    private static void require(boolean valid, String problem) {
        if (!valid) {
            throw new IllegalArgumentException(problem);
        }
    }
}
