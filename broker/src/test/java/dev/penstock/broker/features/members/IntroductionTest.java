package dev.penstock.broker.features.members;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.raft.members.NodeAddress;
import dev.penstock.raft.start.PeerReport;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import org.junit.jupiter.api.Test;

class IntroductionTest {

    private static final UUID ID = new UUID(1, 2);
    private static final PeerReport REPORT =
            new PeerReport(PeerReport.State.FORMED, "c1", "n1", ID, Map.of("n1", ID), ID);
    private static final Introduction AT_40 = new Introduction(
            REPORT,
            5,
            4,
            Optional.of(new NodeAddress("[::1]:7800", "[::1]:7900")),
            true,
            false,
            40,
            List.of("n1-a", "n2-b"),
            Optional.of("n2"));

    @Test
    void shouldBeReadByThisVersionAndAsAReportByTheReleases() {
        assertThat(Introduction.decode(AT_40.encode())).isEqualTo(AT_40);
        assertThat(KeyValueLines.report(AT_40.encode())).isEqualTo(REPORT);
    }

    @Test
    void shouldShowARemovalOnlyByALaterConfiguration() {
        assertThat(AT_40.showsRemovalOf("n3-c", 39)).isTrue();
        assertThat(AT_40.showsRemovalOf("n2-former", 39)).isTrue();
        assertThat(AT_40.showsRemovalOf("n2-b", 39)).isFalse();
        assertThat(AT_40.showsRemovalOf("n3-c", 40)).isFalse();
    }

    @Test
    void shouldShowNoRemovalIfItComesFromARelease() {
        Introduction released = Introduction.decode(KeyValueLines.encode(REPORT));

        assertThat(released.showsRemovalOf("n3-c", -1)).isFalse();
    }
}
