package dev.penstock.peers;

import io.debezium.engine.ChangeEvent;
import io.debezium.engine.DebeziumEngine;
import io.debezium.engine.format.Json;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.CountDownLatch;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * Drains a slot through the Debezium Engine into Kafka, as JSON without schemas. The producer has the batches of Penstock's,
 * but no transactions, and nothing waits for it before the end. Writes one line: the nanoseconds in which Kafka confirmed
 * the rows after those that warm up.
 *
 * <p>Arguments: JDBC address, slot, publication, rows, rows that only warm up, broker.
 */
public final class DebeziumToKafka {

    private DebeziumToKafka() {}

    public static void main(String[] args) throws InterruptedException {
        CountDownLatch warm = new CountDownLatch(Integer.parseInt(args[4]));
        CountDownLatch all = new CountDownLatch(Integer.parseInt(args[3]) + Integer.parseInt(args[4]));
        KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", args[5], "acks", "all", "batch.size", 64 << 10, "linger.ms", 5),
                new StringSerializer(),
                new StringSerializer());
        Properties settings = DebeziumReader.settings(args);
        settings.setProperty("converter.schemas.enable", "false");
        DebeziumEngine<ChangeEvent<String, String>> engine = DebeziumEngine.create(Json.class)
                .using(settings)
                .notifying((changes, committer) -> {
                    for (ChangeEvent<String, String> change : changes) {
                        var record = new ProducerRecord<>(change.destination(), change.key(), change.value());
                        var unused = producer.send(record, (written, failure) -> {
                            exitIf(failure != null, String.valueOf(failure));
                            warm.countDown();
                            all.countDown();
                        });
                    }
                    committer.markBatchFinished();
                })
                .using((success, message, error) -> exitIf(!success, message))
                .build();
        new Thread(engine).start();
        warm.await();
        long beginNanos = System.nanoTime();
        all.await();
        System.out.println("nanos " + (System.nanoTime() - beginNanos));
        System.exit(0);
    }

    private static void exitIf(boolean failed, String message) {
        if (failed) {
            System.err.println(message);
            Runtime.getRuntime().halt(1);
        }
    }
}
