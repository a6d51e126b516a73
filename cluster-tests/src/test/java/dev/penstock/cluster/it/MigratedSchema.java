package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.Alert;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.TableVersions;
import dev.penstock.client.Transform;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.awaitility.core.ThrowingRunnable;

/** One seed's tables, with groups that hide their secrets and two Postgres copies. One thread. */
final class MigratedSchema {

    static final Duration TIMEOUT = Duration.ofMinutes(2);

    private final InProcessCluster cluster;
    private final TestPostgres source;
    private final PenstockClient client;
    private final String schema;
    private final Random random;
    private final List<MigratedTable> tables;
    private final List<String> statements = new ArrayList<>();

    /** For each group, the number of messages that it has delivered. */
    private final Map<String, Integer> delivered = new TreeMap<>();

    MigratedSchema(long seed, InProcessCluster cluster) {
        this.cluster = cluster;
        this.source = cluster.postgres();
        this.client = cluster.client();
        this.schema = "seed" + seed;
        this.random = new Random(seed);
        this.tables = Stream.of(MigratedTable.Kind.values())
                .map(kind -> new MigratedTable(kind, schema, random))
                .toList();
    }

    /** Creates a schema whose tables the cluster reads, also later ones. */
    static void publish(TestPostgres source, String schema) throws SQLException {
        source.execute(
                "create schema " + schema,
                "grant usage on schema " + schema + " to public",
                "alter default privileges in schema " + schema + " grant select on tables to public",
                "alter publication " + TestCluster.PUBLICATION + " add tables in schema " + schema);
    }

    void create() throws SQLException {
        publish(source, schema);
        run(tables.stream().map(MigratedTable::create).toList());
        awaitKnownTables();
        Transform exclude = Transform.none();
        Transform mask = Transform.none();
        Transform include = Transform.none();
        for (MigratedTable.Kind kind : MigratedTable.Kind.values()) {
            String table = schema + "." + kind.firstName();
            exclude = exclude.exclude(table, "pw");
            mask = mask.mask(table, "pw");
            include = include.include(table, "id", "amount", "name");
        }
        Map.of("exclude", exclude, "mask", mask, "include", include).forEach((rule, transform) -> {
            for (String pace : List.of("eager", "late")) {
                delivered.put(
                        client.createGroup(group(pace + "_" + rule).transformedBy(transform))
                                .name(),
                        0);
            }
        });
        createCopy("whole", Transform.none());
        createCopy("hiding", exclude);
    }

