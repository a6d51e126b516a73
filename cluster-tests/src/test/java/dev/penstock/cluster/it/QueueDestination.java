package dev.penstock.cluster.it;

import java.io.Closeable;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;

/** A queue on loopback for sinks to write to. Its constructor starts the server and creates the queue, and closing stops the server. */
interface QueueDestination extends Closeable {

    List<String> TYPES = List.of("redis", "nats", "rabbitmq", "sqs", "sns");

    /** The name of the queue, stream or topic. */
    String NAME = "changes";

    /** Headers of the size that a sink gives to each message. */
    Map<String, String> HEADERS = Map.of(
            "penstock-id",
            "01J5BCFR8F8DBJDXAQ5YJPZ6VY",
            "penstock-offset",
            "100000",
            "penstock-action",
            "insert",
            "penstock-table",
            "public.orders");

    /** @param isFifo for SQS and SNS */
    static QueueDestination start(String type, Path parent, boolean isFifo) throws Exception {
        Path directory = parent.resolve(type);
        return switch (type) {
            case "redis" -> new RedisQueue(directory);
            case "nats" -> new NatsQueue(directory);
            case "rabbitmq" -> new RabbitQueue(directory);
            case "sqs", "sns" -> new MotoQueue(directory, type.equals("sns"), isFifo);
            default -> throw new IllegalArgumentException("expected one of " + TYPES + ", but got " + type);
        };
    }

    Map<String, Object> settings();

    /** Takes the server down, and brings it back with its data. */
    void restart() throws Exception;

    /** Returns the bodies in the order in which a consumer gets them. */
    List<String> consume() throws Exception;

    /** Writes the body with the client alone, and waits for the confirmations after each batch. */
    void writeBare(byte[] body, int batches, int batchSize) throws Exception;

    /** Empties the queue, and returns how many messages it had. */
    long purge() throws Exception;
}
