package dev.penstock.broker.cli.members;

import static dev.penstock.broker.cli.ClientCommandsTest.CLUSTER;
import static dev.penstock.broker.cli.ClientCommandsTest.GROUPS;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import java.time.Instant;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

class ClusterCommandsTest extends OnFakeApi {

    @BeforeEach
    void haveNoAlerts() {
        api.responses("GET /v1/alerts", "{\"alerts\":[]}");
    }

    @Test
    void shouldShowWhichEntriesWereSkipped() {
        api.responses("GET /v1/groups", GROUPS)
                .responses(
                        "GET /v1/cluster",
                        CLUSTER.replace(
                                "\"sources\"", "\"skipped_entries\":[{\"term\":7,\"index\":4711}],\"sources\""));

        String line = "skipped  the Raft entry of term 7, index 4711: its commands took no effect";
        assertThat(run("status").out()).contains(line);
        assertThat(run("cluster").err()).contains(line);
    }

    @Test
    void shouldShowTheCluster() {
        String build = "\"version\":\"0.2.0\",\"commit\":\"1a2b3c4d\",";
        api.responses("GET /v1/cluster", CLUSTER.replace("\"role\":\"leader\"", build + "\"role\":\"leader\""));

        assertThat(run("cluster").out()).isEqualTo("""
                        NODE  ROLE    HTTP           TERM  LEVEL  VERSION
                        n1    leader  http://a:7800     4      -  0.2.0 (1a2b3c4d)
                        n2    down    http://b:7800     0      -  -

                        NODE  APPLIED           LOG END  DIGEST
                        n1        120  0000000000000009  ab12 @ 0000000000000008
                        n2          0                 -  -

                        NODE  IN STEP  LAG (ENTRIES)  DISK
                        n1    yes                  -     -
                        n2    no                   -     -
                        """);
    }

    /** The source is read, and yet changes are missing. */
    @Test
    void shouldFailForATableThatLeftThePublication() {
        String uncovered = CLUSTER.replace("down", "follower")
                .replace("false", "true")
                .replace("2048}", "2048,\"uncovered\":[\"public.items\"]}");
        api.responses("GET /v1/groups", GROUPS).responses("GET /v1/cluster", uncovered);

        CliRun run = run("status");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.out())
                .contains("\n         no longer in the publication, so that changes are missing: public.items\n");
        assertThat(run.err()).contains("docs/production/runbook.md");
        assertThat(run("status", "--json").exitCode()).isEqualTo(1);
    }

    /** Another table has taken a name, for example. */
    @Test
    void shouldShowWhatToKnowOfASourceThatIsRead() {
        String noted = CLUSTER.replace("\"code\":\"ok\"", "\"code\":\"ok\",\"detail\":\"another table\"");
        api.responses("GET /v1/groups", GROUPS).responses("GET /v1/cluster", noted);

        assertThat(run("status").out()).contains("\n         another table\n");
    }

    /** After a gap all rows should come again, but the role may not read a table. */
    @Test
    void shouldShowBackfillsThatFailed() {
        String failed = "{\"id\":%d,\"table\":\"%s\",\"state\":\"%s\",\"changed_at\":\"" + Instant.now()
                + "\",\"reason\":\"GRANT SELECT\"}";
        api.responses("GET /v1/groups", GROUPS)
                .responses("GET /v1/cluster", CLUSTER)
                .responses(
                        "GET /v1/sources/main/backfills",
                        "{\"backfills\":[" + failed.formatted(1, "public.a", "failed") + ","
                                + failed.formatted(2, "public.b", "failed") + ","
                                + failed.formatted(3, "public.a", "done") + "]}");

        assertThat(run("status").out())
                .contains("\n         backfill 2 of public.b failed, rows are missing: GRANT SELECT\n")
                .doesNotContain("backfill 1");
    }

    @Test
    void shouldSayWhatAnUpgradeWaitsFor() {
        String upgraded = CLUSTER.replace("\"value\":\"ab12\"}", "\"value\":\"ab12\"},\"feature_level\":2");
        String unfinished = upgraded.replace("\"term\":4,\"nodes\"", "\"term\":4,\"feature_level\":1,\"nodes\"");
        api.responses("GET /v1/groups", GROUPS).responses("GET /v1/cluster", unfinished);
        assertThat(run("status").out()).contains("\nupgrade  not finished, feature level 1 of 2: n2 does not answer\n");

        String older = unfinished.replace("\"log_end_offset\":null", "\"feature_level\":1,\"log_end_offset\":null");
        api.responses("GET /v1/cluster", older);
        assertThat(run("status").out()).contains(": n2 runs an older version\n");

        api.responses("GET /v1/cluster", older.replace("\"feature_level\":1,\"log", "\"feature_level\":2,\"log"));
        assertThat(run("status").out()).contains("finish it with penstock cluster finalize-upgrade\n");

        api.responses("GET /v1/cluster", CLUSTER);
        assertThat(run("status").out()).doesNotContain("upgrade");
    }

    @Test
    void shouldFinishAnUpgrade() {

        api.responses("POST /v1/cluster/finalize-upgrade", "{\"feature_level\":2}");

        assertThat(run("cluster", "finalize-upgrade"))
                .isEqualTo(new CliRun(0, "the upgrade is finished: the cluster has feature level 2\n", ""));
        assertThat(run("cluster", "finalize-upgrade", "--json").out()).isEqualTo("{\"feature_level\":2}\n");

        api.responses(
                "POST /v1/cluster/finalize-upgrade",
                "409 {\"title\":\"t\",\"status\":409,\"code\":\"UPGRADE_UNFINISHED\",\"detail\":\"an older version runs on n3\"}");
        CliRun refused = run("cluster", "finalize-upgrade");
        assertThat(refused.exitCode()).isEqualTo(4);
        assertThat(refused.err()).contains("an older version runs on n3");
    }

    @Test
    void shouldShowTheGroupsThatMatterOfMany() {
        StringBuilder many = new StringBuilder("{\"groups\":[");
        for (int i = 0; i < 1_000; i++) {
            many.append("{\"name\":\"g")
                    .append(i)
                    .append("\",\"oldest_unsettled_age\":")
                    .append(i == 500 ? 90 : 0);
            many.append(i == 700 ? ",\"missing_columns\":[\"public.orders.status\"]" : "");
            many.append(i == 999 ? "}]}" : "},");
        }
        api.responses("GET /v1/cluster", CLUSTER).responses("GET /v1/groups", many.toString());

        String out = run("status").out();
        assertThat(out.lines().filter(line -> line.startsWith("group    "))).hasSize(20);
        assertThat(out)
                .containsSubsequence("group    g700:", "public.orders.status", "group    g500:", "groups   980 more");
        assertThat(run("status", "--all").out().lines().filter(line -> line.startsWith("group    ")))
                .hasSize(1_000);
    }
}
