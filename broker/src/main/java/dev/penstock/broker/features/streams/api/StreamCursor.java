package dev.penstock.broker.features.streams.api;

import java.time.Instant;
import java.util.Optional;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The cursor of Durable Streams (section 10.1), which a client sends back so that no cache answers its next request with an
 * earlier response. It counts intervals of time, and is always greater than the one that the client sent.
 *
 * @param least that this client may get
 */
record StreamCursor(long least) {

    private static final Instant EPOCH = Instant.parse("2024-10-09T00:00:00Z");
    private static final long INTERVAL_SECONDS = 20;
    private static final long MAX_JITTER_INTERVALS = 3_600 / INTERVAL_SECONDS;

    /** @param sent the request's {@code cursor}; one that this server cannot have made is ignored */
    static StreamCursor after(Optional<String> sent, Instant now) {
        long last = sent.filter(text -> text.matches("[0-9]{1,18}"))
                .map(Long::parseLong)
                .orElse(-1L);
        return new StreamCursor(
                last < interval(now)
                        ? interval(now)
                        : last + 1 + ThreadLocalRandom.current().nextLong(MAX_JITTER_INTERVALS));
    }

    String at(Instant now) {
        return Long.toString(Math.max(least, interval(now)));
    }

    private static long interval(Instant now) {
        return (now.getEpochSecond() - EPOCH.getEpochSecond()) / INTERVAL_SECONDS;
    }
}
