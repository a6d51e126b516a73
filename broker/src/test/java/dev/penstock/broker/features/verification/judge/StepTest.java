package dev.penstock.broker.features.verification.judge;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class StepTest {
    @Test
    void shouldDrawEachActionThatARouteOffers() throws IOException {
        List<String> ofConsumers =
                List.of("receive", "ack", "nack", "release", "reject", "retry-later", "extend", "discard", "replays");
        List<String> withoutNewEffect =
                List.of("wait", "test", "retry-now", "recover", "accept-gap", "accept-loss", "verification/cancel");

        List<String> actions = Pattern.compile(
                        "(?m)^  /v1/(?:sinks|groups)/\\{\\w+}/(\\S+):\\n(?:    .*\\n)*?    post:")
                .matcher(Files.readString(Path.of("openapi.yaml")))
                .results()
                .map(found -> found.group(1))
                .toList();

        assertThat(actions)
                .contains("skip")
                .isSubsetOf(Stream.of(Step.ACTIONS, ofConsumers, withoutNewEffect)
                        .flatMap(List::stream)
                        .toList());
    }
}
