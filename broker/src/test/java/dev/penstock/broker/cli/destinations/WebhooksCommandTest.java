package dev.penstock.broker.cli.destinations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.OnFakeApi;
import dev.penstock.broker.cli.common.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class WebhooksCommandTest extends OnFakeApi {

    private static final String WEBHOOK = "{\"name\":\"orders\",\"url\":\"https://example.com/hook\",\"batch_size\":1,"
            + "\"headers\":[\"authorization\",\"x-team\"],\"state\":\"active\",\"reason\":null,\"backlog\":2,"
            + "\"in_flight\":1,\"delayed\":3,\"dead_letters\":4}";

    @Test
    void shouldShowEachSettingOfAWebhook() {
        api.responses("GET /v1/webhooks/orders", WEBHOOK);

        assertThat(run("webhooks", "show", "orders").out()).isEqualTo("""
                PROPERTY      VALUE
                name          orders
                url           https://example.com/hook
                batch size    1
                headers       authorization, x-team
                state         active
                reason        -
                backlog       2
                in flight     1
                delayed       3
                dead letters  4
                """);
    }

    @Test
    void shouldNameTheOptionForTheEndpointIfNothingIsChanged() {
        CliRun run = run("webhooks", "update", "orders");

        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("nothing to change was given", "--endpoint is the new URL");
    }

    @ParameterizedTest
    @ValueSource(strings = {"thanks", "204", "404<h1>Not found</h1>", "405{\"error\":\"POST only\"}"})
    void shouldNotSendTheKeyToAnEndpointThatIsGivenAsTheUrlOfANode(String responseOfEndpoint) {
        api.responses("GET /health/live", responseOfEndpoint);

        CliRun run = run("webhooks", "update", "orders", "--timeout", "5s");

        assertThat(api.askedWithKey()).isEmpty();
        assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run.err()).contains("no node of Penstock responds at --url", "--endpoint is the new URL");
    }

    @Test
    void shouldUpdateAWebhookAtTheUrlOfANode() {
        api.responses("GET /health/live", "{\"status\":\"ok\"}").responses("PATCH /v1/webhooks/orders", WEBHOOK);

        CliRun run = run("webhooks", "update", "orders", "--timeout", "5s");

        assertThat(run.exitCode()).isZero();
        assertThat(api.askedWithKey()).containsExactly("PATCH /v1/webhooks/orders");
    }

    @Test
    void shouldGiveAFormatToTheTransformAndAPathToTheWebhook() {
        api.responses("POST /v1/webhooks", WEBHOOK).responses("PATCH /v1/webhooks/orders", WEBHOOK);

        run("webhooks", "add", "orders", "https://example.com", "--format", "row", "--path", "record.id");
        run("webhooks", "update", "orders", "--endpoint", "https://example.com", "--event-headers", "{\"a\":\"id\"}");
        CliRun refused = run("webhooks", "update", "orders", "--format", "debezium");

        assertThat(api.asked()).hasSize(2);
        assertThat(api.asked().get(0))
                .contains("\"transform\":{\"format\":\"row\"}", "\"path\":\"record.id\"")
                .containsOnlyOnce("format");
        assertThat(api.asked().get(1)).contains("\"event_headers\":{\"a\":\"id\"}");
        assertThat(refused.err()).contains("penstock groups update orders --format debezium");
    }

    @Test
    void shouldSayWhyAnActiveWebhookGetsNothing() {
        api.responses("POST /v1/webhooks/orders/resume", WEBHOOK.replace("\"reason\":null", "\"reason\":\"no key\""));

        assertThat(run("webhooks", "resume", "orders").err()).contains("orders gets no events: no key");
    }

    @Test
    void shouldSayInEitherFormHowManyDeadLettersAreSentAgain() {
        api.responses("POST /v1/webhooks/orders/recover", "{\"redriven\":3,\"next\":null}");

        assertThat(run("webhooks", "recover", "orders", "--since", "-1h").out()).isEqualTo("redriven 3\n");
        assertThat(run("webhooks", "recover", "orders", "--since", "-0.5h", "--json")
                        .out())
                .isEqualTo("{\"redriven\":3,\"next\":null}\n");
    }

    @Test
    void shouldSayHowManyMessagesAreRetried() {
        api.responses("POST /v1/webhooks/orders/retry-now", "{\"retried\":3}")
                .responses("POST /v1/groups/workers/retry-now", "{\"retried\":0}");

        assertThat(run("webhooks", "retry-now", "orders").out()).isEqualTo("retried 3\n");
        CliRun none = run("groups", "retry-now", "workers", "--offset", "0000000000000089", "--json");
        assertThat(none.out()).isEqualTo("{\"retried\":0}\n");
        assertThat(none.err()).contains("no message with this offset waits");
    }

    @Test
    void shouldOfferAVisibilityTimeoutForGroupsOnly() {
        assertThat(run("webhooks", "add", "--help").out())
                .contains("--max-deliveries")
                .doesNotContain("--visibility-timeout");
        assertThat(run("groups", "create", "--help").out()).contains("--max-deliveries", "--visibility-timeout");
    }

    @Test
    void shouldShowTheSecretOfANewWebhookOnce() {
        String created = WEBHOOK.replaceFirst("\\{", "{\"secret\":\"whsec_c2VjcmV0\",");
        api.responses("POST /v1/webhooks", created);

        assertThat(run("webhooks", "add", "orders", "https://example.com/hook").out())
                .isEqualTo("""
                WEBHOOK  STATE   BACKLOG  IN FLIGHT  DELAYED  DEAD  ENDPOINT
                orders   active        2          1        3     4  example.com/hook
                signing secret: whsec_c2VjcmV0
                """);
    }

    @Test
    void shouldAddAWebhookWithTheSettingsOfAGroupAndPrintItsWarnings() {
        api.responses("POST /v1/webhooks", WEBHOOK.replaceFirst("\\{", "{\"warnings\":[\"no table public.ordres\"],"));

        CliRun run =
                run("webhooks", "add", "orders", "http://a/", "--mode", "rows", "--backfill", "--max-deliveries", "3");

        assertThat(api.asked().get(0)).contains("\"mode\":\"rows\"", "\"backfill\":true", "\"max_deliveries\":3");
        assertThat(run.err()).contains("warning: no table public.ordres");
    }

    @Test
    void shouldSetAndRemoveProxyAndClientCertificate() throws IOException {
        api.responses("GET /health/live", "{\"status\":\"ok\"}").responses("PATCH /v1/webhooks/orders", WEBHOOK);
        String proxy = "@" + Files.writeString(home.resolve("proxy"), "http://me:pw@proxy:3128\n");
        String certificate = Files.writeString(home.resolve("crt"), "CRT\n").toString();
        String key = Files.writeString(home.resolve("key"), "KEY\n").toString();

        run("webhooks", "update", "orders", "--proxy", proxy, "--client-certificate", certificate, "--client-key", key);
        run("webhooks", "update", "orders", "--proxy", "default", "--client-certificate", "none");

        assertThat(api.asked())
                .filteredOn(request -> request.startsWith("PATCH"))
                .containsExactly(
                        "PATCH /v1/webhooks/orders {\"proxy\":\"http://me:pw@proxy:3128\","
                                + "\"client_certificate\":{\"certificate\":\"CRT\",\"key\":\"KEY\"}}",
                        "PATCH /v1/webhooks/orders {\"proxy\":null,\"client_certificate\":null}");
        assertThat(run("webhooks", "update", "orders", "--client-key", key).exitCode())
                .isEqualTo(ExitCode.USAGE);
    }

    @Test
    void shouldSayWhatItDeleted() {
        api.responses("GET /v1/webhooks/orders", WEBHOOK).responses("DELETE /v1/webhooks/orders", "204");

        assertThat(run("webhooks", "rm", "orders").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(api.asked()).isEmpty();
        assertThat(run("webhooks", "rm", "orders", "--yes").err())
                .isEqualTo("deleted orders with its group and signing secret"
                        + " (backlog: 2, in flight or delayed: 4, dead letters: 4)\n");
    }

    @Test
    void shouldFitLongNamesAndUrlsInto80Columns() {
        String other = WEBHOOK.replace("orders", "invoices-to-erp").replace("/hook", "/hook".repeat(30));
        api.responses("GET /v1/webhooks", "{\"webhooks\":[" + WEBHOOK + "," + other + "]}");

        assertThat(run("webhooks", "list").out()).isEqualTo("""
                WEBHOOK          STATE   BACKLOG  IN FLIGHT  DELAYED  DEAD  ENDPOINT
                orders           active        2          1        3     4  example.com/hook
                invoices-to-erp  active        2          1        3     4  example.com/hook/...
                """);
    }

    @Test
    void shouldExplainEachResultOfTheAttemptsOnceWithin80Columns() {
        String common = "{\"at\":\"2026-11-21T10:00:00.123Z\",\"events\":[\"01M7YRRTBV000G0000000004K7\"],"
                + "\"delivery_count\":12,\"failed\":1,\"took\":\"15003ms\",";
        String moved =
                common + "\"status\":301,\"body\":\"Moved\",\"headers\":{\"location\":\"https://example.com/new\"}}";
        String refused =
                common + "\"body\":\"\",\"failure\":\"shop.test has the address 127.0.0.1, which is not public;"
                        + " webhooks.allowed_networks can allow it\"}";
        api.responses(
                "GET /v1/webhooks/orders/attempts", "{\"attempts\":[" + moved + "," + moved + "," + refused + "]}");

        assertThat(run("webhooks", "attempts", "orders").out()).isEqualTo("""
                AT (UTC)         FIRST EVENT                 TRY  FAILED  RESULT    TOOK
                Nov 21 10:00:00  01M7YRRTBV000G0000000004K7   12  1/1     HTTP 301  15003ms
                Nov 21 10:00:00  01M7YRRTBV000G0000000004K7   12  1/1     HTTP 301  15003ms
                Nov 21 10:00:00  01M7YRRTBV000G0000000004K7   12  1/1     none      15003ms

                HTTP 301, last at Nov 21 10:00:00
                  location: https://example.com/new
                  answer: Moved

                No response, last at Nov 21 10:00:00
                  failure: shop.test has the address 127.0.0.1, which is not public;
                    webhooks.allowed_networks can allow it
                """);
    }

    @Test
    void shouldListTheFilesOfAnArchiveAsItsAttempts() {
        String common = "{\"at\":\"2026-11-21T10:00:00Z\",\"events\":[],\"failed\":0,\"took\":\"9ms\",\"body\":\"\",";
        api.responses(
                "GET /v1/sinks/lake/attempts",
                "{\"attempts\":[" + common + "\"failure\":\"the disk is full\"}," + common
                        + "\"file\":{\"name\":\"f\",\"start\":\"4\",\"until\":\"9\",\"events\":5,\"bytes\":700}}]}");

        assertThat(run("sinks", "attempts", "lake").out())
                .containsPattern("10:00:00 +- +- +failed +9ms")
                .containsPattern("10:00:00 +4 +5 +written +9ms")
                .contains("failure: the disk is full");
    }

    /** An answer is the text of a stranger. */
    @Test
    void shouldListAttemptsWithAnswersAsPlainText() {
        api.responses(
                "GET /v1/webhooks/orders/attempts",
                "{\"attempts\":[{\"at\":\"2026-11-21T10:00:00Z\",\"events\":[\"01H\"],\"delivery_count\":2,\"failed\":1,"
                        + "\"status\":500,\"failure\":null,\"took\":\"12ms\",\"body\":\"no\\u001b[2J\\nway\"}]}");

        assertThat(run("webhooks", "attempts", "orders").out())
                .doesNotContain("\u001b")
                .contains("HTTP 500");
    }
}
