package dev.penstock.cluster.it;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.cluster.rig.KafkaProcess;
import dev.penstock.local.process.FileTrees;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutionException;
import java.util.stream.LongStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.StringDeserializer;

/**
 * A Kafka with two sinks. The topics of the first have one partition, because folding a changed key with an unchanged value
 * needs the order of two keys. Those of the second have three.
 */
final class KafkaDestination implements SinkDestination {

    private static final String FOLDED = "folded";
    private static final String SPREAD = "spread";
    private static final Duration TIMEOUT = Duration.ofMinutes(3);
    private static final ObjectMapper JSON =
            new ObjectMapper().enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS);

    private final Path directory = Files.createTempDirectory("penstock-kafka-");
    private final KafkaProcess kafka;

    KafkaDestination() throws IOException, InterruptedException {
        List<Integer> ports = FreePorts.several(2);
        kafka = new KafkaProcess(
                directory,
                ports.get(0),
                ports.get(1),
                List.of("-Xmx320m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1"));
    }

    @Override
    public List<Sink> sinks() {
        List<String> brokers = List.of(kafka.address());
        return List.of(
                new Sink(FOLDED, "kafka", Map.of("brokers", brokers, "create_topics", true)),
                new Sink(SPREAD, "kafka", Map.of("brokers", brokers, "create_topics", true, "partitions", 3)));
    }

    /** Raises the broker's limit of 1 MiB above the largest record that a sink writes. */
    void allowLargestRecords() throws ExecutionException, InterruptedException {
        ConfigEntry limit = new ConfigEntry("message.max.bytes", Integer.toString(32 << 20));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", kafka.address()))) {
            admin.incrementalAlterConfigs(Map.of(
                            new ConfigResource(ConfigResource.Type.BROKER, ""),
                            List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
                    .all()
                    .get();
        }
    }

    @Override
    public void restart() throws IOException, InterruptedException {
        kafka.restart();
    }

    @Override
    public List<JsonNode> rows(String table) throws IOException {
        Map<String, ObjectNode> rows = new HashMap<>();
        Map<Long, ObjectNode> removedBy = new HashMap<>();
        for (ConsumerRecord<String, String> record : read(FOLDED, table)) {
            if (record.value() == null) {
                removedBy.putIfAbsent(offsetOf(record), rows.remove(record.key()));
                continue;
            }
            JsonNode event = JSON.readTree(record.value());
            ObjectNode row = (ObjectNode) event.get("record");
            ObjectNode earlier = removedBy.getOrDefault(offsetOf(record), rows.get(record.key()));
            for (JsonNode column : event.get("unchanged")) {
                if (earlier != null && earlier.has(column.asText())) {
                    row.set(column.asText(), earlier.get(column.asText()));
                }
            }
            rows.put(record.key(), row);
        }
        return List.copyOf(rows.values());
    }

    @Override
    public void verify(TestPostgres source, long events) {
        for (String sink : List.of(FOLDED, SPREAD)) {
            Set<Long> all = new HashSet<>();
            for (String table : SinkWorkload.TABLES) {
                Map<Integer, List<Long>> offsetsOfPartitions = new HashMap<>();
                for (ConsumerRecord<String, String> record : read(sink, table)) {
                    offsetsOfPartitions
                            .computeIfAbsent(record.partition(), partition -> new ArrayList<>())
                            .add(offsetOf(record));
                    if (record.value() != null) {
                        assertThat(all.add(offsetOf(record)))
                                .as("event %d is at %s once", offsetOf(record), sink)
                                .isTrue();
                    }
                }
                offsetsOfPartitions.forEach((partition, offsets) -> assertThat(offsets)
                        .as("partition %d of %s at %s", partition, table, sink)
                        .isSorted());
            }
            assertThat(LongStream.range(0, events).filter(offset -> !all.contains(offset)))
                    .as("offsets that %s lacks", sink)
                    .isEmpty();
            assertThat((long) all.size()).as("events at " + sink).isEqualTo(events);
        }
    }

    private static long offsetOf(ConsumerRecord<String, String> record) {
        return Long.parseLong(
                new String(record.headers().lastHeader("penstock-offset").value(), UTF_8));
    }

    /** Returns the committed records. It waits until no transaction is open in the topic. */
    private List<ConsumerRecord<String, String>> read(String sink, String table) {
        String topic = sink + ".public." + table;
        try (KafkaConsumer<String, String> all = consumer("read_uncommitted");
                KafkaConsumer<String, String> committed = consumer("read_committed")) {
            Map<TopicPartition, Long> ends = all.endOffsets(all.partitionsFor(topic).stream()
                    .map(partition -> new TopicPartition(topic, partition.partition()))
                    .toList());
            committed.assign(ends.keySet());
            committed.seekToBeginning(ends.keySet());
            List<ConsumerRecord<String, String>> records = new ArrayList<>();
            await().atMost(TIMEOUT)
                    .pollInterval(Duration.ofMillis(1))
                    .pollInSameThread()
                    .until(() -> {
                        committed.poll(Duration.ofMillis(20)).forEach(records::add);
                        return ends.entrySet().stream()
                                .allMatch(end -> committed.position(end.getKey()) >= end.getValue());
                    });
            return records;
        }
    }

    private KafkaConsumer<String, String> consumer(String isolation) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", kafka.address(), "isolation.level", isolation, "fetch.max.wait.ms", 10),
                new StringDeserializer(),
                new StringDeserializer());
    }

    @Override
    public void close() throws IOException {
        kafka.close();
        FileTrees.delete(directory);
    }
}
