package dev.penstock.peers.systems;

import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.process.Network;
import dev.penstock.peers.process.Testbed;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The systems that can be measured. */
public enum Contender {
    PENSTOCK,
    PENSTOCK_SQS,
    KAFKA,
    KAFKA_FSYNC,
    KAFKA_PLAIN,
    NATS,
    NATS_FSYNC,
    RABBITMQ,
    POSTGRES,
    BARE_LOOP;

    /** The server that {@code peers/fetch} must provide, because Maven does not. */
    public Optional<String> download() {
        return switch (this) {
            case NATS, NATS_FSYNC -> Optional.of("nats");
            case RABBITMQ -> Optional.of("rabbitmq");
            default -> Optional.empty();
        };
    }

    public boolean isDeployable() {
        return this == PENSTOCK || this == KAFKA || this == KAFKA_FSYNC || this == KAFKA_PLAIN;
    }

    /**
     * @param cache has a directory for each {@link #download}
     * @param network null for plain connections without a distance
     */
    public Broker start(Testbed testbed, Path cache, @Nullable Network network) throws Exception {
        Path installation = cache.resolve(download().orElse(""));
        return switch (this) {
            case PENSTOCK -> new PenstockNative(testbed, network);
            case PENSTOCK_SQS -> new PenstockSqs(testbed);
            case KAFKA -> new KafkaCluster(testbed, network, KafkaCluster.Variant.SHARE_GROUP);
            case KAFKA_FSYNC -> new KafkaCluster(testbed, network, KafkaCluster.Variant.SHARE_GROUP_WITH_FSYNC);
            case KAFKA_PLAIN -> new KafkaCluster(testbed, network, KafkaCluster.Variant.PLAIN_GROUP);
            case NATS, NATS_FSYNC -> new NatsCluster(testbed, installation, this == NATS_FSYNC);
            case RABBITMQ -> new RabbitCluster(testbed, installation);
            case POSTGRES -> new PostgresQueue(testbed);
            case BARE_LOOP -> new BareLoop();
        };
    }

    /** The name on the command line and in the tables. */
    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }
}
