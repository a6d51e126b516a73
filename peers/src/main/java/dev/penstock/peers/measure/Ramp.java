package dev.penstock.peers.measure;

import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The rate in each second after a start, as a share of the warm rate. Confined to one thread. */
final class Ramp {
    /** One fast second can be luck, so a share must also hold on average for this long. */
    private static final int WINDOW_SECONDS = 3;

    private final List<Double> shares = new ArrayList<>();

    void add(double share) {
        shares.add(share);
    }

    int seconds() {
        return shares.size();
    }

    double firstShare() {
        return meanFrom(0);
    }

    /** Returns the end of the first second from which on the rate held this share. */
    OptionalInt secondsUntil(double share) {
        return IntStream.rangeClosed(0, shares.size() - WINDOW_SECONDS)
                .filter(second -> shares.get(second) >= share && meanFrom(second) >= share)
                .map(second -> second + 1)
                .findFirst();
    }

    private double meanFrom(int second) {
        return shares.stream()
                .skip(second)
                .limit(WINDOW_SECONDS)
                .mapToDouble(Double::doubleValue)
                .average()
                .orElse(0);
    }

    @Override
    public String toString() {
        return shares.stream()
                .map(share -> Long.toString(Math.round(100 * share)))
                .collect(Collectors.joining(" "));
    }
}
