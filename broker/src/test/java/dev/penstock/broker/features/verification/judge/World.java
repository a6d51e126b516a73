package dev.penstock.broker.features.verification.judge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.local.process.FileTrees;
import dev.penstock.testkit.InProcessCluster;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ExecutionException;
import java.util.function.Predicate;

/** A source with a database of its own, a sink with the same name, and the steps that happen to them. */
final class World implements AutoCloseable {
    static final List<String> TABLES = List.of("posts", "comments", "visits", "parts", "extra", "logs");

    private static final String SCHEMA = """
            create type stage as enum ('draft', 'live');
            create table posts (id int primary key, shown boolean, v text, note varchar(20), big text, stage stage default 'live');
            alter table posts alter big set storage external;
            create table comments (like posts including all, post int references posts on update cascade on delete cascade);
            create index on comments (post);
            create table visits (like posts);
            alter table visits replica identity full;
            create table parts (like posts including all) partition by range (id);
            create table parts_1 partition of parts for values from (0) to (6);
            create table parts_2 partition of parts for values from (6) to (200);
            create table logs (like posts) partition by range (id);
            create table logs_1 partition of logs for values from (0) to (6);
            create table logs_2 partition of logs for values from (6) to (200);
            alter table logs replica identity full; alter table logs_1 replica identity full; alter table logs_2 replica identity full;
            create table days (id int, shown boolean, v text, day timestamptz, primary key (id, day)) partition by range (day);
            create table days_1 partition of days for values from ('2026-01-01') to ('2026-01-02');
            create table days_2 partition of days for values from ('2026-01-02') to ('2026-01-03');
            insert into days values (7, true, 'v', '2026-01-01 23:59:59.5'), (8, true, 'v', '2026-01-02');
            create table extra (like posts including all);
            create schema other;
            create table other.comments (like comments including all);
            insert into posts select g, g % 2 = 0, 'v' || g, 'note', repeat(md5(g::text), 100) from generate_series(1, 12) g;
            insert into comments select *, 1 + id / 3 from posts;
            insert into visits select * from posts union all select * from posts where id < 3;
            insert into parts select * from posts;
            insert into logs select * from visits;
            insert into extra select * from posts;
            create publication pub for table posts, comments, parts, days, other.comments""";

    /** No world moves the leader during another one's request that cannot be repeated. */
    private static final Object LEADER = new Object();

    final InProcessCluster cluster;
    final String name;
    final Place place;
    final boolean isMirror;

    /** The filter as the sink has it, and as SQL. */
    List<String> condition = List.of("", "true");

    boolean masks;
    int target;

    /** Whether something has happened that a mirror cannot put right by itself. */
    boolean hasExcuse;

    /** Whether another sink has written the row -1 into the copy of the comments. */
    boolean hasForeignRow;

    boolean mayAskAboutRepeats;

    /** Tells the tables whose targets a restored backup may not know as the mirror's own. */
    Predicate<String> isNewerThanBackup = table -> false;

    private boolean hasSnapshot;
    private Optional<Application> application = Optional.empty();

    World(InProcessCluster cluster, String name, Place place, boolean isMirror) {
        this.cluster = cluster;
        this.name = name;
        this.place = place;
        this.isMirror = isMirror;
    }

    void start(boolean viaRoot) throws Exception {
        cluster.postgres()
                .execute(
                        "create database " + name,
                        "alter role postgres in database " + name + " set track_counts = off",
                        "select set_config(name, '1', false) from pg_settings where name = 'scram_iterations'",
                        "create role " + name + "_copy login superuser password 'secret'",
                        "create role " + name + " login replication password 'secret' in role pg_read_all_data",
                        "create database %1$s_copy owner %1$s_copy".formatted(name));
        source(SCHEMA + (place instanceof Place.Postgres ? ", visits, logs" : "")
                + " with (publish_via_partition_root = " + viaRoot + ")");
        call(
                "POST",
                "/v1/sources",
                "{'name':'%1$s','url':'%2$s','slot':'%1$s','publication':'pub'}"
                        .formatted(name, cluster.postgres().url(name + ":secret", name)));
        awaitSource("streaming");
        write(0);
        call(
                "POST",
                "/v1/documents",
                "{'name':'%1$s','stream':'%1$s','root':'public.posts','with':['comments (id, v) where id <> 5 and shown = true']}"
                        .formatted(name));
        call(
                "POST",
                "/v1/sinks",
                "{'name':'%1$s','stream':'%1$s','type':'%2$s',%3$s,%4$s,'%5$s':true,'verify_rate':50}"
                        .formatted(
                                name,
                                place.type(),
                                place.sink(target),
                                filter(),
                                isMirror ? "mirror" : "exclusive_backfill"));
    }

