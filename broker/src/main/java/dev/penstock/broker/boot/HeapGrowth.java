package dev.penstock.broker.boot;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.GarbageCollectorMXBean;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.util.List;
import java.util.Optional;
import java.util.function.UnaryOperator;
import javax.management.NotificationEmitter;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets G1 enlarge the heap only while it marks often: docs/decisions.md#the-heap-grows-with-live-data. Used by
 * the JVM's thread for notifications.
 */
final class HeapGrowth {
    private static final Logger LOG = LoggerFactory.getLogger(HeapGrowth.class);

    private static final String FREE_PERCENT = "MinHeapFreeRatio";

    /** A marking that enlarges the heap leaves its data so many percent of it below the threshold. */
    private static final int MARGIN_PERCENT = 5;

    /** Collections over which the share is taken; a marking and its mixed collections last for some five. */
    private static final int COLLECTIONS = 32;

    /** Share of the collections. A node at full load has under a tenth; near a half, marking takes a third of a core. */
    private static final double MOST_MARKING = 0.3;

    private final int markingPercent;
    private double markingShare;
    private long markingPauses;
    private boolean hasFailed;

    /** @param markingPercent part of the heap that old regions have when G1 begins to mark */
    HeapGrowth(int markingPercent) {
        this.markingPercent = markingPercent;
    }

    /** Does nothing but with the options of the launcher: an operator may have chosen others. Never throws. */
    static void install() {
        try {
            for (MemoryPoolMXBean pool : ManagementFactory.getMemoryPoolMXBeans()) {
                if (pool.getName().equals("G1 Old Gen")) {
                    HotSpotDiagnosticMXBean jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
                    markingPercent(name -> jvm.getVMOption(name).getValue())
                            .ifPresent(percent -> new HeapGrowth(percent).watch(jvm, pool));
                }
            }
        } catch (RuntimeException | LinkageError e) {
            // For example, a runtime without the module jdk.management.
            warn(e);
        }
    }

    /**
     * Returns the threshold for marking; empty if G1 decides alone, or this JVM lacks one of the options.
     *
     * @param options value of a JVM option by its name; throws {@link IllegalArgumentException} for an unknown one
     */
    static Optional<Integer> markingPercent(UnaryOperator<String> options) {
        if (!option(options, FREE_PERCENT).equals(Optional.of(0))) {
            return Optional.empty();
        }
        // The first is the name from Java 27 on.
        return option(options, "G1IHOP").or(() -> option(options, "InitiatingHeapOccupancyPercent"));
    }

    private static Optional<Integer> option(UnaryOperator<String> options, String name) {
        try {
            return Optional.of(Integer.valueOf(options.apply(name)));
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
    }

    private void watch(HotSpotDiagnosticMXBean jvm, MemoryPoolMXBean old) {
        // Empty before Java 20: only the bytes count there.
        List<GarbageCollectorMXBean> marking = collectors("G1 Concurrent GC");
        Runnable adjust = () -> {
            long pauses = marking.stream()
                    .mapToLong(GarbageCollectorMXBean::getCollectionCount)
                    .sum();
            int percent =
                    collected(old.getUsage().getUsed(), Runtime.getRuntime().totalMemory(), pauses);
            int most = option(name -> jvm.getVMOption(name).getValue(), "MaxHeapFreeRatio")
                    .orElse(100);
            jvm.setVMOption(FREE_PERCENT, Integer.toString(Math.min(percent, most)));
        };
        for (GarbageCollectorMXBean collector : collectors("G1 Young Generation")) {
            if (collector instanceof NotificationEmitter events) {
                events.addNotificationListener((event, unused) -> runUntilItFails(adjust), null, null);
            }
        }
    }

    /** A JVM may refuse to change the option. An exception must not end its thread for notifications. */
    void runUntilItFails(Runnable adjust) {
        try {
            if (!hasFailed) {
                adjust.run();
            }
        } catch (RuntimeException e) {
            hasFailed = true;
            warn(e);
        }
    }

    private static void warn(Throwable cause) {
        LOG.warn("Cannot adjust the size of the heap in this JVM, so G1 decides alone: {}", cause.toString());
    }

    private static List<GarbageCollectorMXBean> collectors(String name) {
        return ManagementFactory.getGarbageCollectorMXBeans().stream()
                .filter(collector -> collector.getName().equals(name))
                .toList();
    }

    /**
     * Takes the sizes after a collection; returns how much of the heap is to be free after a marking, in percent.
     *
     * @param pauses of all markings so far. G1 counts whole regions, and so can mark without end while the bytes
     *     are below the threshold
     */
    int collected(long oldBytes, long heapBytes, long pauses) {
        boolean marks = oldBytes * 100 > heapBytes * markingPercent || pauses > markingPauses;
        markingPauses = pauses;
        // Bounded, so that growth ends soon once there is room.
        markingShare = Math.min(0.5, markingShare + ((marks ? 1 : 0) - markingShare) / COLLECTIONS);
        return markingShare > MOST_MARKING ? 100 - markingPercent + MARGIN_PERCENT : 0;
    }
}
