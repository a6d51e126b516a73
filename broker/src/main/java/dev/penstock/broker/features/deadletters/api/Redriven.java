package dev.penstock.broker.features.deadletters.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.deadletters.LateChanges;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Reply;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** The response to a redrive. */
public record Redriven(
        int redriven,
        int lookedAt,

        @Doc("The `offset` of the next request, or null at the end.") @As(Codecs.Offset.class) @Nullable
        Long next,

        @Doc("With `rate`, the time to wait before the next request.")
        Optional<Duration> againIn,

        @Doc("With `next`, the offset of the first change of a row that was redriven. Pass it to the next request.")
        @As(Codecs.Offset.class)
        Optional<Long> redrivenFrom,

        @Doc("With `next`, the offset after the last change of a row that was redriven. Pass it to the next request.")
        @As(Codecs.Offset.class)
        Optional<Long> redrivenUntil,

        @Doc("A sentence about rows that the redrive can leave in old states, with the command that corrects them.")
        @JsonInclude(JsonInclude.Include.NON_EMPTY)
        List<String> warnings) {

    public static final String EARLIER =
            "The member of the previous response, so that `warnings` covers the earlier requests too.";

    public static Reply<Redriven> reply(DeadLetterService.Changed changed, boolean paced) {
        Optional<Duration> againIn = Optional.of(Duration.ofSeconds(1))
                .filter(second -> paced && changed.next().isPresent());
        Optional<LateChanges> late = Optional.of(changed.late())
                .filter(range -> !range.isEmpty() && changed.next().isPresent());
        return Reply.ok(new Redriven(
                        changed.changed(),
                        changed.looked(),
                        Codecs.Offset.orNull(changed.next()),
                        againIn,
                        late.map(LateChanges::from),
                        late.map(LateChanges::until),
                        changed.warnings()))
                .withLogIndex(changed.logIndex());
    }
}
