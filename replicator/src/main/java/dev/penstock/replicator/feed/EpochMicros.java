package dev.penstock.replicator.feed;

import java.time.Instant;
import java.time.temporal.ChronoUnit;

/** Converts between instants and the microseconds since 1970 UTC that the state has. Pure. */
public final class EpochMicros {
    private EpochMicros() {}

    public static long of(Instant time) {
        return time.getEpochSecond() * 1_000_000 + time.getNano() / 1_000;
    }

    public static Instant instant(long micros) {
        return Instant.EPOCH.plus(micros, ChronoUnit.MICROS);
    }
}
