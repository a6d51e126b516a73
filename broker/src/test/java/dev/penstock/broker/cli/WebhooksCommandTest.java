package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;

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
    void shouldShowTheSecretOfANewWebhookOnce() {
        String created = WEBHOOK.replaceFirst("\\{", "{\"secret\":\"whsec_c2VjcmV0\",");
        api.responses("POST /v1/webhooks", created);

        assertThat(run("webhooks", "add", "orders", "https://example.com/hook").out())
                .isEqualTo("""
                WEBHOOK  URL  STATE   BACKLOG  IN FLIGHT  DELAYED  DEAD LETTERS
                orders   ...  active        2          1        3             4
                  url: https://example.com/hook
                signing secret: whsec_c2VjcmV0
                """);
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
