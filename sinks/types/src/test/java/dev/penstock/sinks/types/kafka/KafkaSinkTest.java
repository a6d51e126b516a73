package dev.penstock.sinks.types.kafka;

import static dev.penstock.sinks.Outcome.ACCEPTED;
import static dev.penstock.sinks.types.kafka.TestSettings.inRun;
import static dev.penstock.sinks.types.kafka.TestSettings.send;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.tuple;
import static org.awaitility.Awaitility.await;

import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.Outcome.Fault;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.TestEvents;
import dev.penstock.sinks.types.queues.StaleReports;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.math.BigInteger;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.AlterConfigOp;
import org.apache.kafka.clients.admin.ConfigEntry;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.apache.kafka.common.config.ConfigResource;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("sinks")
@ExtendWith(TestKafka.Shared.class)
class KafkaSinkTest {

    private final TestKafka kafka;
    private final TestSettings settings;
    private final TestEvents events = new TestEvents();
    private final List<KafkaSink> sinks = new ArrayList<>();
    private final String orders;
    private volatile long currentTerm = 1;

    KafkaSinkTest(TestKafka kafka) {
        this.kafka = kafka;
        this.settings = new TestSettings(kafka.plainPort);
        this.orders = settings.topicOf("orders");
    }

    @AfterEach
    void closeSinks() throws InterruptedException {
        for (KafkaSink sink : sinks) {
            sink.close();
        }
    }

    private KafkaSink newSink() {
        sinks.add(new KafkaSink(
                settings.build(),
                term -> term == currentTerm
                        ? CompletableFuture.completedFuture(term)
                        : CompletableFuture.failedFuture(new IllegalStateException("not the leader"))));
        return sinks.get(sinks.size() - 1);
    }

    private KafkaSink openSink() {
        KafkaSink sink = newSink();
        assertThat(sink.open(currentTerm)).isEqualTo(ACCEPTED);
        return sink;
    }

    private SinkEvent order(int noteBytes) {
        return events.insert("orders", '"' + "x".repeat(noteBytes) + '"');
    }

    private static List<Fault> faults(CompletableFuture<List<Outcome>> outcomes) {
        return outcomes.join().stream().map(Outcome::fault).toList();
    }

    @Test
    void shouldWriteEachTableToItsTopicAndRemoveKeysThatAreGone() throws Exception {
        SinkEvent insert = order(1);

        List<Outcome> outcomes = settings.send(
                insert,
                events.add(Action.UPDATE, "orders", "{\"id\":7}", "{\"id\":7}", "{\"id\":1}", "[\"note\"]"),
                events.add(Action.DELETE, "orders", "{\"id\":7}", "{\"id\":7}", "{}", "[]"),
                events.add(Action.GAP, "", "", "{}", "{}", "[]"),
                events.insert("odd \"name\"", "1"));

        assertThat(outcomes).hasSize(5).containsOnly(ACCEPTED);
        List<ConsumerRecord<String, String>> records = kafka.read(orders);
        assertThat(records)
                .extracting(ConsumerRecord::key, record -> record.value() != null)
                .containsExactly(
                        tuple("{\"id\":1}", true),
                        tuple("{\"id\":1}", false),
                        tuple("{\"id\":7}", true),
                        tuple("{\"id\":7}", true),
                        tuple("{\"id\":7}", false));
        assertThat(records.get(0).value()).isEqualTo(EventRecordsTest.text(insert.body()));
        assertThat(TestKafka.header(records.get(0), "penstock-id")).isEqualTo(insert.id());
        assertThat(kafka.offsets(TopicNames.ofTable(settings.name, "public", "odd \"name\"")))
                .containsExactly(4L);
    }

    @Test
    void shouldFenceAFormerLeaderAlsoWhenItConnectsAgain() {
        KafkaSink former = openSink();
        assertThat(send(former, order(1)).join()).containsExactly(ACCEPTED);
        SinkEvent late = order(1);
        currentTerm = 2;
        KafkaSink successor = openSink();
        assertThat(send(successor, late, order(1)).join()).containsExactly(ACCEPTED, ACCEPTED);

        assertThat(send(former, late).join().get(0).reason()).contains("another producer");
        assertThat(send(former, late).join().get(0).reason()).contains("still the leader");

        assertThat(kafka.offsets(orders)).containsExactly(0L, 1L, 2L);
    }

    @Test
    void shouldGoOnAfterAFormerLeaderHasOpenedLate() {
        currentTerm = 2;
        KafkaSink successor = openSink();
        assertThat(send(successor, order(1)).join()).containsExactly(ACCEPTED);
        SinkEvent next = order(1);

        assertThat(newSink().open(1).fault()).isEqualTo(Fault.DESTINATION);

        assertThat(faults(send(successor, next))).containsExactly(Fault.DESTINATION);
        assertThat(send(successor, next).join()).containsExactly(ACCEPTED);
        assertThat(kafka.offsets(orders)).containsExactly(0L, 1L);
    }

