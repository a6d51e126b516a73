package dev.penstock.peers.process;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("peers")
class UsageTest {

    @Test
    void shouldReadTheTimesAfterANameWithBlanksAndBrackets() {
        assertThat(Usage.cpuMicrosIn("7 (a (b) c) S 1 7 7 0 -1 4194304 90 80 70 60 1000 200 30 4 20 0 1"))
                .isEqualTo(12_340_000);
    }
}
