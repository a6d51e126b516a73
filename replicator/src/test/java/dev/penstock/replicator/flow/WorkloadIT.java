package dev.penstock.replicator.flow;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState.Phase;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.testkit.TestPostgres;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Random workload while backfills run, leaders change and Postgres is killed. Afterwards the events alone rebuild every
 * table, and the log equals the recording of a second slot, change by change. A failure prints its seed;
 * {@code -Dpenstock.seed=N} repeats it, {@code -Dpenstock.workload.transactions=N} makes it longer.
 */
@Tag("slow")
class WorkloadIT {

    private static final List<String> TABLES = List.of("t0", "t1", "t2", "t3", "t4", "t5");
    private static final long SEED = Long.getLong("penstock.seed", 20_261_127L);
    private static final int TRANSACTIONS = Integer.getInteger("penstock.workload.transactions", 1_500);

    /**
     * Columns of test_decoding, {@code id[integer]:5} or {@code big[text]:'55'}, and in events, {@code "id":5} or
     * {@code "big":"55"}.
     */
    private static final Pattern COLUMN = Pattern.compile("(\\w+)\\[[^\\]]+\\]:'?(-?\\d+|null)");

    private static final Pattern MEMBER = Pattern.compile("\"(\\w+)\":\"?(-?\\d+|null)");

    private final FakeReplicatedLog log = new FakeReplicatedLog("main", FakeReplicatedLog.DIRECT);
    private TestPostgres postgres;

    private String url() {
        return "jdbc:postgresql://localhost:" + postgres.port() + "/postgres";
    }

    private Replicator lead(int term) {
        SourceConfig config = new SourceConfig(
                "main",
                url(),
                TestPostgres.READER,
                () -> TestPostgres.PASSWORD,
                "penstock",
                "penstock",
                List.of(),
                "cluster",
                "n1",
                SourceConfig.Limits.defaults(),
                false,
                SettingValues.NONE);
        Replicator replicator = new Replicator(config, log, term);
        replicator.start();
        return replicator;
    }

    /** Promise 2: Each change is stored exactly once, in commit order. */
    @Test
    void shouldHoldEveryChangeOnceAndRebuildEveryTable() throws Exception {
        try {
            run();
        } catch (AssertionError | RuntimeException e) {
            throw new AssertionError(
                    "seed " + SEED + ": " + e.getMessage() + "\nOnce more: mvn -pl replicator -am verify -Pslow"
                            + " -Dtest=NoSuchTest -Dit.test=WorkloadIT -Dsurefire.failIfNoSpecifiedTests=false"
                            + " -Dfailsafe.failIfNoSpecifiedTests=false -Dpenstock.seed=" + SEED,
                    e);
        }
    }