    @Test
    void shouldNameTheLimitOfALargeRecordAndTakeItOnceTheLimitIsRaised() throws Exception {
        kafka.createTopic(orders, Map.of("max.message.bytes", "10000"));
        KafkaSink sink = openSink();
        // Together they are larger than the limit, which holds for the client's batches too.
        SinkEvent[] batch = {order(4_000), order(4_000), order(4_000), order(2_000_000), order(1)};

        List<Outcome> outcomes = send(sink, batch).join();

        assertThat(outcomes).hasSize(4).startsWith(ACCEPTED, ACCEPTED, ACCEPTED);
        assertThat(outcomes.get(3).fault()).isEqualTo(Fault.INVALID_EVENT);
        assertThat(outcomes.get(3).reason()).contains("max.message.bytes of the topic " + orders + " is 10000");

        setLimit(3_000_000);
        assertThat(send(sink, batch[3], batch[4]).join()).containsExactly(ACCEPTED, ACCEPTED);
        assertThat(kafka.offsets(orders)).containsExactly(0L, 1L, 2L, 3L, 4L);
    }

    @Test
    void shouldBlameOnlyTheBatchWhoseRecordTheBrokerRefusesAndWriteNothingAfterIt() throws Exception {
        KafkaSink sink = openSink();
        assertThat(send(sink, order(1)).join()).containsExactly(ACCEPTED);
        setLimit(10_000);
        long run = TestSettings.newRun();

        List<CompletableFuture<List<Outcome>>> batches = IntStream.of(1, 1, 20_000, 1)
                .mapToObj(bytes -> sink.send(inRun(run, new SinkBatch(List.of(order(bytes)), 1, 1), false)))
                .toList();

        assertThat(batches.stream().map(batch -> faults(batch).get(0)))
                .satisfiesExactly(
                        fault -> assertThat(fault).isEqualTo(Fault.NONE),
                        fault -> assertThat(fault).isEqualTo(Fault.NONE),
                        fault -> assertThat(fault).isIn(Fault.BATCH_SIZE, Fault.INVALID_EVENT),
                        fault -> assertThat(fault).isEqualTo(Fault.EVENT));
        assertThat(batches.get(2).join().get(0).reason()).contains("max.message.bytes");
        assertThat(faults(sink.send(inRun(run, new SinkBatch(List.of(order(1)), 1, 1), false))))
                .containsExactly(Fault.EVENT);
        assertThat(kafka.offsets(orders)).containsExactly(0L, 1L, 2L);
    }

    private void setLimit(int bytes) throws Exception {
        ConfigResource topic = new ConfigResource(ConfigResource.Type.TOPIC, orders);
        ConfigEntry limit = new ConfigEntry("max.message.bytes", Integer.toString(bytes));
        kafka.admin
                .incrementalAlterConfigs(Map.of(topic, List.of(new AlterConfigOp(limit, AlterConfigOp.OpType.SET))))
                .all()
                .get();
        await().atMost(TestKafka.TIMEOUT)
                .until(() -> configOf(orders, limit.name()).equals(limit.value()));
    }

    private String configOf(String topic, String name) throws Exception {
        ConfigResource resource = new ConfigResource(ConfigResource.Type.TOPIC, topic);
        return kafka.admin
                .describeConfigs(List.of(resource))
                .all()
                .get()
                .get(resource)
                .get(name)
                .value();
    }

    @Test
    void shouldSpreadABatchWithManyNewTopicsOverTransactions() {
        int most = Topics.MAX_LOOKUPS_PER_TRANSACTION;
        SinkEvent[] batch = IntStream.rangeClosed(0, most)
                .mapToObj(i -> events.insert("t" + i, "1"))
                .toArray(SinkEvent[]::new);
        KafkaSink sink = openSink();

        List<Outcome> outcomes = send(sink, batch).join();

        assertThat(outcomes.subList(0, most)).containsOnly(ACCEPTED);
        assertThat(outcomes.get(most))
                .extracting(Outcome::fault, Outcome::counts)
                .containsExactly(Fault.EVENT, false);
        assertThat(send(sink, batch[most]).join()).containsExactly(ACCEPTED);
        assertThat(kafka.offsets(settings.topicOf("t" + most))).containsExactly((long) most);
    }

