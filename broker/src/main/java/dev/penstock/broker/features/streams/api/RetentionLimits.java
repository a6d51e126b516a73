package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.storage.model.DiskShare;
import dev.penstock.storage.model.Retention;
import java.time.Duration;
import java.util.Optional;

/** The retention of a stream, as a request and a resource file give it. */
@Doc("The limits of a stream. A member that is missing means no limit.")
record RetentionLimits(
        @Doc("The time for which events are kept.") @Range(max = MAX_AGE_MILLIS)
        Optional<Duration> time,

        @Doc("The largest size of the events, as one node stores them.") @As(Codecs.Size.class)
        Optional<Long> bytes,

        @Doc("The size up to which events are kept for groups with `retention: hold`.") @As(Codecs.Size.class)
        Optional<Long> holdBytes,

        @Doc(
                "The percent of the smallest disk above which the oldest events that every group has acknowledged are deleted.")
        @Range(min = 1, max = DiskShare.MAX_PERCENT)
        Optional<Integer> diskShare) {

    /** A hundred years. The state machine allows little more. */
    private static final long MAX_AGE_MILLIS = 100L * 365 * 24 * 3_600_000;

    static final RetentionLimits NONE =
            new RetentionLimits(Optional.empty(), Optional.empty(), Optional.empty(), Optional.empty());

    /** Refuses limits that limit nothing, because they are probably a mistake. */
    RetentionLimits checked() {
        if (time.orElse(Duration.ZERO).isZero() && bytes.orElse(0L) == 0 && diskShare.isEmpty()) {
            throw HttpFailure.invalid(
                    "expected 'retention.time' or 'retention.bytes' above 0, or 'retention.disk_share'; \"retention\":null keeps everything");
        }
        return this;
    }

    Retention retention() {
        return new Retention(time.orElse(Duration.ZERO).toMillis(), bytes.orElse(0L), holdBytes.orElse(0L));
    }

    int percent() {
        return diskShare.orElse(DiskShare.NONE);
    }
}
