package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Transform;
import dev.penstock.local.process.BrokerProgram;
import dev.penstock.local.process.ManagedProcess;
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
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/** Compares the format {@code debezium} field by field with what the Debezium Engine makes of the same changes. */
@Tag("peers")
@OnSharedCluster(SampleTables.class)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class DebeziumFormatClusterIT {

    private static final ObjectMapper JSON = new ObjectMapper();
    private static final Duration PATIENCE = Duration.ofMinutes(5);
    private static final String TABLES = "public.types,public.by_key,public.by_row";
    private static final String LARGE = "(select string_agg(md5(n::text), '') from generate_series(1, 300) n)";

    /** A value of each type, by the type, which is also the name of its column. */
    private static final Map<String, String> VALUES = new TreeMap<>(Map.ofEntries(
            Map.entry("smallint", "1"),
            Map.entry("integer", "2"),
            Map.entry("bigint", "3"),
            Map.entry("real", "1.5"),
            Map.entry("float8", "0.1"),
            Map.entry("numeric", "19.90"),
            Map.entry("boolean", "true"),
            Map.entry("text", "é"),
            Map.entry("varchar", "a"),
            Map.entry("uuid", "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"),
            Map.entry("inet", "10.0.0.1"),
            Map.entry("integer[]", "{1,2}"),
            Map.entry("text[]", "{a,b}"),
            Map.entry("date", "2026-11-21"),
            Map.entry("time", "10:00:00.5"),
            Map.entry("timestamp", "2026-11-21 10:00:00.5"),
            Map.entry("timestamptz", "2026-11-21 10:00:00.5+00"),
            Map.entry("interval", "1 day"),
            Map.entry("jsonb", "{\"a\":1}"),
            Map.entry("bytea", "\\x01ff")));

    private static final List<String> CHANGES = List.of(
            "insert into by_key values (1, 'new', " + LARGE + ")",
            // The row is gone before the source can read its large value.
            "begin; update by_key set status = 'paid'",
            "delete from by_key; commit",
            "insert into by_row values (1, 'new', " + LARGE + ")",
            "update by_row set status = 'paid'",
            "update by_row set status = 'paid'",
            "delete from by_row",
            "truncate by_row",
            "select pg_logical_emit_message(true, 'app', 'hello')",
            "insert into by_key values (1, 'new', null)",
            "update by_key set id = 2");

    private static final Set<String> ALWAYS_DIFFERENT = Set.of(
            "ts_ms",
            "ts_us",
            "ts_ns",
            "source.version",
            "source.name",
            "source.lsn",
            "source.sequence",
            "source.offset");

    /** By the index of the change: a delete without the full identity. */
    private static final Map<Integer, List<String>> DIFFERENT_IN_CHANGE =
            Map.of(2, List.of("before.large", "before.status"));

    private final TestPostgres postgres;
    private final TestCluster cluster;

    @TempDir
    private Path directory;

    DebeziumFormatClusterIT(TestCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
    }

    @Test
    void shouldDifferFromDebeziumOnlyAsTheManualSays() throws Exception {
        // given
        createTables();
        PenstockClient client = cluster.client(0);
        client.createGroup(GroupSpec.named("debezium")
                .ofTables(List.of(TABLES.split(",")))
                .ofActions(List.of("read", "insert", "update", "delete", "truncate", "message"))
                .withExistingRows()
                .transformedBy(Transform.none().format("debezium")));
        ManagedProcess engine = startEngine();
        List<JsonNode> ours;
        try {
            ours = receive(client, 1);
            await().atMost(PATIENCE).until(() -> !engine.isAlive() || !theirs().isEmpty());

            // when
            postgres.execute(CHANGES.toArray(String[]::new));
            ours.addAll(receive(client, CHANGES.size()));
            await().atMost(PATIENCE).until(() -> !engine.isAlive() || theirs().size() > ours.size());
            assertThat(engine.isAlive()).as(engine.logTail()).isTrue();
        } finally {
            engine.kill();
        }

        // then
        List<JsonNode> theirs = theirs();
        String manual = Files.readString(Path.of("../docs/consume/switching.md"));
        assertThat(ALWAYS_DIFFERENT).allMatch(field -> manual.contains("`" + field + "`"));
        assertExistingRow(theirs.get(0), ours.get(0), manual);
        for (int i = 1; i < CHANGES.size(); i++) {
            assertThat(differences(theirs.get(i), ours.get(i)))
                    .as(CHANGES.get(i - 1))
                    .containsExactlyElementsOf(DIFFERENT_IN_CHANGE.getOrDefault(i - 1, List.of()));
        }
        assertChangedKey(theirs.subList(CHANGES.size(), theirs.size()), ours.get(CHANGES.size()));
    }

    private static void assertExistingRow(JsonNode theirs, JsonNode ours, String manual) {
        List<String> expected = new ArrayList<>();
        List<String> rows = new ArrayList<>();
        for (String type : VALUES.keySet()) {
            JsonNode their = theirs.get("after").get(type);
            JsonNode our = ours.get("after").get(type);
            if (!their.equals(our)) {
                expected.add("after." + type);
                rows.add("| `" + type + "` | `" + their + "` | `" + our + "` |");
            }
        }
        expected.addAll(List.of("source.snapshot", "source.ts_ms", "source.ts_ns", "source.ts_us", "source.txId"));

        assertThat(manual).endsWith("| --- | --- | --- |\n" + String.join("\n", rows) + "\n");
        assertThat(differences(theirs, ours)).containsExactlyElementsOf(expected);
    }

    private static void assertChangedKey(List<JsonNode> theirs, JsonNode ours) {
        assertThat(theirs).extracting(value -> value.get("op").asText()).containsExactly("d", "c");
        assertThat(differences(theirs.get(0), ours)).containsExactly("after", "before.large", "before.status", "op");
        assertThat(differences(theirs.get(1), ours)).containsExactly("before", "op");
    }

    /** Returns the fields that one lacks or that differ, other than those that always do. */
    private static Set<String> differences(JsonNode theirs, JsonNode ours) {
        Set<String> fields = new TreeSet<>();
        addDifferences("", theirs, ours, fields);
        fields.removeAll(ALWAYS_DIFFERENT);
        return fields;
    }

    private static void addDifferences(String field, JsonNode theirs, JsonNode ours, Set<String> fields) {
        if (theirs.isObject() && ours.isObject()) {
            Set<String> names = new TreeSet<>();
            theirs.fieldNames().forEachRemaining(names::add);
            ours.fieldNames().forEachRemaining(names::add);
            String prefix = field.isEmpty() ? "" : field + ".";
            names.forEach(name -> addDifferences(prefix + name, theirs.path(name), ours.path(name), fields));
        } else if (!theirs.equals(ours)) {
            fields.add(field);
        }
    }

    private void createTables() throws SQLException {
        List<String> columns = new ArrayList<>();
        VALUES.keySet().forEach(type -> columns.add("\"" + type + "\" " + type));
        postgres.execute(
                "create table types (id int primary key, " + String.join(", ", columns) + ")",
                "insert into types values (1, '" + String.join("', '", VALUES.values()) + "')",
                "create table by_key (id int primary key, status text, large text)",
                "alter table by_key alter large set storage external",
                "create table by_row (like by_key including all)",
                "alter table by_row replica identity full",
                "grant select on " + TABLES + " to " + TestCluster.ROLE,
                "alter publication " + TestCluster.PUBLICATION + " add table " + TABLES,
                "create publication debezium for table " + TABLES);
    }

    private ManagedProcess startEngine() throws IOException {
        Path jar = BrokerProgram.home().resolve("peers/target/penstock-peers.jar");
        assertThat(jar)
                .as("the peers, which mvn -Ppeers -Dquick package builds")
                .exists();
        List<String> command = List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dfile.encoding=UTF-8",
                "-Dstdout.encoding=UTF-8",
                "-XX:TieredStopAtLevel=1",
                "-cp",
                jar.toString(),
                "dev.penstock.peers.DebeziumPrinter",
                postgres.jdbcUrl(),
                "debezium",
                "debezium",
                TABLES);
        return ManagedProcess.start("debezium", command, directory, directory.resolve("debezium.log"));
    }

    /** Leaves out tombstones, and the messages that Penstock writes to the WAL for itself. */
    private List<JsonNode> theirs() throws IOException {
        String output = Files.readString(directory.resolve("debezium.log"));
        List<JsonNode> values = new ArrayList<>();
        for (String line :
                output.substring(0, output.lastIndexOf('\n') + 1).lines().toList()) {
            if (line.startsWith("value {") && !line.contains("\"prefix\":\"penstock")) {
                values.add(JSON.readTree(line.substring("value ".length())));
            }
        }
        return values;
    }

    private static List<JsonNode> receive(PenstockClient client, int count) {
        Map<Long, JsonNode> byOffset = new TreeMap<>();
        await().atMost(PATIENCE).until(() -> {
            for (Message message :
                    client.receive("debezium", ReceiveOptions.upTo(100)).messages()) {
                JsonNode value = JSON.readTree(message.event().toString());
                byOffset.put(value.at("/source/offset").asLong(), value);
                client.ack("debezium", List.of(message.receipt()));
            }
            return byOffset.size() >= count;
        });
        return new ArrayList<>(byOffset.values());
    }
}
