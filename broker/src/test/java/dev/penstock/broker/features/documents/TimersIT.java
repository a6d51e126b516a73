package dev.penstock.broker.features.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.SoftAssertions.assertSoftly;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.client.Timers;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands for timers and their readers, against real nodes and a real Postgres. */
@Tag("slow")
@OnSharedCluster
class TimersIT {
    private static InProcessCluster cluster;

    @TempDir
    static Path home;

    @BeforeAll
    static void start(InProcessCluster shared) throws Exception {
        cluster = shared;
        cluster.postgres().execute("""
                create table orders (id int primary key, status text, created_at timestamptz);
                create table trials (id int primary key, plan text, "ends on" date);
                alter publication penstock add table orders, trials;
                grant select on orders, trials to public;
                insert into orders values (1, 'new', '2020-01-01Z'), (2, 'paid', '2020-01-01Z'), (3, 'new', '2999-01-01Z');
                insert into trials values (1, 'free', '2999-01-04')""");
    }

    @Test
    void shouldGiveAGroupNothingButFirings() throws Exception {
        CliRun added = run("timers add unpaid --table orders --due created_at+1800s --where status='new'");
        assertThat(added.out()).contains("timers.unpaid is live", "due: created_at + 30m", "overdue: 1 row, left out");
        String index = cluster.client()
                .timers()
                .check("unpaid")
                .findings()
                .get(0)
                .sql()
                .get(0);
        assertThat(added.err()).contains("CREATE INDEX");
        cluster.postgres().execute(index);
        CliRun shown = run("timers show unpaid");
        assertThat(shown.out()).containsPattern("next: 2999-01-01T00:30:00\\S*Z  id=3");
        assertThat(shown.err()).isEmpty();
        assertThat(run("groups create mails --table timers.unpaid --at earliest")
                        .exitCode())
                .isZero();

        assertThat(run("backfill start timers.unpaid").err())
                .containsIgnoringWhitespaces("backfill start timers.unpaid --source main --group mails");
        assertThat(run("backfill start timers.unpaid --accept shared_backfill").err())
                .contains("for one group");
        assertThat(run("documents add unpaid --root orders").err()).contains("cannot both have the name");
        assertThat(cluster.client().documents().list()).isEmpty();
        loseSlot("insert into orders values (4, 'new', now() - interval '1 day')");

        assertThat(next("mails")).containsExactly("insert 4");
        assertThat(run("timers update unpaid --fire-overdue").exitCode()).isZero();
        assertThat(next("mails")).containsExactly("insert 1");
        cluster.postgres().execute("update orders set status = 'paid' where id = 1");
        assertThat(run("backfill start timers.unpaid --group mails").exitCode()).isZero();
        assertThat(next("mails")).containsExactly("read 4");

        assertThat(run("timers update unpaid --where=").err())
                .containsIgnoringWhitespaces("are overdue, and do not fire");
        cluster.postgres().execute("insert into orders values (5, 'paid', now() - interval '1 day')");
        assertThat(next("mails")).containsExactly("insert 5");
    }

