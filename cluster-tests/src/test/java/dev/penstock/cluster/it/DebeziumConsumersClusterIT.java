package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.cluster.rig.KafkaProcess;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Kafka Connect's converter, Debezium's transformation and JDBC sink, and Flink read what a Kafka sink writes. */
@Tag("sinks")
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DebeziumConsumersClusterIT {

    private static final List<String> SMALL_JVM = List.of("-Xmx320m", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1");
    private static final String TABLES = "consumed.types, consumed.whole, consumed.odd";

    private final TestPostgres postgres;
    private final TestCluster cluster;
    private final PenstockClient client;

    @TempDir
    private Path directory;

    DebeziumConsumersClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        this.client = cluster.client(0);
    }

    @Test
    void shouldBeReadByTheConsumersOfDebezium() throws Exception {
        createTables();
        List<Integer> ports = FreePorts.several(2);
        List<String> results;
        try (KafkaProcess kafka = new KafkaProcess(directory.resolve("kafka"), ports.get(0), ports.get(1), SMALL_JVM)) {
            addSink("plain", "debezium", kafka);
            addSink("typed", "debezium-schema", kafka);
            client.createGroup(GroupSpec.named("consumed-last").ofTables(List.of("consumed.odd")));

            changeTables();

            await().atMost(Operator.PATIENCE)
                    .until(() -> !client.receive("consumed-last", ReceiveOptions.upTo(1))
                            .messages()
                            .isEmpty());
            client.deleteGroup("consumed-last");
            long end = cluster.logEnd();
            for (String sink : List.of("plain", "typed")) {
                await().atMost(Operator.PATIENCE)
                        .until(() -> Long.parseLong(client.group(sink).floor()) >= end);
                assertThat(client.group(sink).deadLetters()).isZero();
                client.sinks().delete(sink);
            }
            results = consume(kafka);
        }

        String flink = "flink [+I(1,a,@), -U(1,a,@), +U(1,b,@), -U(1,b,@), +U(1,b,@), -D(1,b,@), +I(2,b,@), -D(2,b,@)]"
                .replace("@", "2026-11-21T10:00:00.500");
        assertThat(results)
                .containsExactly(
                        flink,
                        flink,
                        "unwrap Struct{id=1,note=a,at=2026-11-21T10:00:00.500000Z}",
                        "unwrap Struct{id=1,amount=NaN,grid=[[1],[2]],pin=***,cost=1.50}",
                        "key Struct{prefix=consumed}");
        assertThat(postgres.query("select c::text from consumed.copy c order by id"))
                .hasSize(3)
                .isEqualTo(postgres.query("select t::text from consumed.types t order by id"));
    }

    private void createTables() throws SQLException {
        postgres.execute("""
    create schema consumed;
    create table consumed.types (id bigint, day date, small smallint, ratio float8, price numeric(12,4), exact numeric,
      cash money, live boolean, token uuid, doc jsonb, image bytea, at timestamptz, wall timestamp, millis timestamp(3),
      clock time, tags text[], counts int[], large text, primary key (id, day));
    alter table consumed.types alter large set storage external;
    create table consumed.copy (like consumed.types including all);
    create table consumed.whole (id int primary key, note text, at timestamptz);
    alter table consumed.whole replica identity full;
    create table consumed.odd (id int primary key, amount numeric, grid int[], pin int, secret text, price numeric(4,2))
    """, "alter publication " + TestCluster.PUBLICATION + " add table " + TABLES);
    }

    private void changeTables() throws SQLException {
        postgres.execute("""
    insert into consumed.types values (9007199254740993, '2026-11-21', -1, 0.1, -0.0049, 12345678901234567890.123, 1234.5, true,
      gen_random_uuid(), '{"a": ["é\\n", null]}', '\\x01ff', '2026-11-21 10:00:00.123456+02', '1969-12-31 23:59:59.999999',
      '2026-11-21 10:00:00.5', '10:00:00.5', '{a,NULL}', '{1,2}', repeat('x', 3000));
    insert into consumed.types (id, day, doc) values (2, '1960-01-01', 'null'), (3, '1960-01-01', null);
    update consumed.types set small = 2;
    update consumed.types set id = 4 where id = 2;
    delete from consumed.types where id = 3;
    alter table consumed.types add later integer;
    insert into consumed.types (id, day, later) values (5, '2026-01-01', 7);
    insert into consumed.whole values (1, 'a', '2026-11-21 10:00:00.5+00');
    update consumed.whole set note = 'b';
    update consumed.whole set note = 'b';
    update consumed.whole set id = 2;
    delete from consumed.whole;
    select pg_logical_emit_message(true, 'consumed', 'hello');
    insert into consumed.odd values (1, 'NaN', '{{1},{2}}', 1234, 'secret', 1.5)
    """);
    }

    private void addSink(String name, String format, KafkaProcess kafka) {
        Map<String, Object> transform = Map.of(
                "format",
                format,
                "mask",
                Map.of("consumed.odd", List.of("pin")),
                "exclude",
                Map.of("consumed.odd", List.of("secret")),
                "rename",
                Map.of("consumed.odd", Map.of("price", "cost")));
        client.sinks()
                .create(
                        GroupSpec.named(name)
                                .ofTables(List.of("*.*"))
                                .ofActions(List.of("insert", "update", "delete", "message")),
                        "kafka",
                        Map.of(
                                "brokers",
                                List.of(kafka.address()),
                                "create_topics",
                                true,
                                "partitions",
                                1,
                                "transform",
                                transform));
    }

    private List<String> consume(KafkaProcess kafka) throws IOException, InterruptedException {
        Path home = BrokerProgram.home().resolve("sinks/servers/consumers");
        Path results = directory.resolve("results.txt");
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString()));
        command.addAll(SMALL_JVM);
        command.addAll(List.of("-Duser.timezone=UTC", "-cp", home + "/target/lib/*", home + "/Consumers.java"));
        command.addAll(List.of(kafka.address(), postgres.jdbcUrl(), results.toString()));
        ManagedProcess consumers =
                ManagedProcess.start("consumers", command, directory, directory.resolve("consumers.log"));
        try {
            consumers.awaitExit(Duration.ofMinutes(5));
        } finally {
            consumers.kill();
        }
        assertThat(results).as("%s", Files.readString(consumers.log())).exists();
        return Files.readAllLines(results);
    }
}
