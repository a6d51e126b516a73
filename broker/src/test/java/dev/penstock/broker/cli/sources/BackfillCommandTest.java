package dev.penstock.broker.cli.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.ExitCode;
import java.util.List;
import org.junit.jupiter.api.Test;

/** {@code backfill} and {@code sources}. */
class BackfillCommandTest extends OnFakeApi {

    private static final String SOURCE =
            "{\"name\":\"%s\",\"stream\":\"main\",\"database\":\"shop\",\"slot\":\"penstock_main\","
                    + "\"publication\":\"penstock\",\"phase\":\"ready\",\"state\":\"streaming\",\"code\":\"ok\",\"stop_reason\":%s,"
                    + "\"epoch\":1,\"timeline\":1,\"last_commit_lsn\":\"0/1\",\"confirmed_lsn\":\"0/16B3748\",\"durable_lsn\":\"0/2\","
                    + "\"lag_bytes\":0}";

    private void sources(String... sources) {
        api.responses("GET /v1/sources", "{\"sources\":[" + String.join(",", sources) + "]}");
    }

    private static String backfill(String state, String reason) {
        return "{\"id\":3,\"source\":\"main\",\"table\":\"public.orders\",\"where\":null,\"rows_per_second\":null,\"state\":\""
                + state
                + "\",\"rows\":1200,\"estimated_rows\":5000,\"chunks\":4,\"started_at\":\"2026-11-21T10:00:00Z\","
                + "\"changed_at\":\"2026-11-21T10:00:10Z\",\"average_rows_per_second\":120,\"reason\":" + reason + "}";
    }

    @Test
    void shouldBeginOneOfTheOnlySource() {
        sources(SOURCE.formatted("main", "null"));
        api.responses("POST /v1/sources/main/backfills", backfill("running", "null"));

        CliRun run = run("backfill", "start", "public.orders", "--where", "id > 5", "--rate", "100");

        assertThat(run.out()).isEqualTo("""
                ID  TABLE          STATE    ROWS  OF ABOUT  ROWS/S  STARTED               REASON
                 3  public.orders  running  1200      5000     120  2026-11-21T10:00:00Z       -
                """);
        assertThat(api.asked())
                .contains("POST /v1/sources/main/backfills"
                        + " {\"table\":\"public.orders\",\"where\":\"id > 5\",\"rows_per_second\":100}");
    }

    @Test
    void shouldWaitForItsEndAndSayHowItEnded() {
        api.responses("POST /v1/sources/main/backfills", backfill("running", "null"));
        api.responses("GET /v1/sources/main/backfills/3", backfill("done", "null"));
        assertThat(run("backfill", "start", "public.orders", "--source", "main", "--wait")
                        .exitCode())
                .isEqualTo(ExitCode.OK);

        api.responses("GET /v1/sources/main/backfills/3", backfill("failed", "\"has no primary key\""));
        CliRun failed = run("backfill", "start", "public.orders", "--source", "main", "--wait");

        assertThat(failed.exitCode()).isEqualTo(8);
        assertThat(failed.out()).contains("failed", "has no primary key");
        assertThat(failed.err()).contains("1200 of about 5000 rows, 120 rows/s");
    }

    @Test
    void shouldSayThatItWaitsForOneThatIsPaused() {
        api.responses("POST /v1/sources/main/backfills", backfill("paused", "null"));
        api.responses("GET /v1/sources/main/backfills/3", backfill("done", "null"));

        assertThat(run("backfill", "start", "public.orders", "--source", "main", "--wait")
                        .err())
                .contains("paused", "penstock backfill resume 3");
    }

    @Test
    void shouldAskWhichSourceIsMeant() {
        sources(SOURCE.formatted("a", "null"), SOURCE.formatted("b", "null"));

        assertThat(run("backfill", "ls").err()).contains("name one of a, b with --source");
    }

