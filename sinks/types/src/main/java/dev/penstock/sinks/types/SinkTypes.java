package dev.penstock.sinks.types;

import dev.penstock.expressions.ValueExpression;
import dev.penstock.sinks.types.archive.ArchiveSinkType;
import dev.penstock.sinks.types.kafka.KafkaSinkType;
import dev.penstock.sinks.types.nats.NatsSinkType;
import dev.penstock.sinks.types.postgres.PostgresSinkType;
import dev.penstock.sinks.types.rabbitmq.RabbitSinkType;
import dev.penstock.sinks.types.redis.RedisSinkType;
import dev.penstock.sinks.types.search.SearchType;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.sns.SnsSinkType;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.sinks.types.sqs.SqsSinkType;
import dev.penstock.sinks.types.webhook.WebhookType;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.Map;

/** Lists the types of sinks. */
public final class SinkTypes {

    public static final SinkType WEBHOOK = new WebhookType();

    /** The console and the command line offer them in this order. */
    public static final List<SinkType> ALL = List.of(
            new KafkaSinkType(),
            new PostgresSinkType(),
            SearchType.ELASTICSEARCH,
            SearchType.OPENSEARCH,
            SearchType.MEILISEARCH,
            SearchType.TYPESENSE,
            new SqsSinkType(),
            new SnsSinkType(),
            new RedisSinkType(),
            new RabbitSinkType(),
            new NatsSinkType(),
            new ArchiveSinkType(),
            WEBHOOK);

    private SinkTypes() {}

    /** See {@link SinkType#ordersByTextOfKey}. It is false for a consumer that is no sink. */
    public static boolean ordersByTextOfKey(GroupConfig config) {
        String name = SinkFields.of(config).type();
        return ALL.stream().anyMatch(type -> type.name().equals(name) && type.ordersByTextOfKey(config));
    }

    /** Returns what the destination of a group reads of each event, by the name of the setting. */
    public static Map<String, ValueExpression> expressions(GroupConfig config) {
        SinkFields sink = SinkFields.of(config);
        if (sink.type().isEmpty()) {
            return WEBHOOK.expressions(setting -> setting.in(config.settings()));
        }
        return ALL.stream()
                .filter(type -> type.name().equals(sink.type()))
                .findFirst()
                .map(type -> type.expressions(setting -> setting.in(sink.settings())))
                .orElse(Map.of());
    }
}
