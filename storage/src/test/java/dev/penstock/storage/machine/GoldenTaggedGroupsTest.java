package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.kv.KeyRange;
import org.junit.jupiter.api.Test;

/** Groups that are created with tags, in the log and in the state, byte for byte. */
class GoldenTaggedGroupsTest {

    private static final GoldenRun RUN =
            GoldenRun.retired("tagged-groups-v1.txt", new KeyRange(new byte[] {0x0d}, new byte[] {0x0e}));

    @Test
    void shouldTagOnlyTheGroupThatTheCommandCreates() {
        assertThat(RUN.checkReading())
                .filteredOn(line -> line.startsWith("ROW "))
                .singleElement()
                .asString()
                .startsWith("ROW 0d00000002");
    }
}
