package dev.penstock.broker.features.deadletters.api;

import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Reply;
import java.time.Duration;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The response to a redrive. */
public record Redriven(
        int redriven,
        int lookedAt,

        @Doc("The `offset` of the next request, or null at the end.") @As(Codecs.Offset.class) @Nullable
        Long next,

        @Doc("With `rate`, the time to wait before the next request.")
        Optional<Duration> againIn) {

    public static Reply<Redriven> reply(DeadLetterService.Changed changed, boolean paced) {
        Optional<Duration> againIn = Optional.of(Duration.ofSeconds(1))
                .filter(second -> paced && changed.next().isPresent());
        return Reply.ok(new Redriven(
                        changed.changed(), changed.looked(), Codecs.Offset.orNull(changed.next()), againIn))
                .withLogIndex(changed.logIndex());
    }
}
