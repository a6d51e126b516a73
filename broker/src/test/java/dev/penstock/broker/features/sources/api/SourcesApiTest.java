package dev.penstock.broker.features.sources.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.Json;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.replicator.gaps.AcceptedGap;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.storage.command.BackfillCommand;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Sources and backfills over the wire, on the real machine. */
class SourcesApiTest extends OnTestNode {

    private static final String BACKFILLS = "/v1/sources/main/backfills";
    private static final String EVERYBODY = "\"accept\":[\"shared_backfill\"]";

    @BeforeEach
    void haveEvents() {}

    private RawClient.RawResponse call(String method, String path, String body) throws IOException {
        return client.call(method, path, TestNode.ADMIN, body);
    }

    private RawClient.RawResponse startForEverybody(String body) throws IOException {
        return call("POST", BACKFILLS, "{" + EVERYBODY + "," + body.substring(1));
    }

    private static JsonNode json(RawClient.RawResponse response) {
        return Json.object(response.text().getBytes(StandardCharsets.UTF_8));
    }

    @Test
    void shouldBeginABackfillOnce() throws IOException {
        // when
        RawClient.RawResponse first = startForEverybody("{\"table\":\"public.orders\"}");
        RawClient.RawResponse again = startForEverybody("{\"table\":\"orders\"}");
        RawClient.RawResponse other = startForEverybody("{\"table\":\"orders\",\"where\":\"id > 5\"}");

        // then
        assertThat(first.status()).isEqualTo(201);
        assertThat(first.header("penstock-log-index")).isNotEmpty();
        assertThat(json(first).path("id").asLong()).isEqualTo(1);
        assertThat(json(first).path("table").asText()).isEqualTo("public.orders");
        assertThat(json(first).path("state").asText()).isEqualTo("running");
        assertThat(json(first).path("where").isNull()).isTrue();
        assertThat(again.status()).isEqualTo(200);
        assertThat(json(again).path("id").asLong()).isEqualTo(1);
        assertThat(other.status()).isEqualTo(409);
        assertThat(json(other).path("code").asText()).isEqualTo("BACKFILL_EXISTS");
    }

    @Test
    void shouldTakeEveryNameOfATable() throws IOException {
        RawClient.RawResponse quoted = startForEverybody("{\"table\":\"\\\"my.schema\\\".\\\"a.\\\"\\\"b\\\"\"}");
        RawClient.RawResponse plain = startForEverybody("{\"table\":\"Sales Dep.Näme\"}");
        RawClient.RawResponse wrong = startForEverybody("{\"table\":\"\\\"my.schema.t\"}");

        assertThat(json(quoted).path("table").asText()).isEqualTo("\"my.schema\".a.\"b");
        assertThat(json(plain).path("table").asText()).isEqualTo("Sales Dep.Näme");
        assertThat(wrong.status()).isEqualTo(400);
        assertThat(json(wrong).path("detail").asText()).contains("a name with a dot in double quotes");
        try (MachineView view = node.stored.openView()) {
            assertThat(view.backfills(1).get(0).schema()).isEqualTo("my.schema");
            assertThat(view.backfills(1).get(0).table()).isEqualTo("a.\"b");
        }
    }

    @Test
    void shouldForgetATableThatIsNotPublishedOnPurpose() throws IOException {
        // given
        node.stored
                .append(new Command.SourceTables(1, List.of("public.old", "public.orders")))
                .join();

        // when
        RawClient.RawResponse first = call("POST", "/v1/sources/main/forget", "{\"table\":\"public.old\"}");
        RawClient.RawResponse again = call("POST", "/v1/sources/main/forget", "{\"table\":\"public.old\"}");

        // then
        assertThat(first.text()).isEqualTo("{\"table\":\"public.old\",\"was_known\":true}");
        assertThat(again.text()).isEqualTo("{\"table\":\"public.old\",\"was_known\":false}");
        try (MachineView view = node.stored.openView()) {
            assertThat(view.publishedTables(1)).containsExactly("public.orders");
        }
    }

