package dev.penstock.broker.cli.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.ClientCommandsTest;
import dev.penstock.broker.cli.FakeApi;
import dev.penstock.broker.cli.OnFakeApi;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** {@code penstock status} with three nodes, each of which has its own view. */
class StatusCommandTest extends OnFakeApi {

    private static final String ALERT = """
            {"code":"%s","severity":"%s","subject":"n3","subject_kind":"node","since":"2026-11-21T10:00:00Z",\
            "summary":"Its cause.","fix":"Run `penstock cluster`."}""";

    private final FakeApi n1 = api;
    private final FakeApi n2 = new FakeApi();
    private final FakeApi n3 = new FakeApi();

    @AfterEach
    void closeOthers() {
        n2.close();
        n3.close();
    }

    /** @param states of n1, n2 and n3: {@code +} in step, {@code ~} up but not in step, {@code -} down */
    private static String cluster(String node, String leader, int term, String states) {
        List<String> nodes = new ArrayList<>();
        for (int i = 0; i < states.length(); i++) {
            String id = "n" + (i + 1);
            char state = states.charAt(i);
            nodes.add("{\"id\":\"%s\",\"http\":\"http://%s\",\"role\":\"%s\",\"in_step\":%b,\"lag_entries\":%d}"
                    .formatted(
                            id,
                            id,
                            state == '-' ? "down" : id.equals(leader) ? "leader" : "follower",
                            state == '+',
                            state == '~' ? 40 : 0));
        }
        return "{\"cluster_id\":\"c1\",\"node\":\"%s\",\"leader\":%s,\"term\":%d,\"may_fail\":%d,\"nodes\":[%s],\"sources\":[],\"workers\":[]}"
                .formatted(
                        node,
                        leader.isEmpty() ? "null" : '"' + leader + '"',
                        term,
                        states.equals("+++") ? 1 : 0,
                        String.join(",", nodes));
    }

    private static void says(FakeApi node, String cluster, String... alerts) {
        node.responses("GET /v1/cluster", cluster)
                .responses("GET /v1/alerts", "{\"alerts\":[" + String.join(",", alerts) + "]}")
                .responses("GET /v1/groups", ClientCommandsTest.GROUPS);
    }

    private CliRun status(List<FakeApi> nodes, String... more) {
        String urls = nodes.stream().map(FakeApi::url).collect(Collectors.joining(","));
        return CliRun.of(
                home,
                Stream.concat(Stream.of("status", "--url", urls, "--token", FakeApi.TOKEN), Stream.of(more))
                        .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource({
        "retention_unlimited, info, 0",
        "messages_lost, warning, 1",
        "disk_full, critical, 1",
        "webhook_disabled, critical, 1"
    })
    void shouldFailForEveryAlertButAnInfo(String code, String severity, int exitCode) {
        says(n1, cluster("n1", "n1", 4, "+++"), ALERT.formatted(code, severity));

        CliRun run = run("status");

        assertThat(run.exitCode()).isEqualTo(exitCode);
        assertThat(run.out()).startsWith("""
                cluster  c1: 3 of 3 nodes up, leader n1, term 4
                         1 node may still fail
                %-8s %s n3, since 2026-11-21T10:00:00Z
                         Its cause.
                         fix: Run `penstock cluster`.
                """.formatted(severity, code));
        assertThat(run("status", "--json")).satisfies(json -> {
            assertThat(json.exitCode()).isEqualTo(exitCode);
            assertThat(json.out()).endsWith("\"alerts\":[" + ALERT.formatted(code, severity) + "]}\n");
        });
    }

    @Test
    void shouldShowTheWorkThatWaits() {
        says(n1, cluster("n1", "n1", 4, "+++").replace("\"workers\":[]", """
                "workers":[{"kind":"sink","name":"copy","lag_seconds":3.5},{"kind":"source","name":"main","lag_seconds":0}]
                """));

        assertThat(run("status").out().lines().filter(line -> line.startsWith("due")))
                .containsExactly("due      sink copy: its oldest work has waited for 3.5 s");
    }

    @Test
    void shouldFailForAFollowerThatAnswersButIsNotInStep() {
        says(n1, cluster("n1", "n1", 4, "++~"));

        CliRun run = run("status");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("0 nodes may still fail\nnode     n3: not in step, 40 entries behind\n");
    }

    @Test
    void shouldNotCallANodeDownThatAnswersWhileItStarts() {
        says(n1, cluster("n1", "n2", 4, "-+-"));

        assertThat(run("status").out()).contains("node     n1: starting;", "node     n3: down;");
    }

    @Test
    void shouldBelieveTheMajorityWhenTheFirstUrlIsOfANodeThatIsCutOff() {
        says(n3, cluster("n3", "", 9, "--~"));
        says(n1, cluster("n1", "n1", 4, "++-"));
        says(n2, cluster("n2", "n1", 4, "++-"));

        CliRun run = status(List.of(n3, n2, n1));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out())
                .startsWith("cluster  c1: 2 of 3 nodes up, leader n1, term 4\n")
                .contains("view     differs: n3 reaches 1 of 3 nodes, and knows no leader\n", "group    workers")
                .doesNotContain("NO LEADER");
        assertThat(n3.asked()).doesNotContain("GET /v1/groups");
        assertThat(status(List.of(n3, n1), "--json").out())
                .startsWith("{\"cluster_id\":\"c1\",\"node\":\"n1\"")
                .contains("\"views\":[{\"url\":\"" + n3.url()
                        + "\",\"node\":\"n3\",\"leader\":null,\"term\":9,\"agrees\":false},");
    }

    @Test
    void shouldBelieveTheNewerOfTwoLeaders() {
        says(n1, cluster("n1", "n1", 4, "+++"));
        says(n2, cluster("n2", "n2", 5, "+++"));

        CliRun run = status(List.of(n1, n2));

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out()).contains("leader n2, term 5", "names n1 as the leader of term 4");
    }

