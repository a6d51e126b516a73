package dev.penstock.broker.features.destinations.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.text.Offsets;
import dev.penstock.base.text.Ulid;
import dev.penstock.broker.engine.sinks.Attempt;
import dev.penstock.broker.features.destinations.SinkTester;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.sinks.Outcome;
import dev.penstock.storage.archive.ArchiveFile;
import dev.penstock.storage.model.Failure;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/** The records for attempts and tests. */
final class Results {

    private Results() {}

    record AttemptQuery(
            @Doc("Lists only the attempts with this event, given by its id or offset.")
            Optional<String> event) {

        Predicate<Attempt> filter() {
            return event.map(Results::hasEvent).orElse(attempt -> true);
        }
    }

    record HttpResult(
            @Safe @Doc("The status of a webhook's response, if there was one.") @Nullable
            Integer status,

            @Safe Duration took,
            @Doc("The beginning of that response's body.") String body,

            @Doc("The header fields that explain that response.")
            Optional<Map<String, String>> headers) {

        static HttpResult of(Outcome outcome, long millis) {
            Outcome.Response got = outcome.response().orElse(new Outcome.Response(0, "", millis, Map.of(), ""));
            return new HttpResult(
                    got.status() == 0 ? null : got.status(),
                    Duration.ofMillis(got.millis()),
                    got.body(),
                    Optional.of(got.headers()));
        }
    }

    record Batch(
            @Safe Instant at,
            @Safe @Doc("The ids of its events.") List<String> events,

            @Safe @Doc("The deliveries of the first event, including this one.")
            int deliveryCount,

            @Safe @Doc("The number of events that were not acknowledged.")
            int failed,

            @JsonUnwrapped HttpResult result) {

        static Batch of(Attempt attempt) {
            return new Batch(
                    Instant.ofEpochMilli(attempt.wallMillis()),
                    attempt.events(),
                    attempt.deliveries(),
                    attempt.failed(),
                    HttpResult.of(attempt.outcome(), attempt.millis()));
        }
    }

    @Doc("The range that an archive has written. Its attempts list no `events`.")
    record WrittenFile(
            @Safe @Doc("The file with the events, below the target.")
            String name,

            @Safe @Doc("The first offset.") @As(Codecs.Offset.class)
            long start,

            @Safe @Doc("The offset after the last event.") @As(Codecs.Offset.class)
            long until,

            @Safe long events,

            @Safe @Doc("The size of the file and its index.")
            long bytes) {

        static WrittenFile of(ArchiveFile file) {
            return new WrittenFile(
                    file.events().name(),
                    file.name().first(),
                    file.name().last() + 1,
                    file.to() - file.from(),
                    file.bytes());
        }
    }

    record SinkAttempt(
            @JsonUnwrapped Batch batch,

            @Safe @Doc("Why the first of these events has failed, or why an archive could not write.") @Nullable
            Failure failure,

            @Safe Optional<WrittenFile> file) {

        static SinkAttempt of(Attempt attempt) {
            Failure ofRequest = failureOfRequest(attempt.outcome());
            return new SinkAttempt(
                    Batch.of(attempt),
                    ofRequest != null
                            ? ofRequest
                            : Described.unlessEmpty(attempt.outcome().failure()),
                    attempt.file().map(WrittenFile::of));
        }
    }

    record TestResult(
            boolean ok,

            @Doc("Why the destination cannot be used.") @Nullable
            Failure failure,

            String destination,

            @Doc("What does not stop the sink but may hurt, with the fix. It is absent if there is nothing.")
            Optional<List<String>> warnings,

            @JsonUnwrapped HttpResult result) {

        static Reply<TestResult> of(SinkTester.Tested tested) {
            return of(tested, Described.unlessEmpty(tested.outcome().failure()));
        }

        static Reply<TestResult> of(SinkTester.Tested tested, @Nullable Failure failure) {
            return Reply.ok(new TestResult(
                    tested.outcome().isAccepted(),
                    failure,
                    tested.address(),
                    Optional.of(tested.warnings()).filter(found -> !found.isEmpty()),
                    HttpResult.of(tested.outcome(), tested.millis())));
        }
    }

    /** Returns null if there is a response whose status says all. */
    static @Nullable Failure failureOfRequest(Outcome outcome) {
        return Described.unlessEmpty(outcome.response()
                .filter(got -> got.status() != 0)
                .map(got -> Failure.foreign(got.failure()))
                .orElse(outcome.failure()));
    }

    /** @param wanted an id, as ULID or UUID, or an offset, as a trace takes them */
    private static Predicate<Attempt> hasEvent(String wanted) {
        Optional<UUID> id = Ulid.parse(wanted);
        if (id.isPresent()) {
            String ulid = Ulid.text(id.get());
            return attempt -> attempt.events().contains(ulid);
        }
        try {
            long offset = Offsets.parse(wanted);
            return attempt -> attempt.offsets().contains(offset);
        } catch (IllegalArgumentException e) {
            throw HttpFailure.invalid(
                    "expected the id or offset of an event for 'event', but got '" + HttpFailure.shown(wanted) + "'");
        }
    }
}
