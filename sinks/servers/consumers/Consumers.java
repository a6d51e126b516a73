import io.debezium.connector.jdbc.JdbcSinkConnectorTask;
import io.debezium.transforms.ExtractNewRecordState;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.apache.flink.api.common.functions.util.ListCollector;
import org.apache.flink.api.common.typeinfo.TypeInformation;
import org.apache.flink.formats.common.TimestampFormat;
import org.apache.flink.formats.json.debezium.DebeziumJsonDeserializationSchema;
import org.apache.flink.table.api.DataTypes;
import org.apache.flink.table.data.RowData;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.connect.data.SchemaAndValue;
import org.apache.kafka.connect.json.JsonConverter;
import org.apache.kafka.connect.sink.SinkRecord;
import org.apache.kafka.connect.sink.SinkTask;

/**
 * Gives the topics of DebeziumConsumersClusterIT to programs that were written for Debezium, and writes down what they make of them. It is
 * a process of its own, which keeps their libraries off the class path of the tests.
 *
 * <p>Arguments: Kafka's address, the JDBC URL of the copy, and the file for the results.
 */
public final class Consumers {

    private final String broker;
    private final List<String> results = new ArrayList<>();

    private Consumers(String broker) {
        this.broker = broker;
    }

    public static void main(String[] args) {
        try {
            Consumers consumers = new Consumers(args[0]);
            consumers.flink("plain.consumed.whole", false);
            consumers.flink("typed.consumed.whole", true);
            consumers.unwrap("typed.consumed.whole");
            consumers.unwrap("typed.consumed.odd");
            consumers.connectRecords("typed.message").forEach(record -> consumers.results.add("key " + record.key()));
            consumers.jdbc("typed.consumed.types", args[1]);
            Files.write(Path.of(args[2]), consumers.results);
            System.exit(0);
        } catch (Throwable e) {
            // The threads of these libraries would keep the process alive.
            e.printStackTrace();
            System.exit(1);
        }
    }

    private void flink(String topic, boolean hasSchema) throws Exception {
        var columns = DataTypes.ROW(
                DataTypes.FIELD("id", DataTypes.INT()),
                DataTypes.FIELD("note", DataTypes.STRING()),
                DataTypes.FIELD("at", DataTypes.TIMESTAMP_LTZ()));
        var format = new DebeziumJsonDeserializationSchema(
                columns, List.of(), TypeInformation.of(RowData.class), hasSchema, false, TimestampFormat.ISO_8601);
        format.open(null);
        List<RowData> rows = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : read(topic)) {
            format.deserialize(record.value(), new ListCollector<>(rows));
        }
        results.add("flink " + rows);
    }

    private void unwrap(String topic) {
        try (ExtractNewRecordState<SinkRecord> unwrap = new ExtractNewRecordState<>()) {
            unwrap.configure(Map.of());
            results.add("unwrap " + unwrap.apply(connectRecords(topic).get(0)).value());
        }
    }

    private void jdbc(String topic, String url) {
        SinkTask task = new JdbcSinkConnectorTask();
        task.start(Map.of(
                "name", "copy",
                "task.id", "0",
                "connection.url", url,
                "connection.username", "postgres",
                "connection.password", "postgres",
                "collection.name.format", "consumed.copy",
                "insert.mode", "upsert",
                "primary.key.mode", "record_key",
                "delete.enabled", "true",
                "schema.evolution", "basic"));
        task.put(connectRecords(topic));
        // The task throws the failure of one call in the next.
        task.put(List.of());
        task.preCommit(Map.of());
        task.stop();
    }

    private List<SinkRecord> connectRecords(String topic) {
        JsonConverter converter = new JsonConverter();
        converter.configure(Map.of(), false);
        List<SinkRecord> records = new ArrayList<>();
        for (ConsumerRecord<byte[], byte[]> record : read(topic)) {
            SchemaAndValue key = converter.toConnectData(topic, record.key());
            SchemaAndValue value = converter.toConnectData(topic, record.value());
            records.add(new SinkRecord(
                    topic, 0, key.schema(), key.value(), value.schema(), value.value(), record.offset()));
        }
        return records;
    }

    /** The end is asked for without isolation, because the marker of the last commit may not be written yet. */
    private List<ConsumerRecord<byte[], byte[]>> read(String topic) {
        TopicPartition partition = new TopicPartition(topic, 0);
        List<ConsumerRecord<byte[], byte[]>> records = new ArrayList<>();
        try (var all = consumer("read_uncommitted");
                var committed = consumer("read_committed")) {
            long end = all.endOffsets(List.of(partition)).get(partition);
            committed.assign(List.of(partition));
            committed.seek(partition, 0);
            while (committed.position(partition) < end) {
                committed.poll(Duration.ofMillis(50)).forEach(records::add);
            }
        }
        return records;
    }

    private KafkaConsumer<byte[], byte[]> consumer(String isolation) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", broker, "isolation.level", isolation, "fetch.max.wait.ms", 20),
                new ByteArrayDeserializer(),
                new ByteArrayDeserializer());
    }
}