    /** A transform is checked against the tables that the leader knows, and a request waits only two seconds for new ones. */
    private void awaitKnownTables() throws SQLException {
        List<String> created = source.query(tableNames());
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(client.tables(cluster.stream()).list())
                    .map(TableVersions.Table::name)
                    .containsAll(created);
            assertThat(client.testFilter(cluster.group(schema).ofTables(created), 1)
                            .warnings())
                    .isEmpty();
        });
    }

    private GroupSpec group(String name) {
        return cluster.group(schema + "_" + name).ofTables(List.of(schema + ".*"));
    }

    private void createCopy(String name, Transform transform) throws SQLException {
        source.execute("create database " + schema + "_" + name);
        client.sinks()
                .create(
                        group(name).transformedBy(transform),
                        "postgres",
                        Map.of(
                                "database",
                                source.url("postgres", schema + "_" + name),
                                "create_tables",
                                true,
                                "timeout",
                                "5s"));
    }

    /** Migrates each table once, often in one transaction with a write, and sometimes with no write after it. */
    void step() throws SQLException {
        List<String> transactions = new ArrayList<>();
        for (MigratedTable table : tables) {
            List<String> some = new ArrayList<>();
            some.add(random.nextInt(4) == 0 ? table.write() : table.insert());
            some.addAll(table.migrate());
            for (int writes = random.nextInt(3); writes > 0; writes--) {
                some.add(table.write());
            }
            transactions.addAll(random.nextInt(3) == 0 ? List.of(String.join("; ", some)) : some);
        }
        run(transactions);
    }

    private void run(List<String> transactions) throws SQLException {
        statements.addAll(transactions);
        source.execute(transactions.toArray(String[]::new));
    }

    /** Checks the messages that are ready, in the groups whose name has this word. */
    void consume(String pace) {
        delivered.replaceAll((group, count) -> count + (group.contains(pace) ? drain(group) : 0));
    }

    private int drain(String group) {
        int count = 0;
        List<String> receipts = List.of();
        do {
            Received received = client.receive(group, ReceiveOptions.upTo(500).acking(receipts));
            for (Message message : received.messages()) {
                assertThat(message.toJson())
                        .as(() -> after(group))
                        .doesNotContain(MigratedTable.SECRET)
                        .contains("\"record\":{\"id\":");
            }
            receipts = received.receipts();
            count += receipts.size();
        } while (!receipts.isEmpty());
        return count;
    }

    void pauseCopies() {
        List.of("whole", "hiding").forEach(name -> client.sinks().pause(schema + "_" + name));
    }

    void resumeCopies() {
        List.of("whole", "hiding").forEach(name -> client.sinks().resume(schema + "_" + name));
    }

    /** @param end an offset after the last change */
    void verify(long end) {
        // A group's floor does not pass the last events of the log if they belong to another schema.
        await().atMost(TIMEOUT).pollInSameThread().untilAsserted(() -> {
            consume("");
            assertThat(delivered.keySet())
                    .map(client::group)
                    .allMatch(group -> group.backlog() + group.inFlight() + group.ready() == 0);
        });
        assertThat(delivered).allSatisfy((group, count) -> {
            assertThat(count).isPositive();
            assertThat(client.group(group).deadLetters()).isZero();
        });
        // The sink follows every one of these migrations, so no alert excuses the copy that hides nothing.
        awaitCopy("whole", () -> assertEqual("whole", List.of()));
        awaitCopy("hiding", () -> {
            assertThat(Long.parseLong(client.group(schema + "_hiding").floor()))
                    .as(() -> after("hiding with " + alerts("hiding")))
                    .isGreaterThanOrEqualTo(end);
            if (alerts("hiding").isEmpty()) {
                assertEqual(
                        "hiding",
                        tables.stream().map(MigratedTable::secretColumn).toList());
            }
            assertNoSecretInCopy();
        });
    }

    private void awaitCopy(String name, ThrowingRunnable check) {
        await().alias(name)
                .atMost(TIMEOUT)
                .pollInterval(Duration.ofMillis(500))
                .pollInSameThread()
                .untilAsserted(check);
    }

    private List<Alert> alerts(String name) {
        return client.alerts().list().stream()
                .filter(alert -> alert.subject().equals(schema + "_" + name) && alert.needsAction())
                .toList();
    }

    /** A copy keeps the columns and tables that its source has dropped, so only those of the source are compared. */
    private void assertEqual(String name, List<String> secrets) throws SQLException {
        for (String table : source.query(copiedNames())) {
            List<String> columns = new ArrayList<>(source.query(
                    "select attname from pg_attribute where attnum > 0 and not attisdropped and attrelid = '" + table
                            + "'::regclass order by attnum"));
            if (!secrets.isEmpty()) {
                columns.removeIf(column -> column.equals("pw") || secrets.contains(column));
            }
            String rows = "select (" + String.join(", ", columns) + ")::text from "
                    + (table.contains(".partitioned") ? "" : "only ") + table + " order by id";
            List<String> expected = source.query(rows);
            if (!expected.isEmpty() || queryCopy(name, tableNames()).contains(table)) {
                assertThat(queryCopy(name, rows))
                        .as(() -> after(rows + " at " + name + " with " + alerts(name)))
                        .isEqualTo(expected);
            }
        }
    }

    private void assertNoSecretInCopy() {
        String everything = "select database_to_xml(true, false, '')";
        assertThat(queryCopy("hiding", everything))
                .as(() -> after("hiding"))
                .singleElement()
                .asString()
                .startsWith("<")
                .doesNotContain(MigratedTable.SECRET);
    }

    /** A partitioned table has one copy. */
    private String copiedNames() {
        return tableNames().replace("relkind = 'r'", "relkind in ('r', 'p') and not relispartition");
    }

    private String tableNames() {
        return "select c.oid::regclass from pg_class c join pg_namespace n on n.oid = relnamespace where relkind = 'r' and nspname = '"
                + schema + "'";
    }

    /** An error is the only row, because the copy may not have a table or a column yet. */
    private List<String> queryCopy(String name, String sql) {
        try {
            return source.queryIn(schema + "_" + name, sql);
        } catch (SQLException e) {
            return List.of(e.toString());
        }
    }

    private String after(String what) {
        return what + ", after:\n" + String.join("\n", statements);
    }
}
