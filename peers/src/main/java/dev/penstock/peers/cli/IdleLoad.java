package dev.penstock.peers.cli;

import com.sun.management.OperatingSystemMXBean;
import dev.penstock.cluster.measure.Samples;
import java.lang.management.ManagementFactory;
import java.util.ArrayList;
import java.util.List;

/** How busy the machine is while all systems wait for their turn. Confined to one thread. */
final class IdleLoad {

    private static final double QUIET_PERCENT = 15;
    private static final int SAMPLE_MILLIS = 500;
    private static final int MAX_SAMPLES = 8;

    private final OperatingSystemMXBean machine = ManagementFactory.getPlatformMXBean(OperatingSystemMXBean.class);
    private final List<Double> percents = new ArrayList<>();

    /** Gives the compilers and compactions of the system before a few seconds to finish. */
    void awaitQuiet() throws InterruptedException {
        // Each call returns the load since the one before.
        machine.getCpuLoad();
        double percent = 100;
        for (int i = 0; i < MAX_SAMPLES && percent > QUIET_PERCENT; i++) {
            Thread.sleep(SAMPLE_MILLIS);
            percent = 100 * machine.getCpuLoad();
        }
        percents.add(percent);
    }

    double medianPercent() {
        return new Samples(percents.stream().mapToDouble(Double::doubleValue)).median();
    }
}
