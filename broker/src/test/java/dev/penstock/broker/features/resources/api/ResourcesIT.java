package dev.penstock.broker.features.resources.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import com.standardwebhooks.Webhook;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.base.tls.CertificateAuthority.Issued;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.client.PenstockClient;
import dev.penstock.testkit.OnSharedCluster;
import dev.penstock.testkit.TestCluster;
import dev.penstock.testkit.TestEndpoint;
import dev.penstock.testkit.TestPostgres;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A document with a new source, on three real nodes that all apply it at once, as they do at a start. */
@Tag("slow")
@OnSharedCluster
class ResourcesIT {

    private static final String SECRET = "whsec_" + "A".repeat(32);

    @Test
    void shouldKeepEverySecretOutOfABackupAndUndoNoRotation(TestCluster cluster, @TempDir Path backups)
            throws Exception {
        try (TestEndpoint endpoint = new TestEndpoint()) {
            Issued issued = CertificateAuthority.create("own", Instant.now()).issue("orders", Instant.now());
            String signing = "whsec_" + "planted0".repeat(4);
            cluster.postgres()
                    .execute("create role planter superuser login password 'planted-role'", "create database copy");
            ObjectNode document = (ObjectNode) new YAMLMapper().readTree("""
                sources: [{name: vault, url: '%s'}]
                keys: [{id: vault, scopes: [monitor], secret: planted-secret-of-a-key}]
                webhooks:
                  - {name: visible, stream: vault, url: 'https://%3$s/planted-path?code=planted-query', secret: %s,
                     filter: {tables: [public.notes]}, headers: {authorization: planted-header}, proxy: 'http://me:planted-proxy@%3$s'}
                sinks:
                  - {name: index, stream: vault, type: meilisearch, mirror: true, filter: {tables: [public.notes]},
                     endpoint: 'http://%3$s/planted-prefix', api_key: planted-key}
                  - {name: topic, stream: vault, type: sns, filter: {tables: [public.notes]}, topic_arn: 'arn:aws:sns:us-east-1:123456789012:t.fifo',
                     endpoint: 'http://%3$s', access_key_id: id, secret_access_key: planted-aws}
                  - {name: copy, stream: vault, type: postgres, filter: {tables: [public.notes]},
                     database: '%4$s', create_tables: true}
                """.formatted(
                            cluster.postgres().url("planter:planted-role", TestPostgres.DATABASE),
                            signing,
                            URI.create(endpoint.url("/")).getAuthority(),
                            cluster.postgres().url("planter:planted-role", "copy")));
            document.withObject("/webhooks/0").put("client_certificate", issued.key() + issued.certificate());
            PenstockClient client = cluster.client();
            client.resources().apply(document, false, false);
            client.webhooks().rotateSecret("visible", Duration.ofHours(1));
            client.rotateKey("vault", Duration.ofHours(1));

            CliRun backup = CliRun.of(
                    new CliEnvironment(
                            Map.of(
                                    "PENSTOCK_URL",
                                    cluster.urls().getFirst().toString(),
                                    "PENSTOCK_TOKEN",
                                    cluster.token()),
                            backups),
                    "backup",
                    "create",
                    backups.toString());

            assertThat(backup.exitCode()).as(backup.err()).isZero();
            StringBuilder bytes = new StringBuilder();
            try (Stream<Path> files = Files.walk(backups)) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    bytes.append(Files.readString(file, StandardCharsets.ISO_8859_1));
                }
            }
            assertThat(Pattern.compile("planted[\\w-]*|PRIVATE KEY|visible")
                            .matcher(bytes)
                            .results()
                            .map(MatchResult::group))
                    .containsOnly("visible");
            assertThat(cluster.get(0, "/v1/webhooks/visible")).contains("/planted-path?code=planted-query");
            assertThat(cluster.get(0, "/v1/sinks/index"))
                    .as("not in its address")
                    .containsOnlyOnce("/planted-prefix");
            cluster.postgres().execute("alter role planter password 'rotated'");
            assertThat(cluster.send(0, "PATCH", "/v1/sources/vault", "{\"password\":\"rotated\"}")
                            .statusCode())
                    .isEqualTo(200);
            assertThatThrownBy(() -> client.resources().apply(document, false, false))
                    .hasMessageContainingAll(
                            "sources[0]",
                            "keys[0]: give the file the present secret",
                            "webhooks[0]: give the file the present value of 'secret'");
            cluster.deleteSource("vault");
            client.revokeKey("vault", false);
        }
    }

    @Test
    void shouldApplyEachChangeOnceAndSignWithTheSuppliedSecret(TestCluster cluster) throws Exception {
        try (TestEndpoint endpoint = new TestEndpoint()) {
            cluster.postgres()
                    .execute("insert into notes values (1, 'private')", "grant select on notes to " + TestCluster.ROLE);
            ObjectNode document = (ObjectNode) new YAMLMapper()
                    .readTree("""
                    sources: [{name: crm, url: '%s', password: %s}]
                    streams: [{name: crm, retention: {}}]
                    webhooks:
                      - {name: hook, stream: crm, url: '%s', secret: %s, backfill: true, filter: {tables: ['*.*']},
                         transform: {mask: {public.notes: [note]}}}
                    """.formatted(cluster.sourceUrl(), TestCluster.PASSWORD, endpoint.url("/"), SECRET));

            List<CompletableFuture<ObjectNode>> applied = IntStream.range(0, 3)
                    .mapToObj(node -> CompletableFuture.supplyAsync(
                            () -> cluster.client(node).resources().apply(document, false, false),
                            task -> new Thread(task).start()))
                    .toList();

            assertThat(applied).map(plan -> plan.join().path("changes").size()).containsExactlyInAnyOrder(3, 0, 0);
            TestEndpoint.Request delivery = await().atMost(TestCluster.TIMEOUT)
                    .until(endpoint::requests, all -> !all.isEmpty())
                    .get(0);
            assertThat(delivery.body()).contains("\"note\":\"***\"");
            new Webhook(SECRET).verify(delivery.body(), HttpHeaders.of(delivery.headers(), (name, value) -> true));
            ObjectNode exported = cluster.client(0).resources().export();
            assertThat(exported.toString()).doesNotContain(SECRET, TestCluster.PASSWORD);
            assertThat(cluster.client(1)
                            .resources()
                            .apply(exported, true, false)
                            .path("changes"))
                    .isEmpty();
        }
    }
}
