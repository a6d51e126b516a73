package dev.penstock.broker.node.cluster;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.OptionalLong;
import java.util.stream.IntStream;

/**
 * Estimates when a disk will be full. The longer a growth has lasted, the further ahead it is trusted, so that a burst
 * raises a warning only if it is about to fill the disk. Each period of time counts with its most free space, which hides
 * the sawtooth of snapshots and compactions. Has no clock and does no IO. Not thread-safe.
 */
final class DiskForecast {

    /** A warning ends only this much beyond the horizon, because it would otherwise come and go with each sample. */
    private static final double HYSTERESIS = 1.25;

    private final List<Scale> scales = List.of(
            new Scale(Duration.ofMinutes(2), 6, 6, Duration.ofMinutes(30)),
            new Scale(Duration.ofHours(1), 6, 6, Duration.ofDays(3)),
            // For growth that comes at certain times of the day.
            new Scale(Duration.ofDays(1), 4, 8, Duration.ofDays(7)));

    /**
     * Takes a sample, and returns the time until the disk is full if that is soon enough to warn.
     *
     * @param nowMillis from a monotonic clock
     * @param roomBytes the space that is left
     * @param boundedBytes used space whose growth will end by itself before the disk is full
     */
    OptionalLong next(long nowMillis, long roomBytes, long boundedBytes) {
        return scales.stream()
                .flatMapToLong(scale -> {
                    scale.add(nowMillis, roomBytes + boundedBytes);
                    return scale.forecast(Math.max(0, roomBytes)).stream();
                })
                .min();
    }

    /** The most free space in each of the last periods of one length. */
    private static final class Scale {
        /** With fewer steps than this, one burst can touch most of them. */
        private static final int LEAST_STEPS_FOR_MEDIAN = 5;

        private final long periodMillis;
        private final int leastPeriods;
        private final int mostPeriods;
        private final long horizonMillis;
        private final List<Long> peaks = new ArrayList<>();
        private long periodBeganMillis;
        private boolean warns;

        Scale(Duration period, int leastPeriods, int mostPeriods, Duration horizon) {
            this.periodMillis = period.toMillis();
            this.leastPeriods = leastPeriods;
            this.mostPeriods = mostPeriods;
            this.horizonMillis = horizon.toMillis();
        }

        void add(long nowMillis, long freeBytes) {
            long sinceMillis = nowMillis - periodBeganMillis;
            if (peaks.isEmpty() || sinceMillis >= 2 * periodMillis) {
                // After a gap in the samples the periods would not be equally long.
                peaks.clear();
                peaks.add(freeBytes);
                periodBeganMillis = nowMillis;
            } else if (sinceMillis >= periodMillis) {
                peaks.add(freeBytes);
                periodBeganMillis += periodMillis;
                peaks.subList(0, Math.max(0, peaks.size() - mostPeriods)).clear();
            } else {
                peaks.set(peaks.size() - 1, Math.max(peaks.get(peaks.size() - 1), freeBytes));
            }
        }

        OptionalLong forecast(long roomBytes) {
            OptionalLong millis = fullIn(roomBytes, warns ? HYSTERESIS : 1);
            if (warns && millis.isEmpty()) {
                // The growth has been dealt with. A later burst must not look like its continuation.
                peaks.clear();
            }
            warns = millis.isPresent();
            return millis;
        }

        private OptionalLong fullIn(long roomBytes, double stretch) {
            if (peaks.size() < leastPeriods) {
                return OptionalLong.empty();
            }
            double bytesPerPeriod = Math.min((double) usualStep(), stepBetweenHalves());
            double millis = roomBytes / bytesPerPeriod * periodMillis;
            return bytesPerPeriod > 0 && millis <= horizonMillis * stretch
                    ? OptionalLong.of(Math.round(millis))
                    : OptionalLong.empty();
        }

        /** The growth that most periods have seen, which a single burst does not change. */
        private long usualStep() {
            List<Long> steps = IntStream.range(1, peaks.size())
                    .mapToObj(i -> peaks.get(i - 1) - peaks.get(i))
                    .sorted()
                    .toList();
            return steps.get(steps.size() < LEAST_STEPS_FOR_MEDIAN ? 0 : (steps.size() - 1) / 2);
        }

        /** The growth that remains of a sawtooth whose teeth are longer than a period. */
        private double stepBetweenHalves() {
            int half = peaks.size() / 2;
            long earlier = Collections.max(peaks.subList(0, half));
            long later = Collections.max(peaks.subList(half, peaks.size()));
            return (double) (earlier - later) / half;
        }
    }
}