    private String filter() {
        return "'filter':{'tables':['public.*','documents.%s']%s}"
                .formatted(name, condition.get(0).isEmpty() ? "" : ",'where':'" + condition.get(0) + "'");
    }

    private void write(long seed) {
        application = application.or(() -> Optional.of(new Application(cluster.postgres(), name, seed)));
    }

    void stopWriting() throws InterruptedException, ExecutionException {
        Optional<Application> running = application;
        application = Optional.empty();
        if (running.isPresent()) {
            running.get().stop();
        }
    }

    /** The application writes until the next verdict. */
    void take(Step step) throws Exception {
        int n = step.number();
        write(step.toString().hashCode());
        switch (step.what()) {
            case "wait" -> new Verdict(this).require();
            case "seek" ->
                call(
                        "POST",
                        "/v1/groups/" + name + "/seek",
                        n % 3 == 0
                                ? "{'to':'latest'}"
                                : n % 3 == 1
                                        ? "{'to':'earliest'}"
                                        : "{'to':{'offset':'%d'}}"
                                                .formatted(call("GET", "/v1/streams/" + name, "")
                                                                .path("end")
                                                                .asLong()
                                                        * n
                                                        / 21));
            case "pause", "resume" -> sink(step.what(), "{}");
            case "skip", "redrive" -> refuse(step);
            case "backfills" ->
                call("POST", "/v1/sources/" + name + "/backfills", "{'table':'public.posts','group':'" + name + "'}");
            case "verify" -> sink("verify", "{'repair':" + (n % 2 == 0) + "}");
            case "filter" -> {
                condition = List.of(
                                List.of("", "true"),
                                List.of("record.shown == true", "coalesce(j ->> 'shown', j ->> 'visible') = 'true'"),
                                List.of("record.id > 5", "id > 5"))
                        .get(n % 3);
                change(filter());
            }
            case "transform" -> {
                masks = !masks;
                change("'transform':{" + (masks ? "'mask':{'*.*':['v']},'allow_unknown':true" : "") + "}");
            }
            case "target" -> {
                hasForeignRow = false;
                change(place.sink(++target));
            }
            case "gap" -> gap(step);
            case "snapshot" -> {
                sink("pause", "{}");
                place.snapshot();
                hasSnapshot = true;
                sink("resume", "{}");
            }
            case "go-back" -> goBack(step);
            case "transfer-leader" -> {
                synchronized (LEADER) {
                    cluster.transferLeader(cluster.leader(), n % 3);
                }
            }
            case "row-security" -> hideRow();
            case "restore" -> restore(step);
            case "second-writer" -> secondWriter();
            case "view" -> view(step);
            case "foreign-rows" -> foreignRows();
            default -> attempt(step.sql());
        }
    }

    private void goBack(Step step) throws Exception {
        if (!hasSnapshot) {
            take(new Step("snapshot", "", 0));
            attempt(new Step(Step.WRITES.get(1), step.table(), step.number()).sql());
            new Verdict(this).require();
        }
        place.goBack();
        hasSnapshot = false;
        hasForeignRow = false;
    }

    /** A second writer needs the key of the comments, and no filter can follow a rename in a table that is not published. */
    private void attempt(String sql) throws SQLException {
        if (sql.contains("comments_pkey")
                || (sql.startsWith("alter table extra rename shown")
                        && cluster.postgres()
                                .queryIn(name, "select 1 from pg_publication_tables where tablename = 'extra'")
                                .isEmpty())) {
            return;
        }
        try {
            source(sql);
            hasExcuse |= sql.endsWith("drop table extra");
            hasForeignRow &= !sql.contains("comments alter id");
        } catch (SQLException refused) {
            assertThat(refused.getSQLState()).as(refused.getMessage()).matches("(22023|23|2B|42|0A|40P).*");
        }
    }

