package dev.penstock.peers.systems;

import dev.penstock.cluster.measure.Await;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import dev.penstock.peers.report.Work;
import java.io.IOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.ToLongFunction;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Kafka, with Debezium for changes. Each topic has one partition with three replicas, and a group of the same name. */
final class KafkaCluster implements Broker.Replicated, Broker.Capturing {
    enum Variant {
        SHARE_GROUP("share group; no fsync"),
        SHARE_GROUP_WITH_FSYNC("share group; fsync of each batch"),
        PLAIN_GROUP("plain group, which commits only offsets; no fsync");

        final String description;

        Variant(String description) {
            this.description = description;
        }
    }

    private final Testbed testbed;
    private final Variant variant;
    private final KafkaNodes nodes;
    private final Admin admin;
    private @Nullable Postgres postgres;
    private @Nullable ProcessHandle connect;

    KafkaCluster(Testbed testbed, Variant variant) throws IOException, InterruptedException {
        this.testbed = testbed;
        this.variant = variant;
        nodes = KafkaNodes.start(testbed, variant == Variant.SHARE_GROUP_WITH_FSYNC);
        admin = Admin.create(clientSettings(Map.of()));
        testbed.awaitReady(
                "three brokers answer",
                240,
                () -> admin.describeCluster().nodes().get(2, TimeUnit.SECONDS).size() == 3);
    }

    private Map<String, Object> clientSettings(Map<String, Object> more) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("bootstrap.servers", nodes.bootstrap(), "enable.metrics.push", false));
        settings.putAll(more);
        return settings;
    }

    @Override
    public String description() {
        String jar =
                Admin.class.getProtectionDomain().getCodeSource().getLocation().getPath();
        return "Kafka " + jar.replaceAll(".*-|\\.jar", "") + ", " + variant.description + "; Debezium "
                + Debezium.version() + " in Kafka Connect";
    }

    @Override
    public List<ProcessHandle> servers() {
        List<ProcessHandle> all = new ArrayList<>(nodes.processes());
        if (connect != null) {
            all.add(connect);
        }
        return all;
    }

    @Override
    public ProcessHandle leaderOf(String queue) throws Exception {
        return nodes.processes().get(partition(queue).leader().id());
    }

    /** A share consumer gets whole batches of the producer. These have just the wanted size, which is Kafka's best case. */
    @Override
    public Supply createQueue(String name, int batch) throws Exception {
        createTopic(name);
        int batchBytes = 61 + batch * (Bodies.SIZE + 10); // a header, and a frame for each record
        Map<String, Object> settings =
                clientSettings(Map.of("acks", "all", "linger.ms", 1000, "batch.size", batchBytes));
        // Small batches need several producers, because a broker takes the requests of a connection one by one.
        List<KafkaProducer<byte[], byte[]>> producers = IntStream.range(0, batch < 100 ? 8 : 1)
                .mapToObj(i -> new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer()))
                .toList();
        return (firstId, count) -> {
            List<Future<?>> sent = new ArrayList<>();
            long now = System.currentTimeMillis();
            for (long id = firstId; id < firstId + count; id++) {
                int number = (int) (id / batch);
                sent.add(producers
                        .get(number % producers.size())
                        .send(new ProducerRecord<>(name, 0, now, null, Bodies.bytes(id))));
            }
            producers.forEach(KafkaProducer::flush);
            for (Future<?> one : sent) {
                one.get();
            }
        };
    }

    @Override
    public Postgres source() throws IOException, SQLException {
        if (postgres == null) {
            postgres = new Postgres(testbed, "logical");
        }
        return postgres;
    }

    @Override
    public String capture(String table) throws Exception {
        String topic = Debezium.TOPIC_PREFIX + table;
        createTopic(topic);
        connect = Debezium.start(testbed, nodes, source(), table);
        return topic;
    }

    /** An idle Debezium polls so often that it takes a fifth of a core. */
    @Override
    public void suspend() throws IOException, InterruptedException {
        if (connect != null) {
            testbed.signal("STOP", connect.pid());
        }
    }

    @Override
    public void resume() throws IOException, InterruptedException {
        if (connect != null) {
            testbed.signal("CONT", connect.pid());
        }
    }

    @Override
    public void endCapture() {
        if (connect != null) {
            connect.destroyForcibly();
            connect = null;
        }
    }

    /** Only a plain group keeps the order of each row. */
    @Override
    public boolean offers(Work work) {
        return work == Work.BY_KEY ? variant == Variant.PLAIN_GROUP : !Work.USES.contains(work);
    }

    @Override
    public Receiver receiver(String name, int batch) {
        ToLongFunction<byte[]> idOf = name.startsWith(Debezium.TOPIC_PREFIX) ? Debezium::idInChange : Bodies::id;
        // Changes are polled in batches of Kafka's default size, whatever Penstock's consumer takes.
        int records = name.startsWith(Debezium.TOPIC_PREFIX) ? Work.CHANGES.batch : batch;
        Map<String, Object> settings = clientSettings(
                Map.of("group.id", name, "max.poll.records", records, "fetch.max.wait.ms", Receiver.WAIT_MILLIS));
        return variant == Variant.PLAIN_GROUP
                ? new KafkaPlainReceiver(name, settings, idOf)
                : new KafkaShareReceiver(name, settings, idOf);
    }

    @Override
    public long unacknowledged(String name) throws Exception {
        TopicPartition partition = new TopicPartition(name, 0);
        if (variant == Variant.PLAIN_GROUP) {
            var end = admin.listOffsets(Map.of(partition, OffsetSpec.latest())).all();
            var committed = admin.listConsumerGroupOffsets(name).partitionsToOffsetAndMetadata();
            return entry(end, partition).offset() - entry(committed, partition).offset();
        }
        var offsets = admin.listShareGroupOffsets(Map.of(name, new ListShareGroupOffsetsSpec()));
        return entry(offsets.partitionsToOffsetInfo(name), partition).lag().orElseThrow();
    }

    @Override
    public OptionalLong storedBytes(String name) throws Exception {
        int leader = partition(name).leader().id();
        return entry(admin.describeLogDirs(List.of(leader)).allDescriptions(), leader).values().stream()
                .flatMap(directory -> directory.replicaInfos().entrySet().stream())
                .filter(replica -> replica.getKey().topic().equals(name))
                .mapToLong(replica -> replica.getValue().size())
                .findFirst();
    }

    private void createTopic(String name) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, 1, (short) 3))).all().get();
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, name),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
        Await.until(
                "three replicas are in sync", 30, () -> partition(name).isr().size() == 3);
    }

    private TopicPartitionInfo partition(String topic) throws Exception {
        return entry(admin.describeTopics(List.of(topic)).allTopicNames(), topic)
                .partitions()
                .get(0);
    }

    private static <K, V> V entry(Future<Map<K, V>> response, K key) throws Exception {
        return Objects.requireNonNull(response.get().get(key), () -> "Kafka reports nothing about " + key);
    }
}