    @Test
    void shouldCompactOnlyTheTopicsOfRowsWithKeys() throws Exception {
        settings.newTopics = new KafkaSettings.NewTopics(1, 1, true);

        List<Outcome> outcomes = settings.send(
                order(1),
                events.add(Action.INSERT, "log", "", "{\"line\":1}", "{}", "[]"),
                events.add(Action.INSERT, "orders", "", "{\"note\":1}", "{}", "[]"));

        assertThat(outcomes).startsWith(ACCEPTED, ACCEPTED);
        assertThat(outcomes.get(2).reason()).contains("has no key", "compacted");
        assertThat(configOf(orders, "cleanup.policy")).isEqualTo("compact");
        assertThat(configOf(settings.topicOf("log"), "cleanup.policy")).isEqualTo("delete");
    }

    @Test
    void shouldHoldAtATruncateOnlyIfItsTopicIsCompacted() throws Exception {
        settings.newTopics = new KafkaSettings.NewTopics(1, 1, true);

        List<Outcome> outcomes = settings.send(
                order(1),
                events.add(Action.INSERT, "log", "", "{\"line\":1}", "{}", "[]"),
                events.add(Action.TRUNCATE, "log", "", "null", "{}", "[]"),
                events.add(Action.TRUNCATE, "orders", "", "null", "{}", "[]"),
                order(2));

        assertThat(outcomes).hasSize(4).startsWith(ACCEPTED, ACCEPTED, ACCEPTED);
        assertThat(outcomes.getLast().fault()).isEqualTo(Outcome.Fault.NEEDS_REPAIR);
        assertThat(outcomes.getLast().reason()).contains("public.orders was truncated", "sinks skip");
        assertThat(kafka.read(orders)).hasSize(1);
    }

    @Test
    void shouldHoldAtACompactedTopicIfItGetsNoDeletes() throws Exception {
        settings.newTopics = new KafkaSettings.NewTopics(1, 1, true);
        settings.send(order(1));
        settings.newTopics = new KafkaSettings.NewTopics(1, 1, false);
        settings.lacksDeletes = true;

        List<Outcome> outcomes = settings.send(events.insert("customers", "1"), order(2));

        assertThat(outcomes).hasSize(2).startsWith(ACCEPTED);
        assertThat(outcomes.getLast().fault()).isEqualTo(Outcome.Fault.NEEDS_REPAIR);
        assertThat(outcomes.getLast().reason()).contains("would keep deleted rows");
    }

    @Test
    void shouldReportATruncateOnlyIfItsTopicIsCompacted() {
        settings.isStrict = false;
        settings.newTopics = new KafkaSettings.NewTopics(1, 1, true);
        StaleReports reports = new StaleReports();
        SinkBatch batch = reports.batch(
                order(1),
                events.add(Action.INSERT, "log", "", "{\"line\":1}", "{}", "[]"),
                events.add(Action.TRUNCATE, "orders", "", "null", "{}", "[]"),
                events.add(Action.TRUNCATE, "log", "", "null", "{}", "[]"),
                events.add(Action.TRUNCATE, "unused", "", "null", "{}", "[]"));

        assertThat(openSink().send(batch).join()).hasSize(5).containsOnly(ACCEPTED);

        assertThat(reports.reasons).singleElement().asString().startsWith("public.orders was truncated");
    }

    @Test
    void shouldKeepRowsWithAHiddenKeyInOnePartition() throws Exception {
        settings.newTopics = new KafkaSettings.NewTopics(8, 0, false);
        TableVersion table = new TableVersion(1, 1, new TableName("public", "orders"), List.of(), List.of("id"));
        TableVersion keyless = new TableVersion(2, 2, new TableName("public", "log"), List.of(), List.of());
        String row = "{\"note\":\"" + "x".repeat(300_000) + "\"}";
        SinkEvent[] rows = IntStream.range(0, 40)
                .mapToObj(i -> i % 2 == 0 ? table : keyless)
                .map(one -> events.add(Action.INSERT, one.name().table(), "", row, "{}", "[]")
                        .withVersion(Optional.of(one.withColumns(List.of(), List.of(), List.of()))))
                .toArray(SinkEvent[]::new);

        assertThat(openSink().send(new StaleReports(table, keyless).batch(rows)).join())
                .hasSize(40)
                .containsOnly(ACCEPTED);

        assertThat(kafka.read(orders).stream().map(ConsumerRecord::partition).distinct())
                .hasSize(1);
        assertThat(kafka.read(settings.topicOf("log")).stream()
                        .map(ConsumerRecord::partition)
                        .distinct())
                .hasSizeGreaterThan(1);
    }

