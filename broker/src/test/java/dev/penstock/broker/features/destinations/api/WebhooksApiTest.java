package dev.penstock.broker.features.destinations.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.httpclient.ClientCertificate;
import dev.penstock.base.httpclient.EndpointProxy;
import dev.penstock.base.httpclient.EndpointRequest;
import dev.penstock.base.httpclient.EndpointTransport;
import dev.penstock.base.text.Ulid;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.base.tls.CertificateAuthority.Issued;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.RawClient;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.StartPosition;
import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.UUID;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class WebhooksApiTest {

    private static final String ALL_TABLES = "\"filter\":{\"tables\":[\"*.*\"]}";
    private static final String HOOK =
            "{\"name\":\"hook\",\"url\":\"https://example.com/hook\",\"headers\":{\"Authorization\":\"Bearer s3cret\"},"
                    + ALL_TABLES + "}";

    private TestNode node;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        node = TestNode.start();
        client = node.connect();
    }

    @AfterEach
    void stop() throws IOException {
        client.close();
        node.close();
    }

    private JsonNode call(int status, String method, String path, String body) throws IOException {
        RawClient.RawResponse response = client.call(method, "/v1/webhooks" + path, TestNode.ADMIN, body);
        assertThat(response.status()).as(response.text()).isEqualTo(status);
        return new ObjectMapper().readTree(response.text().isEmpty() ? "{}" : response.text());
    }

    @Test
    void shouldShowTheSigningSecretOnceAndHeadersNever() throws IOException {
        JsonNode created = call(201, "POST", "", HOOK);
        JsonNode shown = call(200, "GET", "/hook", "");

        assertThat(created.path("secret").asText()).startsWith("whsec_");
        assertThat(shown.has("secret")).isFalse();
        assertThat(shown.path("headers").toString()).isEqualTo("[\"authorization\"]");
        assertThat(created + call(200, "GET", "", "").toString() + shown).doesNotContain("s3cret");
        assertThat(call(200, "POST", "/hook/rotate-secret", "{}").path("secret").asText())
                .startsWith("whsec_")
                .isNotEqualTo(created.path("secret").asText());
    }

    @Test
    void shouldNotEndTheSecretInUseWhenARotationIsRepeated() throws IOException {
        call(201, "POST", "", HOOK);
        call(200, "POST", "/hook/rotate-secret", "{}");

        assertThat(call(409, "POST", "/hook/rotate-secret", "{}").path("detail").asText())
                .contains("--overlap 0");
        call(409, "PATCH", "/hook", "{\"secret\":\"whsec_" + "3".repeat(32) + "\"}");

        call(200, "POST", "/hook/rotate-secret", "{\"overlap\":0}");
        call(200, "POST", "/hook/rotate-secret", "{}");
    }

    @Test
    void shouldRetryAWebhookOrItsGroupAndRefuseBadInput() throws IOException {
        call(201, "POST", "", HOOK);
        client.call("POST", "/v1/groups", TestNode.ADMIN, "{\"name\":\"workers\"}");

        assertThat(call(200, "POST", "/hook/retry-now", "")).hasToString("{\"retried\":0}");
        assertThat(client.call("POST", "/v1/groups/workers/retry-now", TestNode.ADMIN, "{\"offset\":7}")
                        .text())
                .isEqualTo("{\"retried\":0}");
        call(400, "POST", "/hook/retry-now", "{\"offset\":\"-1\"}");
        call(400, "POST", "/hook/retry-now", "{\"offsets\":[1]}");
        call(404, "POST", "/workers/retry-now", "{}");
    }

    @Test
    void shouldChangeWhatIsNamedAndRemoveHeaders() throws IOException {
        call(201, "POST", "", HOOK);

        JsonNode changed = call(
                200, "PATCH", "/hook", "{\"timeout\":\"5s\",\"headers\":{\"authorization\":null,\"x-tenant\":\"7\"}}");

        assertThat(changed.path("timeout").asText()).isEqualTo("5s");
        assertThat(changed.path("url").asText()).isEqualTo("https://example.com/hook");
        assertThat(changed.path("headers").toString()).isEqualTo("[\"x-tenant\"]");
        call(200, "POST", "/hook/test", "{}");
        assertThat(node.webhooks.requests.remove().headers())
                .containsEntry("x-tenant", "7")
                .doesNotContainKey("authorization");
    }

    @Test
    void shouldTestAnEndpointWithoutSavingIt() throws IOException {
        JsonNode tested = call(
                200,
                "POST",
                "/test",
                "{\"url\":\"https://example.com/new\",\"method\":\"PUT\",\"headers\":{\"X-Tenant\":\"7\"}}");

        assertThat(tested.path("ok").asBoolean()).isTrue();
        assertThat(node.webhooks.requests).singleElement().satisfies(request -> {
            assertThat(request.method()).isEqualTo("PUT");
            assertThat(request.headers()).containsEntry("x-tenant", "7").containsKey("webhook-signature");
        });
        assertThat(call(200, "GET", "", "").path("webhooks")).isEmpty();
        call(400, "POST", "/test", "{\"url\":\"javascript:alert(1)\"}");
        call(400, "POST", "/test", "{}");
    }

    @Test
    void shouldKeepProxyCertificateAndLongTimeoutUntilTheyAreChanged() throws IOException {
        // given
        Issued issued = CertificateAuthority.create("own", Instant.now()).issue("orders", Instant.now());
        String both = issued.key() + issued.certificate();
        call(201, "POST", "", "{\"name\":\"other\",\"url\":\"https://example.com/other\"," + ALL_TABLES + "}");
        call(201, "POST", "", HOOK);
        call(200, "PATCH", "/hook", "{\"proxy\":\"http://me:s3cret@proxy:3128\",\"timeout\":\"20m\"}");
        call(200, "PATCH", "/hook", certificate(both, both));

        // when
        call(200, "POST", "/hook/pause", "{\"reason\":1}");
        call(200, "POST", "/hook/resume", "null");
        call(200, "POST", "/hook/rotate-secret", "{}");
        JsonNode kept = call(200, "PATCH", "/hook", "{\"batch_size\":5}");
        call(200, "POST", "/hook/test", "{}");
        call(200, "POST", "/other/test", "{\"reason\":1}");

        // then
        assertThat(kept.path("proxy").asText()).isEqualTo("http://proxy:3128");
        assertThat(kept.path("timeout").asText()).isEqualTo("1200s");
        assertThat(kept.path("client_certificate").path("subject").asText()).isEqualTo("CN=orders");
        assertThat(call(200, "GET", "", "").toString()).doesNotContain("s3cret", "PRIVATE");
        EndpointRequest request = node.webhooks.requests.remove();
        assertThat(request.timeoutMillis()).isEqualTo(1_200_000);
        assertThat(request.transport().proxy()).isEqualTo(EndpointProxy.parse("http://me:s3cret@proxy:3128"));
        assertThat(request.transport().clientCertificate()).contains(ClientCertificate.of(both, both));
        assertThat(node.webhooks.requests.remove().transport()).isEqualTo(EndpointTransport.DEFAULT);

        // when, then
        assertThat(call(200, "PATCH", "/hook", "{\"proxy\":\"none\"}")
                        .path("proxy")
                        .asText())
                .isEqualTo("none");
        call(200, "PATCH", "/hook", "{\"proxy\":null,\"client_certificate\":null,\"timeout\":\"5s\"}");
        call(200, "POST", "/hook/test", "{}");
        assertThat(node.webhooks.requests.element().transport()).isEqualTo(EndpointTransport.DEFAULT);
        assertThat(node.webhooks.requests.element().timeoutMillis()).isEqualTo(5_000);
    }

    @Test
    void shouldRefuseAClientCertificateThatCannotBeUsed() throws IOException {
        CertificateAuthority authority = CertificateAuthority.create("own", Instant.now());
        Issued issued = authority.issue("orders", Instant.now());
        call(201, "POST", "", HOOK);

        assertThat(refusal(issued.certificate(), authority.keyPem())).contains("the key of the first certificate");
        assertThat(refusal(issued.key(), issued.key())).contains("'client_certificate.certificate'");
        assertThat(refusal(issued.certificate(), issued.key().replace("PRIVATE", "EC PRIVATE")))
                .contains("openssl pkcs8");
        assertThat(refusal(issued.certificate().repeat(100), issued.key())).contains("at most 32768 bytes");
    }

    private String refusal(String certificate, String key) throws IOException {
        return call(400, "PATCH", "/hook", certificate(certificate, key))
                .path("detail")
                .asText();
    }

    private static String certificate(String certificate, String key) throws IOException {
        return new ObjectMapper()
                .writeValueAsString(Map.of("client_certificate", Map.of("certificate", certificate, "key", key)));
    }

    @Test
    void shouldShowInAnAttemptWhyABatchWasNotAcknowledged() throws IOException {
        node.webhooks.headers = Map.of("content-encoding", "br");
        call(201, "POST", "", "{\"name\":\"hook\",\"url\":\"http://a/\",\"batch_size\":10," + ALL_TABLES + "}");

        node.webhooks.events.insert(Events.ORDERS, 1);

        await().until(() -> !node.webhooks.sinks.attempts("hook").isEmpty());
        JsonNode attempt =
                call(200, "GET", "/hook/attempts", "").path("attempts").path(0);
        assertThat(attempt.path("status").asInt()).isEqualTo(200);
        assertThat(attempt.path("failed").asInt()).isEqualTo(1);
        assertThat(attempt.path("failure").asText()).contains("asked for identity");
        assertThat(attempt.path("headers").toString()).isEqualTo("{\"content-encoding\":\"br\"}");
    }

    @Test
    void shouldRefuseABackfillWhoseRowsTheFilterLeavesOut() throws IOException {
        String body =
                "{\"name\":\"hook\",\"url\":\"http://a/\",\"backfill\":true,\"filter\":{\"tables\":[\"*.*\"],\"actions\":[\"insert\"]}}";

        assertThat(call(400, "POST", "", body).path("detail").asText()).contains("\"read\" in 'filter.actions'");
        assertThat(call(200, "GET", "", "").path("webhooks")).isEmpty();
    }

    @Test
    void shouldFindTheAttemptsOfAnEvent() throws IOException {
        call(201, "POST", "", "{\"name\":\"hook\",\"url\":\"http://a/\"," + ALL_TABLES + "}");
        node.webhooks.events.insert(Events.ORDERS, 2);
        await().until(() ->
                call(200, "GET", "/hook/attempts", "").path("attempts").size() == 2);
        String ulid = node.webhooks.sinks.attempts("hook").get(0).events().get(0);
        UUID id = Ulid.parse(ulid).orElseThrow();

        for (String form : List.of(ulid, ulid.toLowerCase(Locale.ROOT), "" + id, "" + id.getLeastSignificantBits())) {
            assertThat(call(200, "GET", "/hook/attempts?event=" + form, "").path("attempts"))
                    .as(form)
                    .singleElement()
                    .satisfies(attempt -> assertThat(attempt.toString()).contains(ulid));
        }
        assertThat(call(400, "GET", "/hook/attempts?event=nonsense", "")
                        .path("detail")
                        .asText())
                .contains("id or offset", "nonsense");
    }

    @Test
    void shouldPauseResumeAndDelete() throws IOException {
        call(201, "POST", "", HOOK);

        assertThat(call(200, "POST", "/hook/pause", "{}").path("state").asText())
                .isEqualTo("paused");
        assertThat(call(200, "POST", "/hook/resume", "{}").path("state").asText())
                .isEqualTo("active");
        call(204, "DELETE", "/hook", "");
        assertThat(call(404, "GET", "/hook", "").path("code").asText()).isEqualTo("UNKNOWN_GROUP");
    }

    @Test
    void shouldTakeAHostWithAnUnderscore() throws IOException {
        JsonNode made = call(
                201,
                "POST",
                "",
                "{\"name\":\"hook\",\"url\":\"http://shop_mailer_1:8080/hook?a=b\"," + ALL_TABLES + "}");

        assertThat(made.path("url").asText()).isEqualTo("http://shop_mailer_1:8080/hook?a=b");
    }

    @Test
    void shouldRefuseANameThatIsTaken() throws IOException {
        call(201, "POST", "", HOOK);

        assertThat(call(409, "POST", "", HOOK).path("code").asText()).isEqualTo("GROUP_EXISTS");
    }

    @Test
    void shouldReturnANewSecretEvenIfNothingElseCanBeRead() throws IOException {
        node.readers.close();

        assertThat(call(201, "POST", "", HOOK).path("secret").asText()).startsWith("whsec_");
        assertThat(call(200, "POST", "/hook/rotate-secret", "{}").path("secret").asText())
                .startsWith("whsec_");
    }

    @Test
    void shouldRefuseADeadLetterGroupThatDoesNotAllowIt() throws IOException {
        node.webhooks
                .groups
                .create(
                        "dead",
                        "main",
                        new StartPosition.Latest(),
                        GroupConfig.defaults(),
                        new TreeMap<>(),
                        GroupParts.ofAttributes(
                                new TreeMap<>(Map.of("RedriveAllowPolicy", "{\"redrivePermission\":\"denyAll\"}"))))
                .join();

        JsonNode problem = call(
                400,
                "POST",
                "",
                "{\"name\":\"hook\",\"url\":\"http://a/\",\"max_deliveries\":2,\"dead_letter_group\":\"dead\","
                        + ALL_TABLES + "}");

        assertThat(problem.path("detail").asText()).contains("RedriveAllowPolicy of 'dead'");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            quoteCharacter = '`',
            value = {
                "\"url\":\"ftp://example.com/\"                                    | 'url'",
                "\"url\":\"https://user:pw@example.com/\"                          | 'headers'",
                "\"url\":\"https://example.com/#a\"                                | fragment",
                "\"url\":\"/hook\"                                                 | 'url'",
                "\"url\":\"http://a/\",\"batch_size\":0                            | 'batch_size'",
                "\"url\":\"http://a/\",\"timeout\":\"61m\"                         | 'timeout'",
                "\"url\":\"http://a/\",\"timeout\":0                               | 'timeout'",
                "\"url\":\"http://a/\",\"method\":\"GET\"                          | 'method'",
                "\"url\":\"http://a/\",\"format\":\"xml\"                          | 'format'",
                "\"url\":\"http://a/\",\"headers\":{\"Host\":\"b\"}                | 'Host'",
                "\"url\":\"http://a/\",\"headers\":{\"a\":\"b\\r\\nc: d\"}         | header 'a'",
                "\"url\":\"http://a/\",\"headers\":{\"a\":7}                       | header 'a'",
                "\"url\":\"http://a/\",\"visibility_timeout\":\"1m\"               | 'timeout'",
                "\"url\":\"http://a/\",\"proxy\":\"socks5://me:s3cret@p\"          | 'proxy'",
                "\"url\":\"http://a/\",\"proxy\":\"http://me:s3cret#1@p\"          | percent-encoded",
                "\"url\":\"http://a/\",\"proxy\":\"p:3128\"                        | 'proxy'",
                "\"url\":\"http://a/\",\"proxy\":\"\"                              | 'proxy'",
                "\"url\":\"http://a/\",\"client_certificate\":{\"key\":\"s3cret\"} | client_certificate.certificate",
                "\"url\":\"http://a/\",\"concurency\":1                            | concurency",
            })
    void shouldRefuseBadSettingsByName(String settings, String expected) throws IOException {
        JsonNode problem = call(400, "POST", "", "{\"name\":\"hook\"," + settings + "}");

        assertThat(problem.path("detail").asText()).contains(expected).doesNotContain("s3cret");
        assertThat(call(200, "GET", "", "").path("webhooks")).isEmpty();
    }
}
