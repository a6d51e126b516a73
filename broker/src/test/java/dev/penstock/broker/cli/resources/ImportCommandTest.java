package dev.penstock.broker.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.CliEnvironment;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ImportCommandTest {

    private static final String SEQUIN = "src/test/resources/sequin.yaml";

    @TempDir
    Path home;

    @Test
    void shouldConvertIntoAFileThatPlanAccepts() throws IOException {
        CliRun run = CliRun.of(home, "import", SEQUIN);

        JsonNode file = new YAMLMapper().readTree(run.out());
        assertThat(file.at("/sources/0/url").asText()).isEqualTo("postgresql://app%40corp@127.0.0.1:5432/shop");
        assertThat(file.at("/sources/0/password/env").asText()).isEqualTo("DB_PASSWORD");
        assertThat(file.at("/webhooks/0/url").asText()).isEqualTo("http://127.0.0.1:1/hooks/orders?v=2");
        assertThat(file.at("/webhooks/0/filter/where").asText())
                .isEqualTo("(record[\"status\"] == \"nil\" and record[\"paid_at\"] != null)");
        assertThat(file.at("/groups/0/filter/where").asText())
                .isEqualTo(
                        "(metadata.schema != 'public' or metadata.table != 'jobs') and record['name'] in ['O\\'Neil', '7']");
        assertThat(file.at("/groups/0/max_in_flight").asInt()).isEqualTo(50);
        assertThat(file.at("/sinks/0/key_columns/public.orders/0").asText()).isEqualTo("customer_id");
        try (ResourceNode cluster = new ResourceNode(home)) {
            file.findValuesAsText("env").forEach(name -> cluster.environment.put(name, "a-secret-that-is-long-enough"));
            CliRun plan = cluster.with(run.out(), "plan");
            assertThat(plan.out()).as(plan.err()).contains("6 changes planned.").doesNotContain("scrubbed");
        }
    }

    @Test
    void shouldListWhatItCannotConvertAndCopyNoSecret() {
        CliRun run = CliRun.of(new CliEnvironment(Map.of("DB_PASSWORD", "hunter2"), home), "import", SEQUIN);

        assertThat(run.exitCode()).isZero();
        assertThat(run.out() + run.err()).doesNotContain("hunter2");
        assertThat(run.out()).contains("#   - name: scrubbed");
        assertThat(run.err())
                .contains(
                        ":1: account: not converted",
                        "databases[0].pool_size: not converted",
                        "sinks[4].transform: the sink is commented out",
                        "sinks[5]: not converted, because Penstock has no sink of the type kinesis");
    }

    @Test
    void shouldKeepTheBodiesThatReceiversKnowAndTakeHeadersAsAMap() throws IOException {
        Path sequin = Files.writeString(home.resolve("sequin.yaml"), """
                http_endpoints:
                  - { name: api, url: "http://127.0.0.1:1", headers: { X-Team: billing }, encrypted_headers: { X-Pin: hunter2 } }
                functions:
                  - { name: row, type: path, path: record }
                sinks:
                  - { name: a, database: shop, destination: { type: webhook, http_endpoint: api } }
                  - { name: b, database: shop, destination: { type: webhook, http_endpoint: api, batch: false } }
                  - { name: c, database: shop, transform: row, destination: { type: webhook, http_endpoint: api } }
                  - { name: d, database: shop, destination: { type: sqs } }
                  - { name: e, database: shop, destination: { type: kafka, hosts: "127.0.0.1:1" } }
                """);

        JsonNode file = new YAMLMapper()
                .readTree(CliRun.of(home, "import", sequin.toString()).out());

        assertThat(file.findValuesAsText("format")).hasSize(4).containsOnly("sequin");
        assertThat(file.at("/webhooks/2/transform")).hasToString("{\"body\":\"record\"}");
        assertThat(file.path("webhooks"))
                .extracting(hook -> hook.path("envelope").asText())
                .containsExactly("data", "", "data");
        assertThat(file.at("/webhooks/0/headers"))
                .hasToString("{\"x-team\":\"billing\",\"x-pin\":{\"env\":\"ENDPOINT_API_X_PIN\"}}");
    }

    @Test
    void shouldConvertEveryTypeOfQueue() throws IOException {
        Path sequin = Files.writeString(home.resolve("sequin.yaml"), """
                sinks:
                  - { name: a, database: main, destination: { type: sqs, queue_url: "http://127.0.0.1:1/1/a.fifo", use_task_role: true } }
                  - name: b
                    database: main
                    destination: { type: sns, topic_arn: "arn:aws:sns:eu-west-1:123456789012:b", use_emulator: true,
                      emulator_base_url: "http://127.0.0.1:1", access_key_id: KEY, secret_access_key: hunter2 }
                  - { name: c, database: main, destination: { type: redis_stream, host: 127.0.0.1, port: 1, database: 2, stream_key: s, tls: true } }
                  - { name: d, database: main, destination: { type: redis_string, host: 127.0.0.1, port: 1, expire_ms: 2592000000, password: hunter2 } }
                  - { name: e, database: main, destination: { type: rabbitmq, host: 127.0.0.1, port: 1, exchange: x, virtual_host: /a b } }
                  - { name: f, database: main, destination: { type: nats, host: 127.0.0.1, port: 1, username: app, password: hunter2 } }
                  - { name: g, database: main, destination: { type: kafka, hosts: "127.0.0.1:1", sasl_mechanism: AWS_MSK_IAM } }
                """);

        CliRun run = CliRun.of(home, "import", sequin.toString());

        JsonNode file = new YAMLMapper().readTree(run.out());
        assertThat(run.out() + run.err()).doesNotContain("hunter2", "not converted");
        assertThat(file.findValuesAsText("endpoint")).contains("rediss://127.0.0.1:1/2", "amqp://127.0.0.1:1/%2Fa%20b");
        assertThat(file.at("/sinks/5/subject").asText()).startsWith("'sequin.main.' + metadata.schema");
        try (ResourceNode cluster = new ResourceNode(home)) {
            file.findValuesAsText("env").forEach(name -> cluster.environment.put(name, "a-secret"));
            CliRun plan = cluster.with(run.out(), "plan");
            assertThat(plan.out()).as(plan.err()).contains("7 changes planned.");
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            source.only_tables   | source: {only_tables: [orders]}
            source.tables        | source: {include_schemas: [public], tables: [orders]}
            row_filter           | row_filter: paid
            tables[0].actions    | tables: [{name: orders, actions: [insert]}]
            filters[0].negated   | filters: [{column_name: a, operator: is null, negated: true}]
            destination.filter   | destination: {type: sequin_stream, filter: paid}
            transform            | transform: partial
            source               | table: orders, source: {include_tables: [users]}
            """)
    void shouldNotConvertASinkWithAMemberThatMayNarrowWhatItGets(String key, String members) throws IOException {
        Path sequin = Files.writeString(home.resolve("sequin.yaml"), """
                functions: [{name: partial, type: path, path: record, without: [card]}]
                sinks:
                  - {name: narrow, database: shop, %s}
                  - {name: whole, database: shop, load_shedding_policy: pause_on_full, destination: {type: sequin_stream}}
                """.formatted(
                        members.contains("destination") ? members : members + ", destination: {type: sequin_stream}"));

        CliRun run = CliRun.of(home, "import", sequin.toString());

        JsonNode groups = new YAMLMapper().readTree(run.out()).path("groups");
        assertThat(groups.findValuesAsText("name")).containsExactly("whole");
        assertThat(groups.at("/0/filter/tables")).hasToString("[\"*.*\"]");
        assertThat(run.err()).contains("sinks[0]." + key + ": the sink is commented out, because");
    }

    @Test
    void shouldReportAllMistakesAndPrintNoFile() throws IOException {
        Path file = Files.writeString(
                home.resolve("sequin.yaml"), "databases:\n  - name: a\n    hostname: ${HOST}\nsinks: 3\n");

        CliRun run = CliRun.of(home, "import", file.toString());

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.out()).isEmpty();
        assertThat(run.err())
                .contains(
                        ":2: databases[0].database: required",
                        ":3: databases[0].hostname:",
                        ":4: sinks: expected a list");
    }
}