    @Test
    void shouldWriteATruncateToEachPartition() throws Exception {
        settings.newTopics = new KafkaSettings.NewTopics(3, 0, false);
        settings.truncates = true;

        assertThat(settings.send(events.add(Action.TRUNCATE, "orders", "", "null", "{}", "[]")))
                .containsExactly(ACCEPTED);

        assertThat(kafka.read(orders)).extracting(ConsumerRecord::partition).containsExactly(0, 1, 2);
    }

    @Test
    void shouldRefuseAnEventWhoseTopicCollidesWithAnother() throws Exception {
        settings.topic = event -> settings.name + event.table();

        List<Outcome> outcomes = settings.send(events.insert("a.b", "1"), events.insert("a_b", "1"));

        assertThat(outcomes).extracting(Outcome::fault).containsExactly(Fault.NONE, Fault.INVALID_EVENT);
        assertThat(outcomes.get(1).reason()).contains("dots and underscores");
    }

    @Test
    void shouldWaitWhileThereAreTooFewBrokersForANewTopic() throws Exception {
        settings.newTopics = new KafkaSettings.NewTopics(0, 3, false);

        Outcome outcome = settings.send(order(1)).get(0);

        assertThat(outcome.fault()).isEqualTo(Fault.NEEDS_REPAIR);
        assertThat(outcome.reason()).contains("too few brokers", "replication_factor");
    }

    @ParameterizedTest
    @ValueSource(strings = {"gzip", "lz4", "zstd"})
    void shouldMeasureARecordAfterCompression(String compression) throws Exception {
        kafka.createTopic(orders, Map.of("max.message.bytes", "10000"));
        settings.compression = compression;
        String noise = new BigInteger(100_000, new Random(1)).toString(32);

        List<Outcome> outcomes = settings.send(order(1), order(200_000), events.insert("orders", '"' + noise + '"'));

        assertThat(outcomes).extracting(Outcome::fault).containsExactly(Fault.NONE, Fault.NONE, Fault.INVALID_EVENT);
        assertThat(outcomes.get(2).reason()).contains("after compression", "is 10000");
        assertThat(kafka.offsets(orders)).containsExactly(0L, 1L);
    }

    @Test
    void shouldWriteNoEventTwiceThatANewLeaderRepeats() {
        SinkEvent[] log = {order(1), events.insert("customers", "1"), order(1), order(1)};
        KafkaSink former = openSink();
        send(former, log[0]).join();
        send(former, log[1], log[2]).join();
        currentTerm = 2;

        assertThat(send(openSink(), log).join()).hasSize(4).containsOnly(ACCEPTED);

        assertThat(kafka.offsets(orders)).containsExactly(0L, 2L, 3L);
        assertThat(kafka.offsets(settings.topicOf("customers"))).containsExactly(1L);
    }

    @Test
    void shouldWriteBelowThePositionOnlyForARedriveASeekOrANewSink() {
        List<SinkEvent> log = List.of(order(1), order(1));
        List<SinkEvent> first = log.subList(0, 1);

        for (SinkBatch batch : List.of(
                new SinkBatch(log, 1, 1),
                inRun(0, new SinkBatch(first, 1, 1), true),
                new SinkBatch(log, 1, 1),
                new SinkBatch(first, 2, 1),
                new SinkBatch(first, 2, 1, new SinkBatch.Origin("", "created again"), 0))) {
            assertThat(openSink().send(batch).join()).containsOnly(ACCEPTED);
        }

        assertThat(kafka.offsets(orders)).containsExactly(0L, 1L, 0L, 0L, 0L);
    }

    @Test
    void shouldWriteToAServiceWithoutTransactionsWhileItLeads() {
        settings.broker = "127.0.0.1:" + kafka.withoutTransactions.port();
        assertThat(settings.check()).isEqualTo(ACCEPTED);
        KafkaSink sink = openSink();

        assertThat(send(sink, order(1), order(1)).join()).containsExactly(ACCEPTED, ACCEPTED);
        currentTerm = 2;
        assertThat(send(sink, order(1)).join().get(0).reason()).contains("still the leader");

        assertThat(kafka.offsets(orders)).containsExactly(0L, 1L);
        assertThat(sink.warnings()).singleElement().asString().contains("twice", "no transactions");
        settings.exactlyOnce = KafkaSettings.ExactlyOnce.REQUIRED;
        assertThat(settings.check().reason()).contains("no transactions", "'exactly_once'");
    }

    @Test
    void shouldAcceptNoRecordThatTheBrokerRefusesOutsideOfATransaction() throws Exception {
        settings.exactlyOnce = KafkaSettings.ExactlyOnce.NEVER;
        KafkaSink sink = openSink();
        assertThat(send(sink, order(1)).join()).containsExactly(ACCEPTED);
        setLimit(10_000);

        assertThat(faults(send(sink, order(20_000)))).containsExactly(Fault.BATCH_SIZE);
    }
}