    @Test
    void shouldExportTodaysNamesAndAlertWhenAColumnIsGone() throws Exception {
        Path file = Files.writeString(home.resolve("timers.yaml"), """
                timers: [{name: ends, table: trials, where: plan = 'free', due: '"ends on" - 72h', time_zone: Asia/Tokyo, max_overdue: 192h}]
                groups: [{name: ends, filter: {tables: [timers.ends]}}]""");
        assertThat(run("apply -f " + file).exitCode()).isZero();
        assertThat(run("timers show ends").out()).contains("next: 2998-12-31T15:00:00");

        cluster.postgres()
                .execute("alter table trials rename \"ends on\" to ends_on; alter table trials rename plan to tariff");
        cluster.client().waitFor("ends", TestCluster.TIMEOUT);
        assertThat(run("export").out()).contains("ends_on - 3d", "tariff = 'free'", "Asia/Tokyo", "8d");

        cluster.postgres().execute("alter table trials drop tariff");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.get(0, "/v1/alerts").contains("timer_broken"));
        assertThat(run("timers update ends --where=").exitCode()).isZero();
        cluster.postgres().execute("insert into trials values (2, current_date)");
        assertThat(next("ends")).containsExactly("insert 2");
    }

    @Test
    void shouldWarnOfHeldRowsAndStayPausedThroughAChange() throws Exception {
        publish("signups (id int primary key, at timestamptz unique)");
        assertThat(run("timers add welcome --table signups --due at --max-overdue 24h")
                        .err())
                .doesNotContain("warning");
        run("groups create welcomes --table timers.welcome");

        cluster.postgres().execute("insert into signups values (1, '2020-01-01Z')");
        awaitAlert("welcome holds back 1 row");
        assertThat(run("timers show welcome").out()).contains("max overdue: 1d", "held: id=1");
        assertThat(run("timers dismiss welcome").err()).contains("dismissed 1 held row");

        run("timers pause welcome");
        assertThat(run("timers update welcome --max-overdue 2d --fire-overdue").out())
                .contains("is paused");
        cluster.postgres().execute("insert into signups values (2, '2020-01-02Z'), (3, now())");
        awaitAlert("timer_paused");
        run("timers resume welcome");
        assertThat(next("welcomes")).containsExactly("insert 3");

        cluster.client().waitFor("welcomes", TestCluster.TIMEOUT);
        run("timers fire welcome");
        assertThat(next("welcomes")).containsExactly("insert 2");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> !cluster.get(0, "/v1/alerts").contains("timer welcome"));
    }

    @Test
    void shouldBackfillOnlyTheRowsThatHaveFired() throws Exception {
        publish("callbacks (id int primary key, at timestamptz unique)");
        cluster.postgres().execute("insert into callbacks values (1, now() - interval '1 hour')");
        run("timers add calls --table callbacks --due at");
        run("groups create callers --table timers.calls");
        cluster.postgres().execute("insert into callbacks values (2, '2020-01-02Z'), (3, now())");
        assertThat(next("callers")).containsExactly("insert 3");
        assertThat(run("timers dismiss calls").err()).contains("dismissed 1 held row");
        cluster.postgres()
                .execute(
                        "update callbacks set at = at where id = 2; insert into callbacks values (4, '2020-01-04Z'), (5, now())");
        assertThat(next("callers")).containsExactly("insert 5");
        run("timers update calls --late-rows skip");
        cluster.postgres().execute("insert into callbacks values (6, '2020-01-06Z'), (7, now())");
        assertThat(next("callers")).containsExactly("insert 7");

        assertThat(run("groups create later --table timers.calls --backfill").exitCode())
                .isZero();

        assertThat(next("later")).containsExactly("read 3", "read 5", "read 7");
        cluster.client().waitFor("later", TestCluster.TIMEOUT);
    }

    @Test
    void shouldHoldBackOrSkipAnImportUnlessTheTimerHasNoLimit() throws Exception {
        publish("leads (id int primary key, at timestamptz unique)");
        Timers timers = cluster.client().timers();
        Timers.Rule rule = Timers.Rule.of("leads", "at", "");
        timers.add("holds", null, rule);
        timers.add("skips", null, rule.skippingLateRows());
        run("timers add takes --table leads --due at --max-overdue=");
        List.of("holds", "skips", "takes").forEach(name -> run("groups create " + name + " --table timers." + name));

        cluster.postgres().execute("insert into leads values (1, '2020-01-01Z')");
        assertThat(next("takes")).containsExactly("insert 1");
        cluster.postgres().execute("insert into leads values (2, now() - interval '6 days')");

        assertThat(next("holds")).containsExactly("insert 2");
        assertThat(next("skips")).containsExactly("insert 2");
        assertThat(timers.describe("holds").held()).isEqualTo(1);
        assertThat(timers.describe("skips").held()).isZero();
        assertThat(run("timers update skips --max-overdue=").err()).contains("no row is late without a limit");
        run("timers update holds --late-rows skip");
        cluster.postgres().execute("insert into leads values (3, '2020-01-03Z'), (4, now())");
        assertThat(next("holds")).containsExactly("insert 4");
        assertThat(timers.describe("holds").held()).isEqualTo(1);

        // A timer without a limit is what earlier releases have created by default.
        Path file = Files.writeString(home.resolve("takes.yaml"), "timers: [{name: takes, table: leads, due: at}]");
        assertThat(timers.add("takes", null, rule).maxOverdue()).isEmpty();
        assertThat(run("apply -f " + file).exitCode()).isZero();
        assertThat(timers.describe("takes").maxOverdue()).isEmpty();
        assertThat(run("export").out()).containsPattern("max_overdue: [\"']{2}").contains("late_rows: skip");
    }

    @Test
    void shouldRefuseATableWithAnUnloggedPartition() throws Exception {
        publish("parcels (id int primary key, at timestamptz) partition by list (id)");
        cluster.postgres()
                .execute(
                        "create table parcels_1 partition of parcels for values in (1)",
                        "create unlogged table parcels_rest partition of parcels default");

        assertThat(run("timers add parcels --table parcels --due at").err())
                .containsIgnoringWhitespaces("public.parcels_rest of public.parcels is unlogged", "SET LOGGED");
        awaitAlert("partitions_unlogged");
        assertThat(run("groups create parcels --table public.parcels").err())
                .containsIgnoringWhitespaces("partition public.parcels_rest of public.parcels", "missed_events");
        CliRun ofAll = run("groups create everything");
        assertThat(ofAll.exitCode()).isZero();
        assertThat(ofAll.err()).containsIgnoringWhitespaces("public.parcels_rest has no events");
        cluster.postgres().execute("drop table parcels");
    }

    @Test
    void shouldReadAComparisonWithNullAsATestForNullAndWarn() throws Exception {
        publish("bills (id int primary key, at timestamptz, paid_at timestamptz)");
        publish("notices (id int primary key, bill int references bills, \"user\" text)");
        Path file = Files.writeString(home.resolve("null.yaml"), """
                timers: [{name: open, table: bills, where: paid_at = null, due: at}]
                documents: [{name: noticed, root: bills, with: [notices where user != null]}]
                groups: [{name: open, filter: {tables: [timers.open]}}]""");

        CliRun applied = run("apply -f " + file);
        CliRun updated = run("timers update open --max-overdue 1d");
        cluster.postgres().execute("insert into bills values (1, now(), now()), (2, now(), null)");

        assertThat(applied.exitCode()).as(applied.err()).isZero();
        assertThat(applied.out() + applied.err()).containsIgnoringWhitespaces("read as 'is null'", "Write \"user\"");
        assertThat(updated.exitCode()).as(updated.err()).isZero();
        assertThat(updated.err()).containsIgnoringWhitespaces("read as 'is null'");
        assertThat(run("timers show open").err()).containsIgnoringWhitespaces("read as 'is null'");
        assertThat(next("open")).containsExactly("insert 2");
    }

    @Test
    void shouldRefuseAnotherTimeZoneAndWarnOfAnIndexThatIsDroppedLater() throws Exception {
        publish("visits (id int primary key, at timestamp)");
        cluster.postgres().execute("""
                insert into visits select generate_series(1, 100000), '2999-01-01';
                create index visits_at on visits (at); analyze visits;
                alter database postgres set timezone = 'Europe/Berlin'""");

        assertThat(run("timers check --table visits --due at --time-zone Europe/Paris")
                        .err())
                .isEmpty();
        assertThat(cluster.send(0, "POST", "/v1/timers", "{\"name\":\"visit\",\"table\":\"visits\",\"due\":\"at\"}")
                        .body())
                .contains("RISK_NOT_ACCEPTED", "Europe/Berlin", "--accept time_zone");
        assertThat(run("timers add visit --table visits --due at --accept time_zone")
                        .err())
                .containsIgnoringWhitespaces("the database's time zone is Europe/Berlin");
        cluster.postgres().execute("alter table visits add day date, add seen timestamptz");
        assertThat(run("timers update visit --due day").err()).contains("--accept time_zone");
        assertThat(run("timers add daily --table visits --due day").err())
                .containsIgnoringWhitespaces("day is a date that the timer reads in UTC", "--accept time_zone");
        String recent =
                "{\"name\":\"recent\",\"table\":\"visits\",\"due\":\"seen\",\"where\":\"day > '2027-01-01' and seen in ('2027-01-01 00:00+01', '%s')\"}";
        assertThat(cluster.send(0, "POST", "/v1/timers", recent.formatted("2027-01-02"))
                        .body())
                .contains("SOURCE_CONFLICT", "compares seen, a timestamptz, with a time that has no zone");
        assertThat(cluster.send(0, "POST", "/v1/timers", recent.formatted("2027-01-02 00:00+00"))
                        .statusCode())
                .isEqualTo(201);
        cluster.send(0, "DELETE", "/v1/timers/recent", "");
        Timers.Rule inUtc = Timers.Rule.of("visits", "at", "").accepting("time_zone");
        assertThat(cluster.client().timers().add("utc-visit", null, inUtc).timeZone())
                .isEqualTo("UTC");
        cluster.send(0, "DELETE", "/v1/timers/utc-visit", "");

        cluster.postgres().execute("drop index visits_at");
        awaitAlert("timer_lacks_index");
        cluster.postgres()
                .execute(cluster.client()
                        .timers()
                        .check("visit")
                        .findings()
                        .get(0)
                        .sql()
                        .get(0));
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> !cluster.get(0, "/v1/alerts").contains("timer_lacks_index"));
    }

    @Test
    void shouldRefuseWhatGoesWrongIfAKeyHasSeveralSpellingsAndKeepTheOrderOfDocuments() throws Exception {
        cluster.postgres()
                .execute("create collation nocase (provider = icu, locale = 'und-u-ks-level2', deterministic = false)");
        publish("logins (name text collate nocase primary key, at timestamptz unique)");
        publish("mails (id int primary key, login text)");
        cluster.postgres().execute("insert into logins values ('Bob')");

        assertThat(run("timers add logout --table logins --due at").err()).contains("key_spelling");
        assertThat(run("timers add logout --table logins --due at --accept key_spelling")
                        .exitCode())
                .isZero();
        String join = "{'name':'joined','root':'mails','with':['logins on login = name']}".replace('\'', '"');
        assertThat(cluster.send(0, "POST", "/v1/documents", join).body()).contains("the same collation");

        run("groups create accounts --table documents.accounts");
        run("documents add accounts --root logins");
        Message first = cluster.client()
                .receive("accounts", ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(20)))
                .messages()
                .getFirst();
        cluster.postgres().execute("insert into logins values ('Ann')");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.client().group("accounts").backlog() > 0);
        assertThat(cluster.client().receive("accounts", ReceiveOptions.upTo(1)).messages())
                .as("it may be another spelling of the key that is in flight")
                .isEmpty();
        cluster.client().ack("accounts", List.of(first.receipt()));
        assertThat(next("accounts")).hasSize(1);
        cluster.send(0, "DELETE", "/v1/documents/accounts", "");
        cluster.send(0, "DELETE", "/v1/timers/logout", "");
    }

    @Test
    void shouldKeepConditionsFromTheScopeViewAndTheAuditTrail() throws Exception {
        publish("cards (id int primary key, pin text, at timestamptz unique)");
        publish("owners (id int primary key references cards, name text)");
        Timers.Rule rule = new Timers.Rule(
                "cards",
                "at",
                "pin = 'marked-pin'",
                "Africa/Lagos",
                null,
                null,
                List.of("owners WHERE name = 'marked-name'"),
                null);
        assertThat(cluster.client().timers().add("expiry", null, rule).toString())
                .contains("marked-pin", "marked-name");
        PenstockClient viewer = new PenstockClient(
                cluster.uri(0, ""),
                cluster.client().createKey("viewer", List.of("view")).token());

        assertSoftly(softly -> {
            softly.assertThat(viewer.json("/v1/timers/expiry"))
                    .contains("Africa/Lagos", "owners where (withheld)", "\"withheld\":[\"where\",\"with\"]");
            softly.assertThat(viewer.timers().describe("expiry").where()).isEqualTo("(withheld)");
            softly.assertThat(viewer.json("/v1/timers")).doesNotContain("marked-");
            softly.assertThat(cluster.client().json("/v1/audit"))
                    .contains("\"time_zone\":\"Africa/Lagos\"", "\"where\":\"(not recorded)\"")
                    .doesNotContain("marked-");
        });
    }

    private static void publish(String table) throws SQLException {
        cluster.postgres()
                .execute("create table %1$s; alter publication penstock add table %2$s; grant select on %2$s to public"
                        .formatted(table, table.split(" ", 2)[0]));
    }

    private static void awaitAlert(String text) {
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.get(0, "/v1/alerts").contains(text));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "created_at+30 | an offset in ms, s, m, h or d",
                "created_at+36501d | at most 36500d",
                "creatd_at | did you mean created_at",
                "status | needs timestamptz",
                "created_at --time-zone +02:00 | Europe/Berlin",
                "created_at --max-overdue 0s | from 1s to 36500d",
                "created_at --max-overdue 36501d | from 1s to 36500d",
                "created_at --where nothing=1 | no column",
                "created_at --where status=1 | Postgres refuses",
                "created_at --where id=1;drop | in the condition"
            })
    void shouldRefuseAWrongRuleAndSayWhy(String options, String reason) {
        CliRun refused = run("timers add wrong --table orders --due " + options);

        assertThat(refused.exitCode()).isNotZero();
        assertThat(refused.err()).containsIgnoringWhitespaces(reason);
    }

    private static void loseSlot(String meanwhile) throws Exception {
        cluster.client().sources().pause("main");
        await().atMost(TestCluster.TIMEOUT)
                .ignoreExceptionsInstanceOf(SQLException.class)
                .untilAsserted(() -> cluster.postgres().execute("select pg_drop_replication_slot('main')"));
        cluster.postgres().execute(meanwhile);
        cluster.client().sources().resume("main");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.get(0, "/v1/sources/main").contains("\"state\":\"stopped\""));
        assertThat(cluster.send(0, "POST", "/v1/sources/main/accept-gap", "{}").statusCode())
                .isLessThan(300);
    }

    private static List<String> next(String group) {
        Received received = await().atMost(TestCluster.TIMEOUT)
                .until(
                        () -> cluster.client().receive(group, ReceiveOptions.upTo(10)),
                        some -> !some.messages().isEmpty());
        cluster.client().ack(group, received.receipts());
        return received.messages().stream()
                .map(message ->
                        message.event().action() + " " + message.event().row().path("id"))
                .toList();
    }

    private static CliRun run(String command) {
        return CliRun.of(
                home,
                (command + " --url " + cluster.uri(cluster.follower(), "") + " --token " + cluster.token())
                        .split(" ", -1));
    }
}