    /** The destination refuses a row for a while, whose event is skipped or becomes a dead letter. */
    private void refuse(Step step) throws Exception {
        if (!(place instanceof Place.Postgres copy)) {
            return;
        }
        String row = "insert into posts values ((select coalesce(max(id), 0) + 10 from posts), true)";
        source(row);
        new Verdict(this).require();
        String table = "alter table t" + target + ".posts ";
        cluster.postgres().executeIn(copy.database(), table + "add constraint closed check (false) not valid");
        boolean skips = step.what().equals("skip");
        change("'max_deliveries':" + (skips ? 0 : 1));
        source(row);
        await().atMost(Verdict.TIMEOUT)
                .until(() -> skips
                        ? cluster.send(cluster.leader(), "POST", "/v1/sinks/" + name + "/skip", "{}")
                                                .statusCode()
                                        != 200
                                && call("GET", "/v1/sinks/" + name + "/verification", "")
                                        .toString()
                                        .contains("was skipped")
                                && call("GET", "/v1/sinks/" + name, "")
                                                .path("backlog")
                                                .asInt()
                                        == 0
                        : call("GET", "/v1/sinks/" + name, "")
                                        .path("dead_letters")
                                        .asInt()
                                > 0);
        hasExcuse = true;
        cluster.postgres().executeIn(copy.database(), table + "drop constraint closed");
        change("'max_deliveries':0");
        call("POST", "/v1/groups/" + name + "/redrive", "{}");
    }

    /** A policy of the destination hides a row while the source deletes it. */
    private void hideRow() throws Exception {
        if (!(place instanceof Place.Postgres copy)) {
            return;
        }
        source("insert into posts values (77777, true)");
        new Verdict(this).require();
        String table = "t" + target + ".posts";
        cluster.postgres().executeIn(copy.database(), """
        alter role %2$s nosuperuser;
        create policy hiding on %1$s using (id <> 77777); alter table %1$s enable row level security, force row level security""".formatted(table, copy.database()));
        source("delete from posts where id = 77777");
        hasExcuse = true;
        new Verdict(this).require();
        cluster.postgres()
                .executeIn(
                        copy.database(),
                        "alter role %2$s superuser; drop policy hiding on %1$s".formatted(table, copy.database()));
    }

    /** The copy is ahead of the backup, and the slot has passed changes that the backup lacks. */
    private void restore(Step step) throws Exception {
        Path home = Files.createTempDirectory("penstock-judge-");
        String backups = home.resolve("backups").toString();
        List<String> filled = new Verdict(this).tablesWith("state", "current");
        cli(home, "backup", "create", backups);
        for (Step later : Step.draw(step.number(), 8)) {
            if (!Step.ACTIONS.contains(later.what())) {
                take(later);
            }
        }
        source("update posts set v = 'lost'");
        new Verdict(this).require();
        cluster.replaceNodes(config -> cli(home, "backup", "restore", backups, "--config", config.toString()));
        cli(home, "cluster", "resume");
        FileTrees.delete(home);
        mayAskAboutRepeats = true;
        isNewerThanBackup = table -> !filled.contains(table);
        gap(step);
    }

    private void cli(Path home, String... arguments) {
        CliRun run = CliRun.of(
                new CliEnvironment(
                        Map.of("PENSTOCK_URL", cluster.uri(0, "").toString(), "PENSTOCK_TOKEN", cluster.token()), home),
                arguments);
        assertThat(run.exitCode()).as(run.err()).isZero();
    }

    private void gap(Step step) throws Exception {
        call("POST", "/v1/sources/" + name + "/pause", "{}");
        dropSlot();
        attempt("delete from %1$s where id %% 4 = 0; update %1$s set v = 'unseen'".formatted(step.table()));
        call("POST", "/v1/sources/" + name + "/resume", "{}");
        synchronized (LEADER) {
            awaitSource("stopped");
            call("POST", "/v1/sources/" + name + "/accept-gap", "{}");
        }
        awaitSource("streaming");
    }

