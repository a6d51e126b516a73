package dev.penstock.broker.engine.tasks;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.sim.VirtualScheduler;
import dev.penstock.storage.command.Command;
import java.util.List;
import org.junit.jupiter.api.Test;

class TaskScheduleTest {

    private static final long MILLI = 1_000_000;

    private final LocalLog log = new LocalLog();
    private long nowNanos;
    private final VirtualScheduler scheduler = new VirtualScheduler(() -> nowNanos);
    private int schedule;
    private long dueMillis = Long.MAX_VALUE;

    private int looksWithin(long millis) {
        int before = schedule;
        for (long end = nowNanos + millis * MILLI; nowNanos < end; nowNanos += MILLI) {
            while (scheduler.runOne()) {}
        }
        return schedule - before;
    }

    private void apply() {
        log.submit(List.of(new Command.Mark())).join();
    }

    @Test
    void shouldLookOnlyWhenSomethingWasAppliedOrIsDue() {
        try (TaskSchedule ticks = new TaskSchedule(scheduler, log, 50, () -> {
            schedule++;
            return dueMillis;
        })) {
            log.onApplied(applied -> ticks.applied());
            assertThat(looksWithin(1_000)).isEqualTo(1);

            // when, then: nothing is applied
            assertThat(looksWithin(10_000)).isZero();

            // and: each entry is seen at once
            int seen = 0;
            for (int i = 0; i < 100; i++) {
                apply();
                seen += looksWithin(1);
                assertThat(looksWithin(249)).isZero();
            }
            assertThat(seen).isEqualTo(100);

            // and: on time for what falls due by itself
            dueMillis = 100;
            apply();
            looksWithin(250);
            assertThat(looksWithin(10_000)).isBetween(99, 101);
        }
        assertThat(looksWithin(1_000)).isZero();
    }
}
