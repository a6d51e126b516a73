package dev.penstock.sinks.types.rabbitmq;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.types.queues.QueueMessages;
import dev.penstock.sinks.types.queues.QueueOptions;
import dev.penstock.sinks.types.queues.QueueSink;
import dev.penstock.sinks.types.queues.Routing;
import dev.penstock.sinks.types.queues.ServerSettings;
import dev.penstock.sinks.types.queues.Servers;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.util.List;
import java.util.Optional;

/** The sink that publishes to RabbitMQ. */
public final class RabbitSinkType implements SinkType {

    private static final ServerSettings SERVERS = new ServerSettings(
            new ServerSettings.Scheme("amqp", 5672),
            new ServerSettings.Scheme("amqps", 5671),
            "The server as amqp://HOST:PORT/VHOST, or amqps:// for TLS. Several hosts have commas between them.");

    private static final ValueType<String> NAME = ValueType.text(
            "NAME",
            (text, name) -> ValueType.require(
                    !text.isEmpty() && RabbitSettings.isShort(text), "a name of 1 to 255 bytes", name));

    private static final Setting<String> EXCHANGE = Setting.tagged(
                    9,
                    Feature.QUEUE_SINKS,
                    "exchange",
                    NAME,
                    "The exchange that gets the messages. Give this or queue.")
            .as(Role.PLACE);
    private static final Setting<String> QUEUE = Setting.tagged(
                    10,
                    Feature.QUEUE_SINKS,
                    "queue",
                    NAME,
                    "The queue that gets all messages, through the default exchange.")
            .as(Role.PLACE);
    private static final Setting<String> PREFIX = Setting.tagged(
                    11,
                    Feature.QUEUE_SINKS,
                    "prefix",
                    Routing.PREFIX,
                    "Each table has the routing key PREFIX.SCHEMA.TABLE. Without this, the prefix is the name of the sink.")
            .as(Role.PLACE);
    private static final Setting<String> ROUTING_KEY = Setting.tagged(
                    12,
                    Feature.QUEUE_SINKS,
                    "routing_key",
                    Routing.EXPRESSION,
                    "The routing key of all events, or an expression for that of each.")
            .as(Role.PLACE);

    @Override
    public String name() {
        return "rabbitmq";
    }

    @Override
    public String description() {
        return "Publishes each change to an exchange or a queue of RabbitMQ.";
    }

    @Override
    public List<Setting<?>> settings() {
        return SERVERS.with(EXCHANGE, QUEUE, PREFIX, ROUTING_KEY);
    }

    @Override
    public boolean keepsEveryEvent(TaggedFields settings) {
        return true;
    }

    @Override
    public void normalize(ObjectNode request) {
        SERVERS.normalize(request);
        Routing.normalize(request, ROUTING_KEY);
    }

    @Override
    public boolean needsInspection(SinkConfig config) {
        return config.find(QUEUE).isPresent() && !QueueOptions.of(config).allowsLoss();
    }

    @Override
    public boolean ordersByTextOfKey(GroupConfig sink) {
        return sink.ordering() == GroupConfig.Ordering.KEY;
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        Servers servers = SERVERS.read(config, ports);
        ValueType.require(RabbitSettings.isShort(servers.path()), "a virtual host of at most 255 bytes", "endpoint");
        Optional<String> queue = config.find(QUEUE);
        if (queue.isPresent() == config.find(EXCHANGE).isPresent()) {
            throw new IllegalArgumentException("expected either 'exchange' or 'queue'");
        }
        if (queue.isPresent()
                && (config.find(PREFIX).isPresent() || config.find(ROUTING_KEY).isPresent())) {
            throw new IllegalArgumentException(
                    "'prefix' and 'routing_key' apply only to an exchange, and not to 'queue'");
        }
        Routing routing = queue.map(Routing::to).orElseGet(() -> Routing.of(config, ROUTING_KEY, PREFIX, '.'));
        QueueOptions options = QueueOptions.of(config);
        String contentType = GroupSettings.transformOf(config.group()).shape() == Format.CLOUDEVENTS
                ? "application/cloudevents+json"
                : "application/json";
        RabbitSettings settings = new RabbitSettings(
                config.name(), servers, config.find(EXCHANGE).orElse(""), queue, routing, contentType, options);
        return new Destination(
                servers.toString(),
                QueueOptions.limits(config),
                () -> new QueueSink(
                        QueueMessages.of(config, routing),
                        options,
                        ports.confirmLeader(),
                        () -> RabbitPublisher.connect(settings)));
    }
}
