package dev.penstock.broker.features.documents;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.client.Received;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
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
        assertThat(run("groups create mails --table timers.unpaid --start earliest")
                        .exitCode())
                .isZero();

        assertThat(run("backfill start timers.unpaid").err()).contains("for one group");
        assertThat(run("documents add unpaid --root orders").err()).contains("cannot both have the name");
        assertThat(cluster.client().documents().list()).isEmpty();
        loseSlot("insert into orders values (4, 'new', '2020-01-01Z')");

        assertThat(next("mails")).containsExactly("insert 4");
        assertThat(run("timers update unpaid --fire-overdue").exitCode()).isZero();
        assertThat(next("mails")).containsExactly("insert 1");
        cluster.postgres().execute("update orders set status = 'paid' where id = 1");
        assertThat(run("backfill start timers.unpaid --group mails").exitCode()).isZero();
        assertThat(next("mails")).containsExactly("read 4");

        assertThat(run("timers update unpaid --where=").err())
                .containsIgnoringWhitespaces("are overdue, and do not fire");
        cluster.postgres().execute("insert into orders values (5, 'paid', '2020-01-01Z')");
        assertThat(next("mails")).containsExactly("insert 5");
    }

    @Test
    void shouldExportTodaysNamesAndAlertWhenAColumnIsGone() throws Exception {
        Path file = Files.writeString(home.resolve("timers.yaml"), """
                timers: [{name: ends, table: trials, where: plan = 'free', due: '"ends on" - 72h', time_zone: Asia/Tokyo}]
                groups: [{name: ends, filter: {tables: [timers.ends]}}]""");
        assertThat(run("apply -f " + file).exitCode()).isZero();
        assertThat(run("timers show ends").out()).contains("next: 2998-12-31T15:00:00");

        cluster.postgres()
                .execute("alter table trials rename \"ends on\" to ends_on; alter table trials rename plan to tariff");
        cluster.client().waitFor("ends", TestCluster.TIMEOUT);
        assertThat(run("export").out()).contains("ends_on - 3d", "tariff = 'free'", "Asia/Tokyo");

        cluster.postgres().execute("alter table trials drop tariff");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.get(0, "/v1/alerts").contains("timer_broken"));
        assertThat(run("timers update ends --where=").exitCode()).isZero();
        cluster.postgres().execute("insert into trials values (2, current_date)");
        assertThat(next("ends")).containsExactly("insert 2");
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
