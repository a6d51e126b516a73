package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.client.Event;
import dev.penstock.client.EventPage;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Files;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Loses all nodes while a backfill, a consumer that remembers ids, a reader with a stored offset and Postgres sinks are ahead of the
 * backup. Each change has a number of its own in the column v, and a second slot says which changes there were.
 */
@Tag("slow")
class RestoreClusterIT extends OnBackedUpCluster {

    private static final String STREAM = "main";
    private static final String GROUP = "workers";
    private static final int ROWS = 5_000;

    /** What an application has handled. It skips an event whose id it knows. */
    private static final class Handled {
        final Set<String> ids = new HashSet<>();
        final List<String> changes = new ArrayList<>();
        final Set<String> rows = new HashSet<>();
        int reads;
        boolean sawGap;

        void handle(Event event) {
            if (!ids.add(event.id())) {
                return;
            }
            switch (event.action()) {
                case "gap" -> sawGap = true;
                case "read" -> reads++;
                default -> changes.add(event.row().path("v").asText());
            }
            if (event.table().equals("stock")) {
                rows.add(event.row().path("id").asText());
            }
        }
    }

    private final Handled consumer = new Handled();
    private final Handled reader = new Handled();
    private PenstockClient client;
    private String offset = "0";
    private String offsetInBackup;

    /** Promise 1: Nothing committed is lost. */
    @Test
    void shouldGiveEverybodyEachChangeOnceWithNoGap() throws Exception {
        loseAllAheadOfTheBackup(true);

        restorePausedAndResume();
        client.sources().backfillShared(STREAM, "public.stock", null, 100_000);

        awaitEverybodyHas(committed());
        assertThat(consumer.sawGap || reader.sawGap).isFalse();
    }

    /** Promise 1: Nothing committed is lost. */
    @Test
    void shouldShowEverybodyTheGapWithoutNoGap() throws Exception {
        List<String> unread = loseAllAheadOfTheBackup(false);

        restore(1);
        client = client();
        awaitAlerts(alerts -> alerts.contains("slot_advanced") && alerts.contains("sink_gap"));
        client.sources().takeSlot(STREAM);
        client.sources().resyncShared(STREAM);
        client.sources().backfillShared(STREAM, "public.stock", null, 100_000);

        awaitEverybodyHas(
                committed().stream().filter(change -> !unread.contains(change)).toList());
        assertThat(consumer.sawGap && reader.sawGap).isTrue();
    }

    @Test
    void shouldLeaveTheSlotAloneAfterAStartWithEmptyDisksUntilAnOperatorStartsOver() throws Exception {
        startCluster();
        postgres.execute("insert into customers (name) values ('lost')");
        await().atMost(TIMEOUT)
                .until(() -> isTrue("exists (select from pg_stat_replication_slots where total_txns > 0)"));
        cluster.loseAll();
        postgres.execute("insert into customers (name) values ('kept')");

        cluster.startFirstAlone();
        cluster.awaitReady();

        awaitAlerts(alerts -> alerts.contains("source_stopped") && alerts.contains("backup restore"));
        assertThat(client().streams()).isEmpty();
        assertThat(client().sources().takeSlot(STREAM).name()).isEqualTo(STREAM);
        cluster.leader();
        await().atMost(TIMEOUT)
                .until(() -> client().json("/v1/streams/main/events?offset=0").contains("kept"));
    }

    /** Returns the changes that the lost cluster had stored, but neither application had read. */
    private List<String> loseAllAheadOfTheBackup(boolean noGap) throws Exception {
        start(noGap);
        writeAndHandle();
        offsetInBackup = offset;
        client.sources().backfillShared(STREAM, "public.stock", null, 20);
        penstock("backup", "create", target());
        writeAndHandle();
        int reads = reader.reads;
        await("rows of the backfill that the backup lacks").atMost(TIMEOUT).until(() -> {
            handle();
            return reader.reads > reads;
        });
        writeAndHandle();
        List<String> unread = write();
        String end = postgres.query("select pg_current_wal_flush_lsn()").get(0);
        await().atMost(TIMEOUT).until(() -> audited().containsAll(unread) && hasAllVisits());
        await().atMost(TIMEOUT).until(() -> noGap || isTrue("'" + slotPosition() + "' >= '" + end + "'::pg_lsn"));
        cluster.loseAll();
        write();
        return unread;
    }

