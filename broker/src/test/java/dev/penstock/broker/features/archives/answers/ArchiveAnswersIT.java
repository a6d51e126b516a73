package dev.penstock.broker.features.archives.answers;

import static dev.penstock.testkit.TestCluster.TIMEOUT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.MissingNode;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.client.Backfill;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the sink says about its tables is judged by the query, which knows only the files. */
@Tag("slow")
@OnSharedCluster
class ArchiveAnswersIT {

    private static final String SOURCE = "audited";

    @TempDir
    Path directory;

    private InProcessCluster cluster;
    private PenstockClient client;

    @Test
    void shouldKeepEachTableAnswerableByItself(InProcessCluster shared) throws Exception {
        cluster = shared;
        client = cluster.client();
        addSource();
        try {
            client.createGroup(GroupSpec.named("others").on(SOURCE).ofTables(List.of("public.large")));
            client.sinks()
                    .create(
                            GroupSpec.named("lake").on(SOURCE).ofTables(List.of("*.*")),
                            "archive",
                            Map.of("target", lake(), "file_age", "1s"));

            assertOneBackfillThroughACrash();
            assertAlertsNameTheCure();
            failABackfillOfAnotherGroup();
            assertMigrationsAreFollowed();
            assertExpiredFilesAreReplaced();
            assertThat(alerts())
                    .as("the archive's later backfills did not reach that group")
                    .contains("backfill_failed");
            assertItCanBeTurnedOff();
        } finally {
            cluster.startStopped();
            cluster.deleteSource(SOURCE);
        }
    }

    private void addSource() throws Exception {
        cluster.postgres()
                .execute("create database " + SOURCE, "create role audited login replication password 'secret'");
        sql("""
                create table large as select generate_series(1, 15000) id; alter table large add primary key (id);
                create table small (id int primary key); insert into small values (1);
                create table tick (id serial primary key); create table log (line text);
                grant select on all tables in schema public to audited;
                create table closed (id int primary key); insert into closed values (1);
                create publication pub for all tables""");
        String url = cluster.postgres().url("audited:secret", SOURCE);
        String source = "{\"name\":\"audited\",\"slot\":\"audited\",\"publication\":\"pub\",\"url\":\"" + url + "\"}";
        assertThat(cluster.send(cluster.leader(), "POST", "/v1/sources", source).statusCode())
                .isEqualTo(201);
        await().atMost(TIMEOUT)
                .until(() -> cluster.get(cluster.leader(), "/v1/sources/audited"), body -> body.contains("streaming"));
    }

    private void assertOneBackfillThroughACrash() throws Exception {
        cluster.crashLeader(() -> await().atMost(TIMEOUT)
                .until(() -> backfillsOf("large").stream().anyMatch(one -> one.rows() > 0)));

        awaitAnswer("large", Instant.EPOCH);
        assertThat(backfillsOf("large")).singleElement().returns(15_000L, Backfill::rows);
        assertThat(client.receive("others", ReceiveOptions.upTo(1)).messages()).isEmpty();
    }

