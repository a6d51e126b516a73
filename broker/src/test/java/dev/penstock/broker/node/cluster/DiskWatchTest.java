package dev.penstock.broker.node.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.DiskReport;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Retention;
import java.util.List;
import java.util.OptionalLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Which growth the forecast leaves out. The stream has grown for ten seconds. */
class DiskWatchTest {

    private final LocalLog log = new LocalLog();
    private long bytes;

    @BeforeEach
    void grow() {
        Events events = Events.open(log);
        events.insert(Events.ORDERS, 100);
        log.advanceOnly(10_000);
        events.insert(Events.ORDERS, 100);
        try (MachineView view = log.openView()) {
            bytes = view.stream(1).orElseThrow().bytes();
        }
    }

    /** On a disk with room for twice the stream more. */
    private long bounded(Retention retention, int share) {
        log.submit(List.of(new RetentionCommand.SetRetentionWithShare(
                        new RetentionCommand.SetRetention(1, retention), share)))
                .join();
        try (MachineView view = log.openView()) {
            return DiskWatch.boundedBytes(view, new DiskReport(0, 2 * bytes, bytes, 0, false, OptionalLong.empty()));
        }
    }

    @Test
    void shouldCountOnADiskShareUntilGroupsHoldTheStreamAboveIt() {
        assertThat(bounded(Retention.UNLIMITED, 0)).isZero();
        assertThat(bounded(Retention.UNLIMITED, 70)).isEqualTo(bytes);
        assertThat(bounded(Retention.UNLIMITED, 20)).isZero();
    }

    @Test
    void shouldCountOnALimitOnlyIfItFitsTheDisk() {
        assertThat(bounded(new Retention(0, 2 * bytes, 0), 0)).isEqualTo(bytes);
        assertThat(bounded(new Retention(0, 4 * bytes, 0), 0)).isZero();
        assertThat(bounded(new Retention(20_000, 0, 0), 0)).isEqualTo(bytes);
        assertThat(bounded(new Retention(40_000, 0, 0), 0)).isZero();
    }

    @Test
    void shouldLeaveOutTheRaftLogAndSnapshots() {
        DiskReport disk = new DiskReport(0, 2 * bytes, bytes + 4_711, 0, false, OptionalLong.empty());

        try (MachineView view = log.openView()) {
            assertThat(DiskWatch.boundedBytes(view, disk)).isEqualTo(4_711);
        }
    }
}