    private void start(boolean noGap) throws Exception {
        startCluster("backup: { target: '" + target() + "', no_gap: " + noGap + " }");
        postgres.execute(
                "create sequence v",
                "create table stock (id int primary key, v bigint)",
                "create table visits (v bigint)",
                "insert into stock select generate_series(1, " + ROWS + "), 0",
                "grant select on stock, visits to " + TestCluster.ROLE,
                "alter publication " + TestCluster.PUBLICATION + " add table stock, visits",
                "select pg_create_logical_replication_slot('oracle', 'test_decoding')");
        client = client();
        client.createGroup(GroupSpec.named(GROUP));
        addSink("keyed", "copy", "public.stock");
        addSink("keyless", "copy", "public.visits");
        addSink("audit", "audit", "public.stock", "public.visits");
        await().atMost(TIMEOUT)
                .until(() -> noGap ? isCovered() : client.backups().status().newest() != null);
    }

    private void addSink(String name, String mode, String... tables) {
        client.sinks()
                .create(
                        GroupSpec.named(name).ofTables(List.of(tables)).accepting("missing_old_values"),
                        "postgres",
                        Map.of(
                                "database",
                                postgres.url(),
                                "write_mode",
                                mode,
                                "target_schema",
                                name,
                                "create_tables",
                                true,
                                "timeout",
                                "10s"));
    }

    private void restorePausedAndResume() throws Exception {
        await().atMost(TIMEOUT)
                .until(() ->
                        isTrue("not exists (select from pg_stat_activity where application_name like 'penstock%')"));
        long logins = logins();
        restorePaused(1);
        client = client();
        awaitAlerts(alerts -> alerts.contains("cluster_paused"));
        assertThat(client.events(STREAM, "0", 1, Duration.ZERO).events()).hasSize(1);
        assertThat(penstock("backup", "list", target())).doesNotContain("_restored_");
        assertThat(logins()).isPositive().isEqualTo(logins);
        penstock("cluster", "resume");
    }

    private long logins() throws Exception {
        return Files.readAllLines(postgres.log()).stream()
                .filter(line -> line.contains("application_name=penstock"))
                .count();
    }

    private void awaitEverybodyHas(List<String> changes) throws SQLException {
        List<String> expected = new ArrayList<>(changes);
        expected.addAll(write());
        await().atMost(TIMEOUT).untilAsserted(() -> {
            handle();
            assertThat(consumer.changes).containsExactlyInAnyOrderElementsOf(expected);
            assertThat(reader.changes).isEqualTo(expected);
            assertThat(List.of(consumer.rows.size(), reader.rows.size())).containsOnly(ROWS);
        });
        await().atMost(TIMEOUT).untilAsserted(() -> {
            assertThat(audited()).containsExactlyInAnyOrderElementsOf(committed());
            assertThat(isTrue("not exists (table stock except table keyed.stock)"))
                    .isTrue();
            assertThat(hasAllVisits()
                            || client.json("/v1/alerts").contains("Sink keyless is disabled: the cluster was restored"))
                    .isTrue();
        });
        assertThat(postgres.query("select v from keyless.visits")).doesNotHaveDuplicates();
        client.sinks().resume("keyless");
        await().atMost(TIMEOUT).until(() -> hasAllVisits());
    }

    private List<String> write() throws SQLException {
        List<String> changes =
                new ArrayList<>(postgres.query("update stock set v = nextval('v') where id % 250 = 0 returning v"));
        changes.addAll(
                postgres.query("insert into visits select nextval('v') from generate_series(1, 20) returning v"));
        return changes;
    }

    private void writeAndHandle() throws SQLException {
        List<String> changes = write();
        await().atMost(TIMEOUT).ignoreExceptionsInstanceOf(SQLException.class).until(() -> {
            handle();
            return consumer.changes.containsAll(changes)
                    && reader.changes.containsAll(changes)
                    && audited().containsAll(changes)
                    && hasAllVisits();
        });
    }

    private void handle() {
        List<Message> messages =
                client.receive(GROUP, ReceiveOptions.upTo(1_000)).messages();
        messages.forEach(message -> consumer.handle(message.event()));
        if (!messages.isEmpty()) {
            client.ack(GROUP, messages.stream().map(Message::receipt).toList());
        }
        try {
            EventPage page = client.events(STREAM, offset, 1_000, Duration.ZERO);
            page.events().forEach(reader::handle);
            offset = page.next();
        } catch (PenstockException refused) {
            assertThat(refused.status()).as(refused.getMessage()).isEqualTo(410);
            offset = offsetInBackup;
        }
    }

    private List<String> committed() throws SQLException {
        return postgres.query(
                "select substring(data from ' v.bigint.:([0-9]+)') from pg_logical_slot_peek_changes('oracle', null, null) where data like 'table public.%'");
    }

    private List<String> audited() throws SQLException {
        return postgres.query("select record ->> 'v' from audit.penstock_audit where action in ('insert', 'update')");
    }

    private boolean hasAllVisits() throws SQLException {
        return isTrue("not exists (table visits except table keyless.visits)");
    }

    private boolean isTrue(String condition) throws SQLException {
        return postgres.query("select " + condition).equals(List.of("t"));
    }
}