    private void assertAlertsNameTheCure() throws Exception {
        awaitAlert(
                "archive_unanswered", "GRANT SELECT ON", "backfill start public.closed --source audited --group lake");
        assertThat(alerts()).doesNotContain("backfill_failed");
        assertThat(backfillsOf("closed")).hasSize(1);
        assertThatThrownBy(() -> client.waitFor("lake", TIMEOUT)).hasMessageContaining("public.closed");
        assertThat(backfillsOf("log")).isEmpty();
        assertThat(penstock("sinks", "show", "lake").out())
                .contains("public.log: it has no key", "public.closed: its backfill has failed");

        sql("grant select on closed to audited");
        penstock("backfill", "start", "public.closed", "--source", SOURCE, "--group", "lake");
        assertAnswered("closed", Instant.EPOCH);
        assertAnswered("large", Instant.EPOCH);
        awaitAlert("public.log", "give it a primary key", "--accept unanswered_tables");

        penstock("groups", "update", "lake", "--accept", "unanswered_tables");
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(alerts()).doesNotContain("archive_unanswered"));
    }

    private void failABackfillOfAnotherGroup() throws Exception {
        client.createGroup(GroupSpec.named("unfilled").on(SOURCE).ofTables(List.of("public.small")));
        String backfill = "{'table':'public.small','group':'unfilled','where':'1 / (id - 1) > 0'}".replace('\'', '"');
        cluster.send(cluster.electedLeader(), "POST", "/v1/sources/" + SOURCE + "/backfills", backfill);
        awaitAlert("backfill_failed");
    }

    private void assertMigrationsAreFollowed() throws Exception {
        Instant before = assertAnswered("small", Instant.EPOCH);

        sql("""
                alter table small alter id type bigint; create table newer (id int primary key);
                insert into newer values (1); grant select on newer to audited""");

        assertAnswered("small", before);
        assertAnswered("newer", before);
    }

    private void assertExpiredFilesAreReplaced() throws Exception {
        Instant before = assertAnswered("small", Instant.EPOCH);
        List<Path> old = files();
        tick();
        tick();
        for (Path file : old) {
            Files.delete(file);
        }

        assertAnswered("small", before);

        assertThat(query("large", "latest").exitCode()).isZero();
    }

    private void assertItCanBeTurnedOff() throws Exception {
        penstock("sinks", "update", "lake", "--backfill-every", "0");
        int backfills = backfillsOf("small").size();
        sql("alter table small alter id type int");

        await().atMost(TIMEOUT)
                .until(() -> shown("small").path("reason").asText(), text -> text.contains("type_changed"));
        tick();

        assertThat(query("small", "latest").err()).contains("type_changed");
        assertThat(penstock("sinks", "show", "lake").out()).contains("--backfill-every 30d");
        assertThat(backfillsOf("small")).hasSize(backfills);
    }

    /** Returns the first time that has an answer, once that is later than the given one. */
    private Instant awaitAnswer(String table, Instant after) {
        return await().atMost(TIMEOUT)
                .until(
                        () -> Instant.parse(shown(table).path("from").asText(Instant.EPOCH.toString())),
                        time -> time.isAfter(after));
    }

    private Instant assertAnswered(String table, Instant after) throws Exception {
        Instant from = awaitAnswer(table, after);
        tick();
        CliRun query = query(table, from.toString());
        assertThat(query.exitCode()).as(query.err()).isZero();
        return from;
    }

    /** A query needs a later change. */
    private void tick() throws Exception {
        sql("insert into tick default values");
        client.waitFor("lake", TIMEOUT);
    }

    private CliRun query(String table, String time) {
        return CliRun.of(directory, "archive", "sql", lake(), "--table", "public." + table, "--as-of", time);
    }

    private JsonNode shown(String table) {
        return client.sinks()
                .tables("lake")
                .path("tables")
                .valueStream()
                .filter(one -> one.path("table").asText().equals("public." + table))
                .findFirst()
                .orElse(MissingNode.getInstance());
    }

    private List<Backfill> backfillsOf(String table) {
        return client.sources().backfills(SOURCE).stream()
                .filter(one -> one.table().equals("public." + table))
                .toList();
    }

    private String alerts() throws Exception {
        return cluster.get(cluster.electedLeader(), "/v1/alerts");
    }

    private void awaitAlert(String... texts) {
        await().atMost(TIMEOUT).untilAsserted(() -> assertThat(alerts()).contains(texts));
    }

    private CliRun penstock(String... arguments) {
        List<String> all = new ArrayList<>(List.of(arguments));
        String urls = cluster.urls().stream().map(URI::toString).collect(Collectors.joining(","));
        all.addAll(List.of("--url", urls, "--token", cluster.token()));
        CliRun run = CliRun.of(directory, all.toArray(String[]::new));
        assertThat(run.exitCode()).as(run.err()).isZero();
        return run;
    }

    private void sql(String statements) throws Exception {
        cluster.postgres().executeIn(SOURCE, statements);
    }

    private String lake() {
        return directory.resolve("lake").toString();
    }

    /** Returns the events and the indexes that the archive has now. */
    private List<Path> files() throws IOException {
        try (Stream<Path> all = Files.walk(Path.of(lake()))) {
            return all.filter(file -> file.toString().endsWith(".gz")).toList();
        }
    }
}
