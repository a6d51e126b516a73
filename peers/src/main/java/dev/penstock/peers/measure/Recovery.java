package dev.penstock.peers.measure;

import java.util.List;
import java.util.OptionalInt;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The delays around the loss of a leader, in milliseconds.
 *
 * @param usual the median before it
 * @param medians that of the rows which were written in each second after it
 */
record Recovery(double usual, List<Double> medians) {
    /** One quick second can be luck. */
    private static final int STEADY_SECONDS = 5;

    /** Returns the start of the first second from which on the delay stayed within twice the usual one. */
    OptionalInt seconds() {
        return IntStream.rangeClosed(0, medians.size() - STEADY_SECONDS)
                .filter(first ->
                        medians.subList(first, first + STEADY_SECONDS).stream().allMatch(median -> median <= 2 * usual))
                .findFirst();
    }

    @Override
    public String toString() {
        return medians.stream().map(median -> Long.toString(Math.round(median))).collect(Collectors.joining(" "));
    }
}
