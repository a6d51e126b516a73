package dev.penstock.broker.cli.streams;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.GroupInfo;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Ranges with a start and an end, through a follower. Postgres tells the times and the LSNs. */
@OnSharedCluster(perTest = true)
@Tag("slow")
class ReplayIT {

    /** A moment between two commits. */
    private record Mark(String time, String lsn) {}

    private final TestCluster cluster;
    private final int follower;
    private final List<Mark> marks = new ArrayList<>();

    @TempDir
    Path home;

    ReplayIT(InProcessCluster cluster) throws Exception {
        this.cluster = cluster;
        cluster.addSource();
        this.follower = cluster.follower();
    }

    /** The mark {@code i} lies before the note {@code i}. */
    private void insert(int notes) throws SQLException {
        for (int i = 0; i < notes; i++) {
            marks.add(new Mark(
                    now(),
                    cluster.postgres()
                            .query("select pg_current_wal_insert_lsn()")
                            .get(0)));
            cluster.postgres().execute("insert into notes values (" + (marks.size() - 1) + ", 'secret')");
        }
    }

    private String now() throws SQLException {
        return cluster.postgres().query("select clock_timestamp()::text").get(0);
    }

    private CliRun attempt(String command, String... more) {
        Map<String, String> variables =
                Map.of("PENSTOCK_URL", cluster.uri(follower, "").toString(), "PENSTOCK_TOKEN", cluster.token());
        return CliRun.of(
                new CliEnvironment(variables, home),
                Stream.concat(Stream.of(command.split(" ", -1)), Stream.of(more))
                        .toArray(String[]::new));
    }

    private CliRun run(String command, String... more) {
        CliRun run = attempt(command, more);
        assertThat(run.exitCode()).as(run.out() + run.err()).isZero();
        return run;
    }

    private static List<Integer> ids(CliRun run) {
        return run.out()
                .lines()
                .map(line -> Integer.valueOf(line.replaceAll(".*\\{\"id\":(\\d+).*", "$1")))
                .toList();
    }

    private List<Integer> drain(String group) {
        return ids(run("receive " + group + " --max 100 --ack"));
    }

    @Test
    void shouldGiveTheSameRangeInEveryCommandAndForm() throws SQLException {
        insert(6);
        String end = now();
        Mark from = marks.get(1);
        Mark to = marks.get(4);
        String hidden = " --table public.notes --include *.*=id --at";

        assertThat(ids(run("tail" + hidden, to.time, "--until", end))).containsExactly(4, 5);
        for (String command : List.of("tail", "events")) {
            assertThat(List.of(
                            run(command + hidden, from.time, "--until", to.time),
                            run(command + hidden, from.lsn, "--until", to.lsn)))
                    .allSatisfy(run -> assertThat(ids(run)).containsExactly(1, 2, 3))
                    .noneMatch(run -> run.out().contains("secret"));
        }
        assertThat(ids(run("events --table public.notes --until", from.time))).containsExactly(0);
        for (String ordering : List.of("none", "key")) {
            String create = "groups create " + ordering + " --ordering " + ordering + " --at";
            run(create, from.time, "--until", to.lsn);
            GroupInfo created = cluster.client().group(ordering);

            assertThat(List.of(created.state(), created.backlog(), created.retention()))
                    .containsExactly("active", 3L, "hold");
            assertThat(drain(ordering)).containsExactly(1, 2, 3);
            assertThat(run("receive " + ordering).err()).contains("the group has finished");
            run(create, from.time, "--until", to.lsn);
        }
        assertThat(run("trace " + cluster.client().group("key").until()).out())
                .contains("The group ends before this event");

        cluster.client().retain("main", null, 1L, null);
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.client(follower).stream("main").events() == 0);