    @Test
    void shouldShowHowFarOneIsAndChangeIt() throws IOException {
        // given
        startForEverybody("{\"table\":\"public.orders\",\"where\":\"id > 5\",\"rows_per_second\":100}");
        node.stored
                .append(new BackfillCommand.BackfillChunk(1, 1, 0, new byte[] {1}, 200, 1_000, false, new byte[0]))
                .join();

        // then
        JsonNode shown = json(call("GET", BACKFILLS + "/1", ""));
        assertThat(shown.path("rows").asLong()).isEqualTo(200);
        assertThat(shown.path("estimated_rows").asLong()).isEqualTo(1_000);
        assertThat(shown.path("chunks").asLong()).isEqualTo(1);
        assertThat(shown.path("where").asText()).isEqualTo("id > 5");
        assertThat(shown.path("rows_per_second").asInt()).isEqualTo(100);

        // when
        assertThat(json(call("POST", BACKFILLS + "/1/pause", "{}"))
                        .path("state")
                        .asText())
                .isEqualTo("paused");
        assertThat(json(call("POST", BACKFILLS + "/1/resume", "{}"))
                        .path("state")
                        .asText())
                .isEqualTo("running");
        assertThat(json(call("POST", BACKFILLS + "/1/cancel", "{}"))
                        .path("state")
                        .asText())
                .isEqualTo("canceled");

        // then
        RawClient.RawResponse over = call("POST", BACKFILLS + "/1/resume", "{}");
        assertThat(over.status()).isEqualTo(409);
        assertThat(json(over).path("code").asText()).isEqualTo("BACKFILL_CHANGED");
        assertThat(json(call("GET", BACKFILLS, "")).path("backfills")).hasSize(1);
    }