    private void run() throws Exception {
        postgres = TestPostgres.started().createReader();
        for (String table : TABLES) {
            postgres.execute(
                    "create table " + table + "(id bigint primary key, v int not null, big text)",
                    "alter table " + table + " alter column big set storage external",
                    "insert into " + table + " select n, 0 from generate_series(1, 1500) n");
        }
        postgres.execute(
                "alter table t1 replica identity full",
                "create unique index t2_id on t2 (id)",
                "alter table t2 replica identity using index t2_id");
        postgres.execute("create publication penstock for table " + String.join(", ", TABLES));
        Replicator replicator = lead(1);
        SourceHarness.awaitState(replicator, SourceStatus.State.STREAMING);
        postgres.execute("select pg_create_logical_replication_slot('oracle', 'test_decoding')");
        AtomicBoolean stop = new AtomicBoolean();
        AtomicInteger committed = new AtomicInteger();
        ExecutorService sessions = Executors.newFixedThreadPool(Workload.SESSIONS);
        List<Future<?>> running = new ArrayList<>();
        for (int i = 0; i < Workload.SESSIONS; i++) {
            running.add(sessions.submit(new Workload(url(), TABLES, i, SEED, stop, committed)));
        }
        try {
            // when: backfills from the start, two crashes of Postgres, changes of the leader
            for (String table : TABLES) {
                log.backfill("public", table, "", 800);
            }
            for (int kill = 1; kill <= 2; kill++) {
                int until = TRANSACTIONS * kill / 3;
                await().atMost(Duration.ofMinutes(2)).until(() -> committed.get() >= until);
                postgres.kill();
                postgres.start();
                replicator.close();
                replicator = lead(kill + 1);
            }
            await().atMost(Duration.ofMinutes(2)).until(() -> committed.get() >= TRANSACTIONS);
            stop.set(true);
            sessions.shutdown();
            assertThat(sessions.awaitTermination(30, TimeUnit.SECONDS)).isTrue();
            for (Future<?> one : running) {
                one.get();
            }
            await().atMost(Duration.ofMinutes(2))
                    .until(() -> log.backfills().stream().allMatch(one -> one.phase() == Phase.DONE));
            postgres.execute("insert into t0 (id, v) values (9000000, 1)");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> events().stream()
                            .anyMatch(event -> text(event.key()).equals("{\"id\":9000000}")));

            // then
            Map<String, Long> happened = new TreeMap<>();
            events().forEach(event -> happened.merge(event.action().word(), 1L, Long::sum));
            System.out.println("The workload of seed " + SEED + ": " + happened);
            assertThat(happened.keySet()).contains("insert", "update", "delete", "read", "truncate");
            assertThat(changes()).isEqualTo(recorded());
            for (String table : TABLES) {
                assertThat(rebuilt(table)).as(table).isEqualTo(stored(table));
            }
        } finally {
            stop.set(true);
            sessions.shutdownNow();
            replicator.close();
            postgres.close();
        }
    }

    private List<ChangeEvent> events() {
        return log.events();
    }

    private static String text(byte[] json) {
        return new String(json, StandardCharsets.UTF_8);
    }

    /** Changes in the log, without rows of backfills. */
    private List<String> changes() {
        return events().stream()
                .filter(event -> event.action() != Action.READ)
                .map(event -> {
                    Map<String, String> columns = columns(MEMBER, text(event.record()));
                    if (event.action() == Action.DELETE) {
                        // The second slot's plug-in omits nulls of a deleted row.
                        columns.values().removeIf("null"::equals);
                    }
                    return event.action().word() + " " + event.subject().name() + " " + columns;
                })
                .toList();
    }

    /** Start and length of a large value, which repeats one number. */
    private static String brief(String value) {
        return value.length() <= 20 ? value : value.substring(0, 12) + "…" + value.length();
    }

    private static Map<String, String> columns(Pattern pattern, String text) {
        Map<String, String> columns = new TreeMap<>();
        Matcher found = pattern.matcher(text);
        while (found.find()) {
            columns.put(found.group(1), brief(found.group(2)));
        }
        return columns;
    }

    /** Changes recorded by the second slot. */
    private List<String> recorded() throws SQLException {
        List<String> changes = new ArrayList<>();
        try (Connection connection = DriverManager.getConnection(url(), "postgres", "");
                Statement statement = connection.createStatement();
                ResultSet row =
                        statement.executeQuery("select data from pg_logical_slot_get_changes('oracle', null, null)")) {
            while (row.next()) {
                String data = row.getString(1);
                if (data.startsWith("table public.")) {
                    changes.addAll(changesOf(data));
                }
            }
        }
        return changes;
    }

    private static List<String> changesOf(String data) {
        int colon = data.indexOf(": ");
        String action = data.substring(colon + 2, data.indexOf(':', colon + 2)).toLowerCase(java.util.Locale.ROOT);
        List<String> tables = Arrays.stream(
                        data.substring("table ".length(), colon).split(", ", -1))
                .map(name -> name.substring(name.indexOf('.') + 1))
                .toList();
        int newTuple = data.indexOf("new-tuple:");
        String tuple = action.equals("truncate") ? "" : data.substring(newTuple < 0 ? colon : newTuple);
        Map<String, String> columns = columns(COLUMN, tuple);
        if (tuple.contains("unchanged-toast-datum")) {
            // With full identity the old row has it.
            String before = columns(COLUMN, data.substring(colon, newTuple < 0 ? colon : newTuple))
                    .get("big");
            if (before != null) {
                columns.put("big", before);
            }
        }
        return tables.stream()
                .map(table -> action + " " + table + " " + columns)
                .toList();
    }

    private Map<String, Map<String, String>> rebuilt(String table) {
        Map<String, Map<String, String>> rows = new TreeMap<>();
        for (ChangeEvent event : events()) {
            if (!event.subject().name().equals(table)) {
                continue;
            }
            String id = columns(MEMBER, text(event.key())).getOrDefault("id", "");
            switch (event.action()) {
                case TRUNCATE -> rows.clear();
                case DELETE -> rows.remove(id);
                default -> {
                    String before = columns(MEMBER, text(event.changes())).getOrDefault("id", id);
                    Map<String, String> was = Objects.requireNonNullElse(rows.remove(before), Map.of());
                    Map<String, String> row = columns(MEMBER, text(event.record()));
                    if (event.unchanged().length > 0) {
                        row.put("big", was.getOrDefault("big", "unknown"));
                    }
                    rows.put(id, row);
                }
            }
        }
        // Earlier events lack columns that were added later.
        rows.values().forEach(row -> row.keySet().removeIf(name -> name.startsWith("c")));
        return rows;
    }

    private Map<String, Map<String, String>> stored(String table) throws SQLException {
        Map<String, Map<String, String>> rows = new TreeMap<>();
        try (Connection connection = DriverManager.getConnection(url(), "postgres", "");
                Statement statement = connection.createStatement();
                ResultSet row = statement.executeQuery("select id, v, coalesce(big, 'null') from " + table)) {
            while (row.next()) {
                rows.put(
                        row.getString(1),
                        new TreeMap<>(
                                Map.of("id", row.getString(1), "v", row.getString(2), "big", brief(row.getString(3)))));
            }
        }
        return rows;
    }
}
