package dev.penstock.broker.features.health;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.status.DiskSpeed;
import dev.penstock.base.status.SourceReport;
import dev.penstock.base.status.Statuses;
import dev.penstock.broker.node.cluster.HealthChecks;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import java.util.List;
import org.junit.jupiter.api.Test;

class SourceReportsTest {

    private static final DiskReport ROOMY = Statuses.follower().build().disk();
    private static final DiskReport FULL = Statuses.follower().free(0).build().disk();

    private static SourceStatus streaming() {
        return new SourceStatus(
                "main",
                SourceStatus.State.STREAMING,
                "ok",
                Failure.NONE,
                Lsn.ZERO,
                Lsn.ZERO,
                Lsn.ZERO,
                0,
                -1,
                1,
                0,
                SourceStatus.Reach.UNKNOWN,
                new SourceSession.Coverage(List.of(), List.of()),
                0,
                0,
                0,
                List.of());
    }

    private static NodeHealth.Check check(DiskReport disk, DiskSpeed speed) {
        SourceStatus idle = streaming();
        SourceReport report = new SourceReports()
                .of(List.of(idle), StateSurvey.EMPTY, disk, speed, 1)
                .get("main");
        return HealthChecks.source("main", report, new AlertList("n1", List.of()));
    }

    /** A source that has just reconnected, or has nothing to store, says that it is well. */
    @Test
    void shouldFailTheCheckOfASourceWhileItsLeaderCannotStore() {
        assertThat(check(ROOMY, DiskSpeed.FAST).ok()).isTrue();
        assertThat(check(FULL, DiskSpeed.FAST))
                .extracting(NodeHealth.Check::ok, NodeHealth.Check::code)
                .containsExactly(false, "disk_full");
        assertThat(check(ROOMY, new DiskSpeed(true, false, 3_000)))
                .extracting(NodeHealth.Check::ok, NodeHealth.Check::code)
                .containsExactly(false, "disk_stalled");
    }
}
