package dev.penstock.sinks.types.aws;

import dev.penstock.base.aws.AwsIdentity;
import dev.penstock.base.aws.AwsKeys;
import dev.penstock.base.httpclient.EndpointAddress;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.Setting.Role;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.settings.ValueType;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.queues.QueueMessages;
import dev.penstock.sinks.types.queues.QueueOptions;
import dev.penstock.sinks.types.queues.QueueSink;
import dev.penstock.sinks.types.queues.Routing;
import dev.penstock.sinks.types.queues.SinkFailure;
import dev.penstock.sinks.types.spi.Destination;
import dev.penstock.sinks.types.spi.SinkConfig;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import java.net.URI;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * Where the requests for one queue or topic go, and who signs them. It loads no class of the SDK.
 *
 * @param target the server, with {@code /ACCOUNT/NAME} as its path
 * @param ownKeys empty if the sink uses the node's credentials
 */
public record AwsAccess(
        EndpointAddress target, String region, Optional<AwsKeys> ownKeys, SinkPorts ports, QueueOptions options) {

    public static final Setting<String> REGION = Setting.tagged(
                    3,
                    Feature.QUEUE_SINKS,
                    "region",
                    ValueType.text(
                            "REGION",
                            (text, name) -> ValueType.require(
                                    text.matches("[a-z0-9-]{1,63}"), "a region such as eu-west-1", name)),
                    "The region for signatures. Without this, it is that of the destination, else aws.region, else us-east-1.")
            .as(Role.HARMLESS);
    private static final Setting<URI> ENDPOINT = Setting.tagged(
                    4,
                    Feature.QUEUE_SINKS,
                    "endpoint",
                    ValueType.url("https", "http"),
                    "The server that gets the requests in place of the usual one, such as a VPC endpoint or an emulator.")
            .as(Role.SERVER);
    public static final Setting<String> ACCESS_KEY_ID = Setting.tagged(
                    5,
                    Feature.QUEUE_SINKS,
                    "access_key_id",
                    ValueType.text(
                            "ID",
                            (text, name) -> ValueType.require(
                                    text.matches("[!-~]{1,128}"), "the id of a key, without spaces,", name)),
                    "An access key of the sink's own. Without this, it uses the node's credentials if aws.sinks allows that.")
            .as(Role.HARMLESS);
    public static final Setting<String> SECRET_ACCESS_KEY = Setting.tagged(
                    6,
                    Feature.QUEUE_SINKS,
                    "secret_access_key",
                    ValueType.text("SECRET"),
                    "The secret of that access key.")
            .secret();

    /** Returns all settings of a type. The one that names its queue or topic has the tag 2. */
    public static List<Setting<?>> settingsWith(Setting<?> target) {
        return List.of(target, ACCESS_KEY_ID, SECRET_ACCESS_KEY, REGION, ENDPOINT, QueueOptions.ALLOW_LOSS);
    }

    /**
     * @param usual the target unless the sink names an endpoint
     * @throws IllegalArgumentException with a message for the user
     */
    public static AwsAccess of(
            SinkConfig config, SinkPorts ports, EndpointAddress usual, Optional<String> usualRegion) {
        Optional<AwsKeys> own = ownKeys(config.values());
        Optional<EndpointAddress> given = config.find(ENDPOINT).map(EndpointAddress::of);
        given.ifPresent(url -> ValueType.require(url.path().equals("/"), "a URL without a path", ENDPOINT.name()));
        EndpointAddress server = given.orElse(usual);
        return new AwsAccess(
                new EndpointAddress(server.tls(), server.host(), server.port(), usual.path()),
                config.find(REGION)
                        .or(() -> usualRegion)
                        .or(ports.aws()::region)
                        .orElse("us-east-1"),
                own,
                ports,
                QueueOptions.of(config));
    }

    /** A row that is only inserted has no changes to reorder. */
    public static List<Hazard> hazards(SinkConfig config, String target, String noun) {
        List<String> actions = config.group().filter().actions();
        boolean changesRows = actions.isEmpty() || actions.contains("update") || actions.contains("delete");
        if (target.endsWith(".fifo") || config.group().ordering() != GroupConfig.Ordering.KEY || !changesRows) {
            return List.of();
        }
        return List.of(Hazard.of(
                Risk.UNORDERED_DESTINATION,
                "a standard " + noun
                        + " keeps no order, so its consumers can get an old state of a row after a newer one",
                "Use a FIFO " + noun + ", or create the sink with the ordering none if its consumers need no order"));
    }

    /** Empty if the node's credentials are to be used. */
    public static Optional<AwsKeys> ownKeys(SettingValues values) {
        Optional<String> secret = values.get(SECRET_ACCESS_KEY);
        if (values.get(ACCESS_KEY_ID).isPresent() != secret.isPresent()) {
            throw new IllegalArgumentException("expected both 'access_key_id' and 'secret_access_key', or neither");
        }
        return values.get(ACCESS_KEY_ID).map(id -> new AwsKeys(id, secret.orElseThrow(), "", Instant.MAX));
    }

    /** @param service makes the client, on the sink's thread */
    public Destination destination(SinkConfig config, String address, Supplier<AwsService> service) {
        return new Destination(
                        address,
                        QueueOptions.limits(config),
                        () -> new QueueSink(
                                QueueMessages.of(config, Routing.to("")),
                                options,
                                ports.confirmLeader(),
                                () -> AwsPublisher.connect(this, service)))
                .borrowing(this::keys);
    }

    boolean isFifo() {
        return target.path().endsWith(".fifo");
    }

    /** Throws {@link SinkFailure} if the sink has no credentials. It may block while the node renews its own. */
    AwsKeys keys() {
        try {
            return ownKeys.orElseGet(() -> ports.aws().keys(target));
        } catch (IllegalArgumentException refused) {
            throw new SinkFailure(
                    Outcome.misconfigured(
                            refused.getMessage() + ", or give the sink access_key_id and secret_access_key"),
                    refused);
        } catch (AwsIdentity.Unavailable e) {
            throw new SinkFailure(Outcome.unavailable(String.valueOf(e.getMessage())), e);
        }
    }
}
