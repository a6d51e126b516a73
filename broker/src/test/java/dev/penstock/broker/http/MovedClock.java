package dev.penstock.broker.http;

import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;

/** A clock that is moved on as a test wants. */
public final class MovedClock extends Clock {
    public volatile Duration by = Duration.ZERO;
    private final Clock clock;

    MovedClock(Clock clock) {
        this.clock = clock;
    }

    @Override
    public ZoneId getZone() {
        return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
        throw new UnsupportedOperationException("expected nobody to ask for a zone");
    }

    @Override
    public Instant instant() {
        return clock.instant().plus(by);
    }
}
