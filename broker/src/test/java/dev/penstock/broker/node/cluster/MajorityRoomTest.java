package dev.penstock.broker.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.DiskReport;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.junit.jupiter.api.Test;

/** The leader n1 has room. Each node has a {@code storage.min_free} of 100 MiB. */
class MajorityRoomTest {

    private static final long MIB = 1 << 20;

    private final MajorityRoom room = new MajorityRoom();

    private static DiskReport disk(long freeMib) {
        return new DiskReport(900 * MIB, freeMib * MIB, -1, 100 * MIB, freeMib < 100, OptionalLong.empty());
    }

    /** @param freeMib of the followers that answer, from n2 on */
    private Optional<String> refusal(int members, long... freeMib) {
        Map<String, DiskReport> disks = new HashMap<>();
        for (long free : freeMib) {
            disks.put("n" + (disks.size() + 2), disk(free));
        }
        return room.refusal(members, disks);
    }

    @Test
    void shouldGoOnWhileAMajorityHasRoom() {
        assertThat(refusal(1)).isEmpty();
        assertThat(refusal(3, 0, 500)).isEmpty();
        assertThat(refusal(5, 0, 0, 500, 500)).isEmpty();
    }

    @Test
    void shouldRefuseFromHalfOfMinFreeUntilAMajorityHasRoomAgain() {
        assertThat(refusal(3, 49, 50)).isEmpty();

        assertThat(refusal(3, 40, 49).orElseThrow()).contains("On node n2, 40.0 MiB are free", "until 110.0 MiB");
        assertThat(refusal(3, 40, 99)).isPresent();

        assertThat(refusal(3, 40, 110)).isEmpty();
    }

    @Test
    void shouldNotCountOnANodeThatIsDown() {
        assertThat(refusal(3, 500)).isEmpty();
        assertThat(refusal(3, 10)).isPresent();
    }

    @Test
    void shouldNotBlameTheDisksIfNobodyAnswers() {
        assertThat(refusal(3)).isEmpty();
    }
}