    private void dropSlot() {
        await().atMost(Verdict.TIMEOUT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(
                        () -> source(
                                "select pg_drop_replication_slot(slot_name) from pg_replication_slots where database = current_database()"));
    }

    private void secondWriter() throws Exception {
        if (place instanceof Place.Postgres) {
            new Verdict(this).require();
            String other = name + "_other" + target;
            call(
                    "POST",
                    "/v1/sinks",
                    "{'name':'%s','stream':'%s','type':'postgres',%s,'filter':{'tables':['other.comments']}}"
                            .formatted(other, name, place.sink(target)));
            call("POST", "/v1/sinks/" + other + "/resume", "{}");
            source("insert into other.comments (id) values (-1) on conflict (id) do update set v = null");
            cluster.client().waitFor(other, Verdict.TIMEOUT);
            hasForeignRow = true;
            hasExcuse = true;
        }
    }

    private void view(Step step) throws Exception {
        if (place instanceof Place.Postgres copy) {
            new Verdict(this).require();
            try {
                cluster.postgres()
                        .executeIn(
                                copy.database(),
                                "create view t%1$d.report%2$d as table t%1$d.%3$s"
                                        .formatted(target, step.number(), step.table()));
            } catch (SQLException refused) {
                assertThat(refused.getSQLState()).startsWith("42P");
            }
        }
    }

    /** The mirror is pointed at a table with other data, which has some of the same keys. */
    private void foreignRows() throws Exception {
        if (isMirror && place instanceof Place.Postgres copy) {
            new Verdict(this).require();
            hasForeignRow = false;
            String table = "t" + ++target + ".posts";
            cluster.postgres()
                    .executeIn(
                            copy.database(),
                            "set role %s; create schema t%d; create table %3$s (id int primary key, v text); insert into %3$s select g, 'real' from generate_series(-200, 50) g"
                                    .formatted(copy.database(), target, table));
            change(place.sink(target));
            source("update posts set v = 'mirrored'; delete from posts where id = 3");
            new Verdict(this).require(true);
            assertThat(cluster.postgres()
                            .queryIn(copy.database(), "select count(*) from " + table + " where v = 'real'"))
                    .containsExactly("251");
            cluster.postgres().executeIn(copy.database(), "drop table " + table);
            new Verdict(this).requireAfterRepair();
        }
    }

    /** Postgres counts only the reads of Penstock's role. */
    void dropOldestDay() throws Exception {
        String read = "select seq_tup_read + idx_tup_fetch from pg_stat_user_tables where relname = 'days_2'";
        List<String> before = cluster.postgres().queryIn(name, read);
        source("drop table days_1");
        new Verdict(this).require();
        assertThat(cluster.postgres().queryIn(name, read))
                .as("the rows read from the other partition")
                .isEqualTo(before);
    }

    private void awaitSource(String state) {
        await().atMost(Verdict.TIMEOUT)
                .untilAsserted(() -> assertThat(call("GET", "/v1/sources/" + name, "")
                                .path("state")
                                .asText())
                        .isEqualTo(state));
    }

    private void source(String sql) throws SQLException {
        cluster.postgres().executeIn(name, sql);
    }

    private void change(String members) throws Exception {
        call("PATCH", "/v1/sinks/" + name, "{" + members + "}");
    }

    void sink(String action, String body) throws Exception {
        call("POST", "/v1/sinks/" + name + "/" + action, body);
    }

    /** A body has single quotes for double ones, and backticks for single ones. Any world may move the leader, so a 503 is repeated. */
    JsonNode call(String method, String path, String body) throws Exception {
        HttpResponse<String> response = await().atMost(Verdict.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(
                        () -> cluster.send(
                                0, method, path, body.replace('\'', '"').replace('`', '\'')),
                        got -> got.statusCode() != 503);
        assertThat(response.statusCode())
                .as("%s %s: %s", path, body, response.body())
                .isLessThan(300);
        return Place.JSON.readTree(response.body());
    }

    @Override
    public void close() throws SQLException {
        assertThatCode(this::stopWriting).doesNotThrowAnyException();
        synchronized (LEADER) {
            cluster.deleteSource(name);
        }
        dropSlot();
        for (String suffix : List.of("", "_copy", "_copy_old")) {
            cluster.postgres().execute("drop database if exists " + name + suffix + " with (force)");
        }
    }
}