    @Test
    void shouldPauseResumeAndCancel() {
        for (String word : List.of("pause", "resume", "cancel")) {
            api.responses("POST /v1/sources/main/backfills/3/" + word, backfill(word + "d", "null"));
            assertThat(run("backfill", word, "3", "--source", "main").out()).contains(word + "d");
        }
        api.responses("GET /v1/sources/main/backfills", "{\"backfills\":[" + backfill("paused", "null") + "]}");
        assertThat(run("backfill", "ls", "--source", "main", "-o", "json").out())
                .isEqualTo("{\"backfills\":[" + backfill("paused", "null") + "]}\n");
    }

    @Test
    void shouldListSourcesAndSayWhatToDoBehindAGap() {
        sources(SOURCE.formatted("main", "\"slot_missing: replication slot 'penstock_main' was dropped\""));

        CliRun run = run("sources", "ls");

        assertThat(run.out()).isEqualTo("""
                SOURCE  DATABASE  SLOT           PUBLICATION  STATE      CODE  EPOCH  LAG
                main    shop      penstock_main  penstock     streaming  ok        1  0 B
                  confirmed: 0/16B3748
                """);
        assertThat(run.err()).contains("was dropped", "penstock sources resync main --yes");
    }

    @Test
    void shouldAddASourceWithItsPasswordApart() {
        sources(SOURCE.formatted("main", "null"));
        api.responses("POST /v1/sources", SOURCE.formatted("crm", "null"));

        CliRun run =
                run("sources", "add", "crm", "postgres://me:pa%20ss@db/crm?sslmode=require", "--table", "public.leads");

        assertThat(run.out()).contains("crm");
        assertThat(api.asked().toString())
                .contains("\"url\":\"postgresql://me@db:5432/crm?sslmode=require\",\"password\":\"pa ss\"")
                .contains("\"tables\":[\"public.leads\"]");
    }

    @Test
    void shouldPauseResumeAndRemoveASource() {
        String paused = SOURCE.formatted("main", "null")
                .replace("\"code\":\"ok\"", "\"code\":\"paused\",\"detail\":\"keeps WAL\"");
        api.responses("POST /v1/sources/main/pause", paused);
        api.responses("POST /v1/sources/main/resume", SOURCE.formatted("main", "null"));
        api.responses(
                "DELETE /v1/sources/crm?drop=true",
                "{\"stream\":\"crm\",\"slot\":\"s\",\"slot_dropped\":true,\"detail\":\"publication 'p' stays\"}");

        assertThat(run("sources", "pause", "main").err()).contains("main: keeps WAL");
        assertThat(run("sources", "resume", "main").out()).contains("streaming");
        assertThat(run("sources", "rm", "crm", "--drop").err())
                .contains("source crm is removed, its slot is dropped; stream crm stays", "publication 'p' stays");
    }

    @Test
    void shouldForgetATable() {
        api.responses("POST /v1/sources/main/forget", "{\"table\":\"public.old\",\"was_known\":true}");
        api.responses("POST /v1/sources/crm/forget", "{\"table\":\"public.odl\",\"was_known\":false}");

        assertThat(run("sources", "forget", "main", "public.old").exitCode()).isEqualTo(ExitCode.OK);
        assertThat(api.asked().toString()).contains("{\"table\":\"public.old\"}");
        assertThat(run("sources", "forget", "crm", "public.odl").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
    }

    @Test
    void shouldAcceptAGapOnlyIfItIsMeant() {
        api.responses(
                "POST /v1/sources/main/resync",
                "{\"epoch\":2,\"from_lsn\":\"0/16B3748\",\"slot_created\":true,\"tables\":[\"public.orders\"],"
                        + "\"backfills\":[4,5],\"recipients\":{\"groups\":[\"copy\"],\"webhooks\":[\"hook\"]}}");

        assertThat(run("sources", "accept-gap", "main").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("sources", "resync", "main").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(api.asked()).isEmpty();
        assertThat(run("sources", "resync", "main", "--group", "hook", "--yes").out())
                .contains(
                        "continues at 0/16B3748 in epoch 2, with a new slot",
                        "backfills: 4, 5",
                        "only these get the rows: copy, hook");
        assertThat(api.asked()).containsExactly("POST /v1/sources/main/resync {\"groups\":[\"hook\"]}");
    }
}