        assertThat(cluster.client().group("key").lostAtMost()).isZero();
        assertThat(List.of(
                        "groups seek key --dry-run --no-end",
                        "groups seek key --yes --no-end",
                        "groups create late",
                        "tail --limit 1",
                        "events",
                        "events --oldest-first"))
                .allSatisfy(command -> assertThat(List.of(to.time, to.lsn))
                        .allSatisfy(position -> assertThat(attempt(command, "--at", position))
                                .matches(refused ->
                                        refused.exitCode() != 0 && refused.err().contains("OFFSET_TRIMMED"))));
        run("groups create quiet --at", " " + end);
    }

    @Test
    void shouldRepairACopyWithTheCommandsOfARefusedRedrive() throws Exception {
        run("groups create copy --table public.notes --max-deliveries 1");
        cluster.postgres().execute("truncate notes");
        run("receive copy --wait 30s --visibility-timeout 1s");
        insert(1);
        assertThat(ids(run("receive copy --wait 30s --ack"))).containsExactly(0);

        CliRun refused = attempt("dead-letters redrive copy");

        assertThat(refused.exitCode()).isNotZero();
        List<String> advice = Pattern.compile("`penstock ([^`]*)`")
                .matcher(refused.err())
                .results()
                .map(found -> found.group(1))
                .toList();
        assertThat(advice).as(refused.err()).hasSize(2);
        run(advice.getFirst(), "--no-wait");
        assertThat(run("receive copy --wait 30s --ack").out()).contains("truncate");
        assertThat(ids(run("receive copy --wait 30s --ack"))).containsExactly(0);
        run(advice.getLast());
        assertThat(cluster.client().deadLetters("copy").total().total()).isZero();
    }

    @Test
    void shouldGiveAGroupAnEndAndTakeItAway() throws SQLException {
        run("groups create work --mode rows");
        insert(3);
        String to = now();
        cluster.postgres().execute("update notes set id = id where id = 2");
        insert(1);

        assertThat(run("groups seek work --dry-run --at", marks.get(1).time, "--until", to)
                        .err())
                .contains("selects 2 events", "--no-end");
        assertThat(cluster.client().group("work").until()).isEmpty();
        run("groups seek work --yes --at", marks.get(1).time, "--until", to);
        assertThat(drain("work"))
                .as("a newer version after the end replaces none")
                .containsExactly(1, 2);
        run("groups seek work --yes --at earliest");
        assertThat(drain("work")).containsExactly(0, 1, 2);
        assertThat(attempt("backfill start public.notes --group work").err()).contains("it has an end");
        run("tail --at earliest --until", now());
        assertThat(attempt("groups seek work --yes --at", marks.get(3).time).err())
                .contains("is after its end");

        run("groups seek work --yes --no-end --at "
                + cluster.client().group("work").until());

        assertThat(drain("work")).containsExactly(2, 3);
        assertThat(cluster.client().group("work").state()).isEqualTo("active");
    }

    @Test
    void shouldRefuseAnEndThatTheLogHasNotReached() throws Exception {
        insert(1);
        run("tail --at earliest --until", now());
        assertThat(attempt("tail --at earliest --until FF/0").err()).contains("lies in the future");
        cluster.client().sources().pause("main");
        await().atMost(TestCluster.TIMEOUT)
                .until(() -> cluster.postgres()
                        .query("select 1 from pg_replication_slots where active")
                        .isEmpty());
        insert(1);
        String end = now();

        assertThat(cluster.send(
                                follower,
                                "GET",
                                "/v1/streams/main/end?until=" + URLEncoder.encode(end, StandardCharsets.UTF_8),
                                "")
                        .body())
                .contains("may lack changes from before this end", "is paused");
        assertThat(cluster.send(follower, "GET", "/v1/streams/main/clock", "").body())
                .contains("\"time\"", "by the clock of the node", "is paused");

        cluster.client().sources().resume("main");
        cluster.leader();
        assertThat(ids(run("tail --table public.notes --at earliest --until", end)))
                .containsExactly(0, 1);
        assertThat(ids(run("tail --table public.notes --until latest --at", "-1h")))
                .containsExactly(0, 1);
    }
}