    @Test
    void shouldNotBelieveALeaderThatTheMajorityHasLeft() {
        says(n1, cluster("n1", "n1", 4, "+--"));
        says(n2, cluster("n2", "", 5, "-~~"));
        says(n3, cluster("n3", "", 6, "-~~"));

        assertThat(status(List.of(n1, n2, n3))).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(6);
            assertThat(run.out()).contains("2 of 3 nodes up, NO LEADER");
        });
    }

    @Test
    void shouldClaimThatThereIsNoLeaderOnlyIfItHasAskedEnoughNodes() {
        says(n3, cluster("n3", "", 9, "--~"));
        n1.close();
        n2.close();

        assertThat(status(List.of(n3))).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(6);
            assertThat(run.out())
                    .contains("leader unknown", "This is only what n3 sees")
                    .doesNotContain("NO LEADER");
        });
        assertThat(status(List.of(n1, n2, n3))).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(6);
            assertThat(run.out()).contains("NO LEADER", "url      " + n1.url() + ": cannot connect\n");
        });
    }

    @Test
    void shouldPassWithTheUrlOfANodeThatIsGoneButNotWithOneOfAnotherCluster() {
        says(n1, cluster("n1", "n1", 4, "+++"));
        says(n2, cluster("n2", "n1", 4, "+++"));
        says(n3, cluster("n1", "n1", 99, "+").replace("c1", "c2"));

        assertThat(status(List.of(n3, n1, n2))).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.out()).startsWith("cluster  c1:").contains("is a node of another cluster, c2");
        });
        n3.close();
        assertThat(status(List.of(n3, n1, n2)).exitCode()).isZero();
    }

    @Test
    void shouldNameAWrongKeyAlthoughTheFirstNodeIsDown() {
        n1.close();

        CliRun run = CliRun.of(home, "status", "--url", n1.url() + "," + n2.url(), "--token", "id.wrong");

        assertThat(run.exitCode()).isEqualTo(5);
    }

    @Test
    void shouldSayThatAnotherProgramAnswers() {
        n1.responses("GET /v1/cluster", "<html>");

        assertThat(run("status").err()).contains("is not a Penstock node");
    }

    @Test
    void shouldWorkWithAKeyThatMayNotListGroups() {
        says(n1, cluster("n1", "n1", 4, "+++"));
        n1.responses("GET /v1/groups", "403{\"code\":\"FORBIDDEN\",\"detail\":\"the key lacks a scope\"}");

        assertThat(run("status")).satisfies(run -> {
            assertThat(run.exitCode()).isZero();
            assertThat(run.out()).endsWith("groups   unknown: the key lacks a scope\n");
        });
    }

    @Test
    void shouldNotSayThatAllIsWellIfTheLeaderDoesNotServe() {
        says(n1, cluster("n1", "n1", 4, "+++"));
        n1.responses("GET /v1/groups", "503{\"code\":\"NO_LEADER\",\"detail\":\"the leader has not answered\"}");

        assertThat(run("status").exitCode()).isEqualTo(6);
    }

    @Test
    void shouldShowTwentyAlertsWithoutTheirControlCharacters() {
        String alert = ALERT.formatted("dead_letters", "warning").replace("Its cause", "a\\u001b[2J\\nb");
        says(n1, cluster("n1", "n1", 4, "+++"), Collections.nCopies(25, alert).toArray(String[]::new));

        assertThat(run("status").out()).contains("a?[2J?b.", "alerts   5 more");
        assertThat(run("status", "--all").out().lines().filter(line -> line.startsWith("warning")))
                .hasSize(25);
    }
}
