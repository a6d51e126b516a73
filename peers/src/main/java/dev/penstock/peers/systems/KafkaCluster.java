package dev.penstock.peers.systems;

import dev.penstock.cluster.measure.Await;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.process.Network;
import dev.penstock.peers.process.Postgres;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.admin.ListShareGroupOffsetsSpec;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.admin.OffsetSpec;
import org.apache.kafka.clients.consumer.ConsumerRecords;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.consumer.KafkaShareConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.TopicPartitionInfo;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.jspecify.annotations.Nullable;

/** Kafka, with Debezium for changes. Each partition has three replicas. A queue has a group of the same name. */
final class KafkaCluster implements Broker.Replicated, Broker.Deployable {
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
    private final @Nullable Network network;
    private final Set<String> shareGroups = new HashSet<>();
    private int partitions = 1;
    private @Nullable String captured;
    private @Nullable Postgres postgres;
    private @Nullable ProcessHandle connect;
    private List<String> connectCommand = List.of();

    KafkaCluster(Testbed testbed, @Nullable Network network, Variant variant) throws IOException, InterruptedException {
        this.testbed = testbed;
        this.variant = variant;
        this.network = network;
        nodes = KafkaNodes.start(testbed, network, variant == Variant.SHARE_GROUP_WITH_FSYNC);
        admin = Admin.create(clientSettings(Map.of()));
        testbed.awaitReady(
                "three brokers answer",
                240,
                () -> admin.describeCluster().nodes().get(2, TimeUnit.SECONDS).size() == 3);
    }

    private Map<String, Object> clientSettings(Map<String, Object> more) {
        Map<String, Object> settings =
                new HashMap<>(Map.of("bootstrap.servers", nodes.bootstrap(), "enable.metrics.push", false));
        settings.putAll(nodes.security());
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
        return Stream.concat(nodes.processes().stream(), connectors().stream()).toList();
    }

    @Override
    public List<ProcessHandle> connectors() {
        return connect == null ? List.of() : List.of(connect);
    }

    @Override
    public Optional<ProcessHandle> leader() throws Exception {
        return captured == null ? Optional.empty() : Optional.of(leaderOf(captured));
    }

    @Override
    public ProcessHandle leaderOf(String queue) throws Exception {
        return nodes.processes().get(partition(queue).leader().id());
    }

    /** A share consumer gets whole batches of the producer. These have just the wanted size, which is Kafka's best case. */
    @Override
    public Supply createQueue(String name, int batch) throws Exception {
        createTopic(name, 1);
        if (variant != Variant.PLAIN_GROUP) {
            createShareGroup(name);
        }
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
            postgres = new Postgres(testbed, "logical", true);
        }
        return postgres;
    }

    @Override
    public void publish(String table, int consumers) throws Exception {
        partitions = consumers;
        captured = Debezium.TOPIC_PREFIX + table;
        createTopic(captured, partitions);
        connectCommand = Debezium.prepare(testbed, nodes, Objects.requireNonNull(network), source(), table);
        connect = testbed.serve("connect", connectCommand);
        testbed.awaitReady("Debezium streams", 180, source()::streams);
    }

    /** The new worker starts at once, as under a supervisor, and goes on from the offset in its file. */
    @Override
    public void replaceConnectors() throws IOException {
        connectors().forEach(ProcessHandle::destroyForcibly);
        connect = testbed.serve("second-connect", connectCommand);
    }

    /** The consumers have Kafka's defaults, with which polling also acknowledges. Only a plain group keeps the order. */
    @Override
    public Runnable subscribe(String table, String group, boolean ordered, Receiver.Listener listener)
            throws Exception {
        List<String> topics = List.of(Debezium.TOPIC_PREFIX + table);
        Map<String, Object> settings = clientSettings(Map.of("group.id", group));
        Function<Duration, ConsumerRecords<byte[], byte[]>> poll;
        if (ordered || variant == Variant.PLAIN_GROUP) {
            settings.put("auto.offset.reset", "earliest");
            var consumer = new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            consumer.subscribe(topics);
            poll = consumer::poll;
        } else {
            createShareGroup(group);
            var consumer = new KafkaShareConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer());
            consumer.subscribe(topics);
            poll = consumer::poll;
        }
        return () -> {
            while (true) {
                poll.apply(Duration.ofSeconds(1))
                        .forEach(record -> listener.received(Debezium.idInChange(record.value())));
            }
        };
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
    public Receiver receiver(String name, int batch) {
        Map<String, Object> settings = clientSettings(
                Map.of("group.id", name, "max.poll.records", batch, "fetch.max.wait.ms", Receiver.WAIT_MILLIS));
        return variant == Variant.PLAIN_GROUP
                ? new KafkaPlainReceiver(name, settings)
                : new KafkaShareReceiver(name, settings);
    }

    @Override
    public long unacknowledged(String name) throws Exception {
        long sum = 0;
        for (int i = 0; i < partitions; i++) {
            sum += unacknowledged(name, new TopicPartition(captured == null ? name : captured, i));
        }
        return sum;
    }

    private long unacknowledged(String name, TopicPartition partition) throws Exception {
        if (!shareGroups.contains(name)) {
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

    private void createShareGroup(String name) throws Exception {
        shareGroups.add(name);
        admin.incrementalAlterConfigs(Map.of(
                        new ConfigResource(ConfigResource.Type.GROUP, name),
                        List.of(new AlterConfigOp(
                                new ConfigEntry("share.auto.offset.reset", "earliest"), AlterConfigOp.OpType.SET))))
                .all()
                .get();
    }

    private void createTopic(String name, int count) throws Exception {
        admin.createTopics(List.of(new NewTopic(name, count, (short) 3))).all().get();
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
