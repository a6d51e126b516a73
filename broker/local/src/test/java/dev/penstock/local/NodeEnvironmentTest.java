package dev.penstock.local;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class NodeEnvironmentTest {
    @Test
    void shouldKeepOnlyTheVariablesThatAreHarmlessAndTheNamedOnes() {
        NodeEnvironment environment = new NodeEnvironment(
                Set.of(
                        "PATH",
                        "AWS_PROFILE",
                        "PGHOST",
                        "PENSTOCK_SOURCE__URL",
                        "PENSTOCK_LOG__FORMAT",
                        "PENSTOCK_LOG__FILE"),
                List.of("PENSTOCK_LOG__FILE"));

        assertThat(String.join(" ", environment.around(List.of("penstock"))))
                .isEqualTo("env -u AWS_PROFILE -u PENSTOCK_SOURCE__URL -u PGHOST penstock");
        assertThat(environment.note().orElseThrow())
                .endsWith(": PENSTOCK_SOURCE__URL; to use one, add --node-env PENSTOCK_SOURCE__URL");
    }
}
