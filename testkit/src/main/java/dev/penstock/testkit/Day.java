package dev.penstock.testkit;

import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Optional;

/** The day in UTC chooses the seed and the shard, so that a second try on the same day repeats the first, also with another commit. */
final class Day {
    /** A test draws consecutive seeds, and those of one day must not be those of the next. */
    private static final long SEEDS_PER_DAY = 1_000;

    private Day() {}

    static long today() {
        return LocalDate.now(ZoneOffset.UTC).toEpochDay();
    }

    /** Returns today's seed, unless the property {@code penstock.seed} or the variable {@code PENSTOCK_SEED} names another. */
    static long seed() {
        return Optional.ofNullable(System.getProperty("penstock.seed"))
                .or(() -> Optional.ofNullable(System.getenv("PENSTOCK_SEED")))
                .map(Long::valueOf)
                .orElseGet(() -> today() * SEEDS_PER_DAY);
    }

    static long ofSeed(long seed) {
        return Math.floorDiv(seed, SEEDS_PER_DAY);
    }
}
