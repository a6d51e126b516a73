package dev.penstock.sinks.types.nats;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.ValueType;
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
import java.util.stream.Stream;

/** The sink that publishes to NATS JetStream. */
public final class NatsSinkType implements SinkType {

    private static final ServerSettings SERVERS = new ServerSettings(
            new ServerSettings.Scheme("nats", 4222),
            new ServerSettings.Scheme("tls", 4222),
            "The server as nats://HOST:PORT, or tls:// for TLS. Several hosts have commas between them.");

    private static final Setting<String> PREFIX = Setting.tagged(
                    9,
                    Feature.QUEUE_SINKS,
                    "prefix",
                    Routing.PREFIX,
                    "Each table has the subject PREFIX.SCHEMA.TABLE. Without this, the prefix is the name of the sink.")
            .as(Role.PLACE);
    private static final Setting<String> SUBJECT = Setting.tagged(
                    10,
                    Feature.QUEUE_SINKS,
                    "subject",
                    Routing.EXPRESSION,
                    "The subject of all events, or an expression for that of each.")
            .as(Role.PLACE);
    private static final Setting<String> AUTH_TOKEN = Setting.tagged(
                    11, Feature.QUEUE_SINKS, "auth_token", ValueType.text("TOKEN"), "The token of the login.")
            .secret();
    private static final Setting<String> NKEY_SEED = Setting.tagged(
                    12,
                    Feature.QUEUE_SINKS,
                    "nkey_seed",
                    ValueType.text(
                            "SEED",
                            (seed, name) -> ValueType.require(
                                    seed.matches("SU[A-Z2-7]{56}"),
                                    "the 58 characters of a user's seed, which begin with SU,",
                                    name)),
                    "The seed of the user's NKey, as in the second block of a .creds file.")
            .secret();
    private static final Setting<String> JWT = Setting.tagged(
                    13,
                    Feature.QUEUE_SINKS,
                    "jwt",
                    ValueType.text("JWT"),
                    "The user's JWT, as in the first block of a .creds file. It needs nkey_seed.")
            .secret();

    @Override
    public String name() {
        return "nats";
    }

    @Override
    public String description() {
        return "Publishes each change to a stream of NATS JetStream.";
    }

    @Override
    public List<Setting<?>> settings() {
        return SERVERS.with(PREFIX, SUBJECT, AUTH_TOKEN, NKEY_SEED, JWT);
    }

    @Override
    public boolean keepsEveryEvent(TaggedFields settings) {
        return true;
    }

    @Override
    public void normalize(ObjectNode request) {
        SERVERS.normalize(request);
        Routing.normalize(request, SUBJECT);
    }

    @Override
    public boolean needsInspection(SinkConfig config) {
        return !QueueOptions.of(config).allowsLoss();
    }

    @Override
    public boolean ordersByTextOfKey(GroupConfig sink) {
        return sink.ordering() == GroupConfig.Ordering.KEY;
    }

    @Override
    public Destination destination(SinkConfig config, SinkPorts ports) {
        Servers servers = SERVERS.read(config, ports);
        ValueType.require(servers.path().isEmpty(), "a URL without a path", "endpoint");
        if (Stream.of(ServerSettings.USER, AUTH_TOKEN, NKEY_SEED)
                                .filter(login -> config.find(login).isPresent())
                                .count()
                        > 1
                || servers.user().isPresent() != servers.password().isPresent()
                || (config.find(JWT).isPresent() && config.find(NKEY_SEED).isEmpty())) {
            throw new IllegalArgumentException(
                    "expected at most one login: 'user' with 'password', 'auth_token', or 'nkey_seed' with or without 'jwt'");
        }
        Routing given = Routing.of(config, SUBJECT, PREFIX, '.');
        Routing routing = config.find(SUBJECT).isEmpty()
                ? given
                : new Routing(given.route().andThen(Subjects::escaped), given.mayReadRows());
        QueueOptions options = QueueOptions.of(config);
        NatsSettings settings = new NatsSettings(
                config.name(),
                servers,
                config.find(AUTH_TOKEN),
                config.find(NKEY_SEED),
                config.find(JWT),
                routing,
                options);
        return new Destination(
                servers.toString(),
                QueueOptions.limits(config),
                () -> new QueueSink(
                        QueueMessages.of(config, routing),
                        options,
                        ports.confirmLeader(),
                        () -> NatsPublisher.connect(settings)));
    }
}
