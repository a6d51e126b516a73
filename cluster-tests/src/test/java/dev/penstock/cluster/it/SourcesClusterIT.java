package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.Backfill;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.Event;
import dev.penstock.client.EventPage;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.Sources;
import dev.penstock.cluster.rig.ClusterRig;
import java.net.URI;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What operators do with a source: backfill existing rows, and continue after a gap. */
@Tag("slow")
class SourcesClusterIT {

    private static final int ROWS = 20_000;
    private static final String CRM = "crm";

    private TestPostgres postgres;
    private TestCluster cluster;

    @BeforeEach
    void startCluster() throws Exception {
        postgres = TestPostgres.embedded(Map.of());
        cluster = TestCluster.start(postgres);
    }

    @AfterEach
    void stopCluster() throws Exception {
        cluster.close();
        postgres.close();
    }

    private PenstockClient client() {
        return new PenstockClient(
                cluster.rig().nodes().stream()
                        .map(node -> URI.create(node.url()))
                        .toList(),
                cluster.rig().plan().key().token(),
                ClientOptions.defaults().withRetryFor(Duration.ofSeconds(20)));
    }

    /** The last event of every row, over the whole stream. */
    private static Map<Long, Long> folded(PenstockClient client) {
        Map<Long, Long> rows = new TreeMap<>();
        String offset = "0";
        while (true) {
            EventPage page = client.events(ClusterRig.STREAM, offset, 1_000, Duration.ZERO);
            for (Event event : page.events()) {
                if (event.table().equals("kept")) {
                    long id = event.key().path("id").asLong();
                    if (event.action().equals("delete")) {
                        rows.remove(id);
                    } else {
                        rows.put(id, event.row().path("v").asLong());
                    }
                }
            }
            if (page.events().isEmpty()) {
                return rows;
            }
            offset = page.next();
        }
    }

    private Map<Long, Long> stored() throws SQLException {
        Map<Long, Long> rows = new TreeMap<>();
        for (String row : postgres.query("select id || ' ' || v from kept")) {
            String[] parts = row.split(" ", 2);
            rows.put(Long.parseLong(parts[0]), Long.parseLong(parts[1]));
        }
        return rows;
    }

    private static Backfill awaitDone(Sources sources, long id) {
        Awaitility.await()
                .atMost(Duration.ofMinutes(2))
                .pollInterval(Duration.ofMillis(200))
                .until(() -> sources.backfill(ClusterRig.STREAM, id).isOver());
        Backfill done = sources.backfill(ClusterRig.STREAM, id);
        assertThat(done.state()).as(String.valueOf(done)).isEqualTo("done");
        return done;
    }

    private void awaitSame(PenstockClient client) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(folded(client)).isEqualTo(stored()));
    }

    private void crm(String... statements) throws SQLException {
        try (Connection connection =
                        DriverManager.getConnection(postgres.embedded().jdbcUrl(CRM));
                Statement statement = connection.createStatement()) {
            for (String sql : statements) {
                statement.execute(sql);
            }
        }
    }

    /** Creates another database on the same server. */
    private void addCrm(Sources sources) throws SQLException {
        postgres.execute("create database " + CRM);
        crm("create table leads(id bigint primary key)", "create publication penstock for table leads");
        String url = "postgresql://" + cluster.rig().names().role() + "@127.0.0.1:"
                + postgres.embedded().port() + "/" + CRM;
        sources.add(new Sources.NewSource(CRM, url, cluster.rig().password(), null, null, null, List.of()));
        // What is committed before there is a slot is for a backfill.
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> sources.show(CRM).phase().equals("ready"));
    }

    /** Expects each of these events once, in order, and no others. */
    private static void awaitLeads(PenstockClient client, Long... ids) {
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .ignoreExceptionsInstanceOf(PenstockException.class)
                .untilAsserted(() -> assertThat(
                                client.events(CRM, "0", 1_000, Duration.ZERO).events())
                        .extracting(event -> event.key().path("id").asLong())
                        .containsExactly(ids));
    }

    /** Promise 1: Nothing committed is lost. Or it is said, and an operator decides. */
    @Test
    void shouldReadARunningTableOverAChangeOfTheLeaderAndGoOnBehindAGap() throws Exception {
        // given rows that are older than the publication of their table
        PenstockClient client = client();
        Sources sources = client.sources();
        postgres.execute(
                "create table kept(id bigint primary key, v bigint not null)",
                "insert into kept select n, 0 from generate_series(1, " + ROWS + ") n");
        String publication =
                postgres.query("select pubname from pg_publication").get(0);
        String slot =
                postgres.query("select slot_name from pg_replication_slots").get(0);
        postgres.execute("alter publication " + publication + " add table kept");

        // and another source, paused, in whose database something happens
        addCrm(sources);
        crm("insert into leads values (1)");
        awaitLeads(client, 1L);
        assertThat(sources.pause(CRM).detail()).contains("keeps the WAL");
        crm("insert into leads values (2)");

        // when the leader is killed in the middle, and the table changes all the time
        Backfill started = sources.backfill(ClusterRig.STREAM, "public.kept", null, ROWS / 5);
        boolean killed = false;
        for (int i = 1; !sources.backfill(ClusterRig.STREAM, started.id()).isOver(); i++) {
            postgres.execute(
                    "update kept set v = " + i + " where id % 97 = " + i % 97,
                    "delete from kept where id = " + (i * 31 % ROWS),
                    "insert into kept values (" + (ROWS + i) + ", " + i + ")");
            if (!killed && sources.backfill(ClusterRig.STREAM, started.id()).rows() > ROWS / 4) {
                cluster.rig().process(cluster.rig().leader()).kill();
                killed = true;
            }
        }

        // then
        assertThat(killed).isTrue();
        Backfill done = awaitDone(sources, started.id());
        assertThat(done.rows()).isGreaterThan(ROWS * 9L / 10);
        awaitSame(client);
        assertThat(sources.show(CRM).state()).isEqualTo("paused");
        awaitLeads(client, 1L);
        sources.resume(CRM);
        awaitLeads(client, 1L, 2L);

        // when the slot is dropped, and changes are missing
        Awaitility.await().atMost(Duration.ofSeconds(20)).ignoreExceptions().until(() -> {
            postgres.execute(
                    "select pg_terminate_backend(active_pid) from pg_replication_slots where active_pid is not null",
                    "select pg_drop_replication_slot('" + slot + "')");
            return true;
        });
        postgres.execute("update kept set v = -1 where id % 13 = 0", "insert into kept values (-5, 5)");
        Awaitility.await()
                .atMost(Duration.ofSeconds(30))
                .until(() -> sources.show(ClusterRig.STREAM).phase().equals("stopped"));
        assertThat(sources.show(ClusterRig.STREAM).stopReason()).startsWith("slot_missing");
        crm("insert into leads values (3)");
        awaitLeads(client, 1L, 2L, 3L);
        assertThat(sources.show(CRM).code()).isEqualTo("ok");

        // then an operator accepts the gap, and all rows are read again
        Sources.Accepted accepted = sources.acceptGap(ClusterRig.STREAM, true);
        assertThat(accepted.epoch()).isEqualTo(2);
        assertThat(accepted.slotCreated()).isTrue();
        assertThat(accepted.tables()).contains("public.kept");
        List<Long> begun = accepted.backfills() == null ? List.of() : accepted.backfills();
        assertThat(begun).hasSameSizeAs(accepted.tables());
        postgres.execute("update kept set v = -2 where id % 17 = 0");
        begun.forEach(id -> awaitDone(sources, id));
        awaitSame(client);
    }
}