    @Test
    void shouldSayWhyOneFailed() throws IOException {
        startForEverybody("{\"table\":\"public.orders\"}");
        node.stored
                .append(new BackfillCommand.ChangeBackfill(
                        1, 1, BackfillState.Phase.FAILED, "table public.orders is gone"))
                .join();

        JsonNode shown = json(call("GET", BACKFILLS + "/1", ""));

        assertThat(shown.path("state").asText()).isEqualTo("failed");
        assertThat(shown.path("reason").asText()).isEqualTo("table public.orders is gone");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "POST | /v1/sources/main/backfills | {} | 400",
                "POST | /v1/sources | {\"name\":\"crm\"} | 400",
                "POST | /v1/sources | {\"name\":\"a.b\",\"url\":\"postgresql://a@b/c\"} | 400",
                "POST | /v1/sources | {\"name\":\"crm\",\"url\":\"postgresql://:secret@b/c\"} | 400",
                "POST | /v1/sources | {\"name\":\"crm\",\"url\":\"postgresql://a@b/c\",\"slot\":\"A-B\"} | 400",
                "POST | /v1/sources | {\"name\":\"crm\",\"url\":\"postgresql://a@b/c\",\"password_file\":\"../x\"} | 400",
                "POST | /v1/sources | {\"name\":\"main\",\"url\":\"postgresql://a@b/c\"} | 409",
                "POST | /v1/sources/none/pause | | 404",
                "POST | /v1/sources/none/forget | {\"table\":\"t\"} | 404",
                "POST | /v1/sources/main/forget | {\"table\":\"\"} | 400",
                "DELETE | /v1/sources/none | | 404",
                "DELETE | /v1/sources/none?drop=1 | | 400",
                "POST | /v1/sources/main/backfills | {\"table\":\"\"} | 400",
                "POST | /v1/sources/main/backfills | {\"table\":\".\"} | 400",
                "POST | /v1/sources/main/backfills | {\"table\":\"a.b\",\"rows_per_second\":0} | 400",
                "POST | /v1/sources/main/backfills | {\"table\":\"a.b\",\"rate\":5} | 400",
                "POST | /v1/sources/none/backfills | {\"table\":\"a.b\"} | 404",
                "GET | /v1/sources/none/backfills | | 404",
                "GET | /v1/sources/none | | 404",
                "GET | /v1/sources/main/backfills/7 | | 404",
                "POST | /v1/sources/main/backfills/7/pause | {} | 404",
                "GET | /v1/sources/main/backfills/x | | 400",
                "GET | /v1/sources/main/backfills/1?x=1 | | 400"
            })
    void shouldRefuseWhatMakesNoSense(String method, String path, String body, int status) throws IOException {
        assertThat(call(method, path, body == null ? "" : body).status()).isEqualTo(status);
    }

    @Test
    void shouldNameTheSourceThatHasNoSuchBackfill() throws IOException {
        for (String request : List.of("GET ", "POST /pause", "POST /resume", "POST /cancel")) {
            String[] parts = request.split(" ", -1);

            assertThat(json(call(parts[0], BACKFILLS + "/7" + parts[1], ""))
                            .path("detail")
                            .asText())
                    .as(request)
                    .isEqualTo("expected a backfill of source 'main', but it has no number 7");
        }
    }

    @Test
    void shouldShowWhatTheLogAndTheLeaderKnowOfASource() throws IOException {
        JsonNode shown = json(call("GET", "/v1/sources/main", ""));

        assertThat(shown.path("database").asText()).isEqualTo("shop");
        assertThat(shown.path("slot").asText()).isEqualTo("penstock_main");
        assertThat(shown.path("phase").asText()).isEqualTo("ready");
        assertThat(shown.path("epoch").asInt()).isEqualTo(1);
        assertThat(shown.path("state").asText()).isNotEmpty();
        assertThat(json(call("GET", "/v1/sources", "")).path("sources")).hasSize(1);
    }

    private static final String CRM = "{\"name\":\"crm\",\"url\":\"postgresql://reader@db.example/crm\","
            + "\"password\":\"correct horse\",\"tables\":[\"public.leads\"]}";

    @Test
    void shouldAddASourceAndNeverShowItsPassword() throws IOException {
        // when
        RawClient.RawResponse first = call("POST", "/v1/sources", CRM);
        RawClient.RawResponse again = call("POST", "/v1/sources", CRM);

        // then
        assertThat(first.status()).isEqualTo(201);
        assertThat(first.header("penstock-log-index")).isNotEmpty();
        assertThat(json(first).path("slot").asText()).isEqualTo("penstock_crm");
        assertThat(json(first).path("database").asText()).isEqualTo("crm");
        assertThat(json(first).path("phase").asText()).isEqualTo("intent");
        assertThat(again.status()).isEqualTo(200);
        assertThat(first.text() + call("GET", "/v1/sources", "").text()).doesNotContain("horse");
        try (MachineView view = node.stored.openView()) {
            SourceSetup setup = view.addedSources().get(0).setup();
            assertThat(setup.password()).isNotEmpty();
            assertThat(new String(setup.password(), StandardCharsets.ISO_8859_1))
                    .doesNotContain("horse");
        }
    }

    @Test
    void shouldNotAddWhatCannotBeRead() throws IOException {
        node.databases.problems = List.of(new SetupProblem("wal_level", "expected wal_level = logical"));

        RawClient.RawResponse refused = call("POST", "/v1/sources", CRM);

        assertThat(refused.status()).isEqualTo(409);
        assertThat(json(refused).path("code").asText()).isEqualTo("SOURCE_CONFLICT");
        assertThat(json(refused).path("detail").asText()).contains("expected wal_level = logical");
        assertThat(call("GET", "/v1/sources/crm", "").status()).isEqualTo(404);
    }

    @Test
    void shouldRefuseOnlyANewSourceThatWouldLosePartitionsOrCrossTheInternetUnencrypted() throws IOException {
        String source = "{\"name\":\"far\",\"url\":\"postgresql://p@db/shop\"%s}";
        node.databases.withoutTls = List.of("11.1.2.3");
        assertThat(json(call("POST", "/v1/sources", source.formatted("")))
                        .path("detail")
                        .asText())
                .contains("sslmode=disable");

        node.databases.withoutTls = List.of();
        node.databases.losingPartitions = List.of("public.orders");
        assertThat(json(call("POST", "/v1/sources", source.formatted("")))
                        .path("detail")
                        .asText())
                .contains("public.orders", "accept_decoding_bugs");

        String accepting = source.formatted(",\"accept_decoding_bugs\":true");
        RawClient.RawResponse added = call("POST", "/v1/sources", accepting);
        assertThat(added.status()).as("%s", json(added)).isEqualTo(201);
        node.databases.withoutTls = List.of("11.1.2.3");
        assertThat(call("POST", "/v1/sources", accepting).status()).isBetween(200, 201);
    }

    @Test
    void shouldPauseAnySourceButRemoveOnlyAddedOnes() throws IOException {
        // given
        call("POST", "/v1/sources", CRM);

        // then
        assertThat(call("POST", "/v1/sources/main/pause", "").status()).isEqualTo(200);
        assertThat(call("POST", "/v1/sources/main/accept-gap", "").status()).isEqualTo(409);
        assertThat(call("POST", "/v1/sources/main/resume", "").status()).isEqualTo(200);
        RawClient.RawResponse configured = call("DELETE", "/v1/sources/main", "");
        assertThat(configured.status()).isEqualTo(409);
        assertThat(json(configured).path("detail").asText()).contains("penstock.yaml");
        assertThat(json(call("DELETE", "/v1/sources/crm", "")).path("detail").asText())
                .contains("pg_drop_replication_slot('penstock_crm')");
        assertThat(call("DELETE", "/v1/sources/crm", "").status()).isEqualTo(404);
        assertThat(node.databases.dropped).isEmpty();
    }

    /** Paused before: a reader that found its slot gone would record a gap. */
    @Test
    void shouldDropWhatIsInTheDatabaseOnlyWhenToldTo() throws IOException {
        call("POST", "/v1/sources", CRM);
        node.stored
                .append(new Command.SourceIntent("crm", "crm", "penstock_crm", "penstock"))
                .join();
        node.databases.ownsPublication = false;

        JsonNode removed = json(call("DELETE", "/v1/sources/crm?drop=true", ""));

        assertThat(node.databases.dropped).containsExactly("penstock_crm");
        assertThat(removed.path("slot_dropped").asBoolean()).isTrue();
        assertThat(removed.path("detail").asText()).contains("DROP PUBLICATION \"penstock\"");
    }

    @Test
    void shouldAcceptAGapAndReadAllRowsIfAskedTo() throws IOException {
        // given
        node.gap = Optional.of(CompletableFuture.completedFuture(
                new AcceptedGap(2, new Lsn(0x16B3748L), true, List.of("public.orders", "sales.a.b"))));

        // when
        JsonNode accepted = json(call("POST", "/v1/sources/main/accept-gap", ""));
        JsonNode resynced = json(call("POST", "/v1/sources/main/resync", "{" + EVERYBODY + "}"));

        // then
        assertThat(accepted.toString())
                .isEqualTo("{\"epoch\":2,\"from_lsn\":\"0/16B3748\",\"slot_created\":true,"
                        + "\"tables\":[\"public.orders\",\"sales.a.b\"]}");
        assertThat(resynced.path("backfills").toString()).isEqualTo("[1,2]");
        assertThat(json(call("GET", BACKFILLS + "/2", "")).path("table").asText())
                .isEqualTo("sales.a.b");
    }

    @Test
    void shouldQueueTheBackfillsOfManyTables() throws IOException {
        List<String> tables =
                IntStream.range(0, 300).mapToObj(i -> "public.t" + i).toList();
        node.gap =
                Optional.of(CompletableFuture.completedFuture(new AcceptedGap(2, new Lsn(0x16B3748L), true, tables)));

        JsonNode resynced = json(call("POST", "/v1/sources/main/resync", "{" + EVERYBODY + "}"));

        assertThat(resynced.path("backfills")).hasSize(300);
        assertThat(json(call("GET", BACKFILLS + "/300", "")).path("state").asText())
                .isEqualTo("running");
    }

    @Test
    void shouldReadTheRowsThatANewGroupAsksFor() throws IOException {
        // given: one table's backfill has passed some rows, which the group would not get
        startForEverybody("{\"table\":\"public.items\"}");
        startForEverybody("{\"table\":\"audit.log\"}");
        node.stored
                .append(new BackfillCommand.BackfillChunk(1, 1, 0, new byte[] {1}, 200, 1_000, false, new byte[0]))
                .join();
        String some = "{\"name\":\"some\",\"backfill\":true,\"filter\":{\"tables\":[\"sales.a\",\"public.*\"]}}";

        // when
        RawClient.RawResponse created = call("POST", "/v1/groups", some);
        RawClient.RawResponse again = call("POST", "/v1/groups", some);
        RawClient.RawResponse all = call("POST", "/v1/groups", "{\"name\":\"all\",\"backfill\":true}");

        // then: each group gets backfills of its own, once
        assertThat(created.status()).isEqualTo(201);
        assertThat(json(created).path("backfills").toString()).isEqualTo("[3,4]");
        assertThat(json(call("GET", BACKFILLS + "/1", "")).path("state").asText())
                .isEqualTo("running");
        assertThat(json(call("GET", BACKFILLS + "/3", "")).path("table").asText())
                .isEqualTo("public.items");
        assertThat(again.status()).isEqualTo(200);
        assertThat(json(again).path("backfills").toString()).isEqualTo("[3,4]");
        assertThat(json(all).path("backfills").toString()).isEqualTo("[5,6]");

        // and: of no use without these events
        RawClient.RawResponse deaf = call(
                "POST", "/v1/groups", "{\"name\":\"deaf\",\"backfill\":true,\"filter\":{\"actions\":[\"insert\"]}}");
        assertThat(deaf.status()).isEqualTo(400);
        assertThat(json(deaf).path("detail").asText()).contains("\"read\"");
    }

    @Test
    void shouldSayThatThereIsNoGapOrNobodyToAcceptIt() throws IOException {
        assertThat(call("POST", "/v1/sources/main/accept-gap", "").status()).isEqualTo(503);
        assertThat(call("POST", "/v1/sources/none/accept-gap", "").status()).isEqualTo(404);
    }

    @Test
    void shouldStoreTheFormsOfNumbersAsFieldsAndKeepThoseThatItDoesNotKnow() throws IOException {
        // given a source with the text of feature level 3, and with a field of a later version
        SourceSetup old = new SourceSetup(
                "postgresql://penstock@db.example:5432/crm",
                "crm",
                "penstock_crm",
                "penstock",
                List.of(),
                "number bigint=text",
                "",
                new byte[0]);
        node.stored
                .append(new Command.PutSourceWithSettings(
                        new Command.PutSource("crm", old), TaggedFields.NONE.with(99, new byte[] {7})))
                .join();
        String again = "{\"name\":\"crm\",\"url\":\"" + old.url() + "\",\"bigint\":\"safe\"}";

        // when
        RawClient.RawResponse refused = call("POST", "/v1/sources", again.replace("safe", "huge"));
        String before = call("GET", "/v1/sources/crm", "").text();
        String after = call("POST", "/v1/sources", again).text();

        // then
        assertThat(refused.status()).isEqualTo(400);
        assertThat(refused.text()).contains("expected number, text or safe in 'bigint'");
        assertThat(before).contains("\"numeric\":\"number\",\"bigint\":\"text\"");
        assertThat(after).contains("\"numeric\":\"number\",\"bigint\":\"safe\"");
        try (MachineView view = node.stored.openView()) {
            AddedSource stored = view.addedSources().get(0);
            assertThat(stored.setup().numeric()).isEmpty();
            assertThat(stored.settings().tags()).containsExactly(1, 2, 99);
        }
    }

    @Test
    void shouldSayThatOldValuesAreNotRememberedBeforeTheUpgradeIsFinalized() throws IOException {
        // given
        LocalLog log = new LocalLog(new Machine(LocalLog.emptyStore(11)));
        try (TestNode old = TestNode.start("n1", new InMemoryGroups(log, 1));
                RawClient connection = old.connect()) {
            // when
            RawClient.RawResponse response = connection.call(
                    "POST", "/v1/sources/main/replica-identity", TestNode.ADMIN, "{\"tables\":[\"public.orders\"]}");

            // then
            assertThat(response.text()).contains("after you finalize");
        }
    }
}
