package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.Backfill;
import dev.penstock.client.Event;
import dev.penstock.client.EventPage;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.Sources;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestPostgres;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What operators do with a source: backfill existing rows, and continue after a gap. */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class SourcesClusterIT {

    private static final int ROWS = 20_000;

    private final InProcessCluster cluster;
    private final TestPostgres postgres;
    private final String crm;
    private int changes;

    SourcesClusterIT(InProcessCluster cluster) {
        this.cluster = cluster;
        this.postgres = cluster.postgres();
        this.crm = cluster.stream() + "_crm";
    }

    /** The last event of every row, over the whole stream. */
    private Map<Long, Long> folded(PenstockClient client) {
        Map<Long, Long> rows = new TreeMap<>();
        String offset = "0";
        while (true) {
            EventPage page = client.events(cluster.stream(), offset, 1_000, Duration.ZERO);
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

    private Backfill awaitDone(Sources sources, long id) {
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .pollInterval(Duration.ofMillis(200))
                .until(() -> sources.backfill(cluster.stream(), id).isOver());
        Backfill done = sources.backfill(cluster.stream(), id);
        assertThat(done.state()).as(String.valueOf(done)).isEqualTo("done");
        return done;
    }

    private void awaitSame(PenstockClient client) {
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .untilAsserted(() -> assertThat(folded(client)).isEqualTo(stored()));
    }

    /** Creates another database on the same server. */
    private void addCrm(Sources sources) throws SQLException {
        postgres.execute("create database " + crm);
        postgres.executeIn(
                crm, "create table leads(id bigint primary key)", "create publication penstock for table leads");
        sources.add(new Sources.NewSource(
                crm, postgres.url(TestCluster.ROLE, crm), TestCluster.PASSWORD, null, crm, null, List.of(), null));
        // What is committed before there is a slot is for a backfill.
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .until(() -> sources.show(crm).phase().equals("ready"));
    }

    /** Expects each of these events once, in order, and no others. */
    private void awaitLeads(PenstockClient client, Long... ids) {
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .ignoreExceptionsInstanceOf(PenstockException.class)
                .untilAsserted(() -> assertThat(
                                client.events(crm, "0", 1_000, Duration.ZERO).events())
                        .extracting(event -> event.key().path("id").asLong())
                        .containsExactly(ids));
    }

    private void changeKept() throws SQLException {
        int i = ++changes;
        postgres.execute(
                "update kept set v = " + i + " where id % 97 = " + i % 97,
                "delete from kept where id = " + (i * 31 % ROWS),
                "insert into kept values (" + (ROWS + i) + ", " + i + ")",
                "select pg_sleep(0.05)");
    }

    /** Promise 1: Nothing committed is lost. Or it is said, and an operator decides. */
    @Test
    void shouldReadARunningTableOverAChangeOfTheLeaderAndGoOnBehindAGap() throws Exception {
        // given rows that are older than the publication of their table
        cluster.addSource();
        PenstockClient client = cluster.client();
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
        postgres.executeIn(crm, "insert into leads values (1)");
        awaitLeads(client, 1L);
        assertThat(sources.pause(crm).detail()).contains("keeps the WAL");
        postgres.executeIn(crm, "insert into leads values (2)");

        // when the leader is killed in the middle, and the table changes all the time
        Backfill started = sources.backfillShared(cluster.stream(), "public.kept", null, ROWS / 10)
                .getFirst();
        while (sources.backfill(cluster.stream(), started.id()).rows() <= ROWS / 4) {
            changeKept();
        }
        sources.pause(cluster.stream(), started.id());
        cluster.crashLeader(() -> {
            assertThat(sources.resume(cluster.stream(), started.id()).isOver()).isFalse();
            changeKept();
        });
        while (!sources.backfill(cluster.stream(), started.id()).isOver()) {
            changeKept();
        }

        // then
        Backfill done = awaitDone(sources, started.id());
        assertThat(done.rows()).isGreaterThan(ROWS * 9L / 10);
        awaitSame(client);
        assertThat(sources.show(crm).state()).isEqualTo("paused");
        awaitLeads(client, 1L);
        sources.resume(crm);
        awaitLeads(client, 1L, 2L);

        // when the slot is dropped, and changes are missing
        Awaitility.await().atMost(TestCluster.TIMEOUT).ignoreExceptions().until(() -> {
            postgres.execute(
                    "select pg_terminate_backend(active_pid) from pg_replication_slots where active_pid is not null",
                    "select pg_drop_replication_slot('" + slot + "')");
            return true;
        });
        postgres.execute("update kept set v = -1 where id % 13 = 0", "insert into kept values (-5, 5)");
        Awaitility.await()
                .atMost(TestCluster.TIMEOUT)
                .until(() -> sources.show(cluster.stream()).phase().equals("stopped"));
        assertThat(sources.show(cluster.stream()).stopReason()).startsWith("slot_missing");
        postgres.executeIn(crm, "insert into leads values (3)");
        awaitLeads(client, 1L, 2L, 3L);
        assertThat(sources.show(crm).code()).isEqualTo("ok");

        // then an operator accepts the gap, and all rows are read again
        Sources.Accepted accepted = sources.resyncShared(cluster.stream());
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
