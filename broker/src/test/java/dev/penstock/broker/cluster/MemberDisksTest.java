package dev.penstock.broker.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.ports.DiskReport;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Each node has a {@code storage.min_free} of 100 MiB. */
class MemberDisksTest {

    private static final long MIB = 1 << 20;
    private static final Set<String> ALL = Set.of("n1", "n2", "n3");
    private static final DiskReport LARGE = disk(500 * MIB, 300 * MIB);
    private static final DiskReport SMALL = disk(200 * MIB, 300 * MIB);
    private static final DiskReport UNMEASURED = disk(150 * MIB, -1);

    private final MemberDisks disks = new MemberDisks();

    private static DiskReport disk(long freeBytes, long dataBytes) {
        return new DiskReport(900 * MIB, freeBytes, dataBytes, 100 * MIB, false, OptionalLong.empty());
    }

    @Test
    void shouldTakeTheSmallestOfTheMeasuredDisks() {
        disks.update(ALL, Map.of("n1", UNMEASURED));
        assertThat(disks.smallestBytes()).isEmpty();

        disks.update(ALL, Map.of("n1", UNMEASURED, "n2", LARGE, "n3", SMALL));
        assertThat(disks.smallestBytes()).hasValue(400 * MIB);
    }

    @Test
    void shouldCountANodeThatIsDownUntilItIsRemoved() {
        disks.update(ALL, Map.of("n1", LARGE, "n3", SMALL));

        disks.update(ALL, Map.of("n1", LARGE));
        assertThat(disks.smallestBytes()).hasValue(400 * MIB);

        disks.update(Set.of("n1", "n2"), Map.of("n1", LARGE));
        assertThat(disks.smallestBytes()).hasValue(700 * MIB);
    }

    @Test
    void shouldLeaveRoomForTheNewestEventsWhileAnotherProgramFillsADisk() {
        disks.update(ALL, Map.of("n1", LARGE, "n2", disk(MIB, 30 * MIB)));
        assertThat(disks.smallestBytes()).hasValue(16 * MIB);

        disks.update(ALL, Map.of("n1", LARGE, "n2", LARGE));
        assertThat(disks.smallestBytes()).hasValue(700 * MIB);
    }
}
