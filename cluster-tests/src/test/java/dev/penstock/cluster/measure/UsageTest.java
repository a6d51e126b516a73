package dev.penstock.cluster.measure;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

class UsageTest {

    @Test
    void shouldReadTheTimesAfterANameWithBlanksAndBrackets() {
        assertThat(Usage.cpuMicrosIn("7 (a (b) c) S 1 7 7 0 -1 4194304 90 80 70 60 1000 200 30 4 20 0 1"))
                .isEqualTo(12_340_000);
    }
}
