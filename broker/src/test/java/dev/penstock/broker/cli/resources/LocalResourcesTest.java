package dev.penstock.broker.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class LocalResourcesTest {
    @TempDir
    Path directory;

    @Test
    void shouldNeedAndKeepNothingOfTheConnectionOfASource() throws IOException {
        ObjectNode read = read(
                "sources: [{name: shop, url: 'postgresql://${WHO}@production/shop', password: {file: none}, slot: production, bigint: text}]");

        assertThat(read.at("/resources/0/members/bigint").asText()).isEqualTo("text");
        assertThat(read.toString()).doesNotContain("production", "password");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            --destination a=ADDRESS | webhooks: [{name: a, url: 'http://localhost:8000/hook'}]
            --destination a=ADDRESS | webhooks: [{name: a, url: '${HOOK}', secret: {file: none}}]
            --destination a=ADDRESS | sinks: [{name: a, type: postgres, database: 'postgresql://me@127.0.0.1/copy'}]
            NONE is missing         | keys: [{id: app, scopes: [admin], secret: {env: NONE, optional: true}}]
            """)
    void shouldLeaveOutWhatIsNotNamedAndSayWhy(String why, String file) throws IOException {
        ObjectNode read = read(file);

        assertThat(read.path("resources")).isEmpty();
        assertThat(read.path("notes").toString()).contains("is left out", why);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '"', textBlock = """
            url       | http://localhost/a            | webhooks: [{name: a, url: '${HOOK}', proxy: 'http://production:3128'}]
            url       | http://localhost/a            | sinks: [{name: a, type: webhook, endpoint: 'https://production/a'}]
            brokers/0 | localhost:9092                | sinks: [{name: a, type: kafka, brokers: ['production:9092', 'production:9093']}]
            database  | postgresql://me:x@localhost/a | sinks: [{name: a, type: postgres, database: 'postgresql://me@production/a', password: {env: NONE}}]
            endpoint  | nats://localhost:4222         | sinks: [{name: a, type: nats, endpoint: 'nats://production:4222'}]
            queue_url | http://localhost/1/a          | sinks: [{name: a, type: sqs, queue_url: 'https://production/1/a', endpoint: 'https://production'}]
            topic_arn | arn:aws:sns:us-east-1:123456789012:a | sinks: [{name: a, type: sns, topic_arn: 'arn:aws:sns:us-east-1:123456789012:production'}]
            """)
    void shouldKeepNoAddressOfTheFileBesideANamedOne(String member, String address, String file) throws IOException {
        ObjectNode read = read(file, Map.of("a", address));

        assertThat(read.at("/resources/0/members/" + member).asText()).isEqualTo(address);
        assertThat(read.toString()).doesNotContain("production");
    }

    @Test
    void shouldRefuseADestinationThatCannotRun() {
        String file = "webhooks: [{name: a, url: 'https://production/a', secret: {env: NONE}}]";

        assertThatThrownBy(() -> read(file, Map.of("b", "http://localhost/")))
                .hasMessageContaining("no webhook or sink b");
        assertThatThrownBy(() -> read(file, Map.of("a", "http://localhost/"))).hasMessageContaining("NONE is not set");
    }

    @Test
    void shouldNameTheLinesOfMistakes() {
        assertThatThrownBy(() -> read("sources: [{name: a}, {name: b}]\ngroups: [{name: g, fliter: {}}]"))
                .hasMessageContainingAll(":1: sources[1]: expected one source", ":2: groups[0].fliter");
    }

    private ObjectNode read(String text) throws IOException {
        return read(text, Map.of());
    }

    private ObjectNode read(String text, Map<String, String> destinations) throws IOException {
        return LocalResources.read(
                Files.writeString(directory.resolve("resources.yaml"), text), Map.of(), destinations);
    }
}
