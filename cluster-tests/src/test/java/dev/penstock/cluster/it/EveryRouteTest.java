package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import dev.penstock.cluster.it.EveryRoute.Call;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Shows without a cluster that {@link EveryRoute} lacks a new route. */
class EveryRouteTest {
    private final JsonNode document;

    EveryRouteTest() throws IOException {
        document = new YAMLMapper().readTree(Path.of("../broker/openapi.yaml").toFile());
    }

    private List<Call> calls() {
        return new EveryRoute(document, 1).about(0, "0", EveryRoute.names("main", "copy", "hook", "first"));
    }

    @Test
    void shouldHaveARequestForEachRouteThatReadsEvents() {
        assertThat(calls()).extracting(Call::path).contains("/v1/filters/test", "/v1/groups/held/seek");
    }

    @Test
    void shouldNameARouteForWhichItHasNoRequest() {
        document.withObjectProperty("paths")
                .putObject("/v1/novelties")
                .putObject("post")
                .putObject("responses");

        assertThatThrownBy(this::calls).hasMessageContainingAll("needs a request", "/v1/novelties");
    }
}
