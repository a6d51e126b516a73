package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.annotation.JsonTypeName;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.features.groups.inspect.GroupInspection.Unsettled;
import dev.penstock.broker.features.streams.api.Event;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Words;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.time.Duration;
import java.time.Instant;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** A message that a group has not finished. */
@JsonTypeName("Unsettled")
record ListedMessage(
        @Safe @As(Codecs.Offset.class) long offset,

        @Safe @Doc("Null, like `table` and `action`, if the event is not stored any more.") @Nullable
        String id,

        @Safe @Nullable String table,
        @Safe @Nullable Action action,

        @Safe @Words({"in_flight", "delayed", "ready", "dying"})
        String state,

        @JsonUnwrapped Deliveries deliveries,

        @Doc("The last `error` of a nack, or the last failure at a destination.")
        Optional<String> lastError,

        @As(Event.OrMessage.class) Optional<JsonSlice> event) {

    static final String WHY =
            "What the event waits for: an earlier message of its `key`, one of the `other_key` of an update that changes the primary key, an earlier `truncate`, all earlier messages of the `table` if it is a truncate or follows a rename or another migration of the key, `nothing` any more, or an `unknown` message that one request could not find.";

    record Deliveries(
            @Safe int deliveryCount,
            @Safe Optional<Instant> firstDeliveredAt,
            @Safe Optional<Instant> lastDeliveredAt,

            @Safe @Doc("True if a replay has sent the message, and otherwise not present.")
            Optional<Boolean> replay,

            @Safe @Doc("The number that the message had as a dead letter.") @As(Codecs.Offset.class)
            Optional<Long> redrivenFrom,

            @Safe @Doc("The remaining time of the lease or of the delay, by the clock of the cluster.")
            Optional<Duration> endsIn,

            @Safe @Doc("The end of that time, estimated by the clock of the leader.")
            Optional<Instant> endsAt) {

        static Deliveries of(Unsettled unsettled, long wallMillis) {
            UnsettledMessage message = unsettled.message();
            Optional<Instant> first = Optional.of(message.firstDeliveredWallMillis())
                    .filter(millis -> millis != 0)
                    .map(Instant::ofEpochMilli);
            Optional<Duration> remaining = unsettled.remainingMillis().stream()
                    .mapToObj(Duration::ofMillis)
                    .findFirst();
            return new Deliveries(
                    message.deliveries(),
                    first,
                    first.map(delivered -> Instant.ofEpochMilli(message.lastDeliveredWallMillis())),
                    unsettled.isReplay() ? Optional.of(true) : Optional.empty(),
                    Optional.of(message.offset())
                            .filter(RedrivenOffset::isRedriven)
                            .map(RedrivenOffset::deadLetter),
                    remaining,
                    remaining.map(Instant.ofEpochMilli(wallMillis)::plus));
        }

        static Deliveries of(DeadLetter dead) {
            return new Deliveries(
                    dead.deliveries(),
                    Optional.of(Instant.ofEpochMilli(dead.firstDeliveredWallMillis())),
                    Optional.of(Instant.ofEpochMilli(dead.lastDeliveredWallMillis())),
                    dead.replayed() ? Optional.of(true) : Optional.empty(),
                    Optional.empty(),
                    Optional.empty(),
                    Optional.empty());
        }
    }

    static ListedMessage of(Unsettled unsettled, long wallMillis, Optional<JsonSlice> json) {
        UnsettledMessage message = unsettled.message();
        Optional<RenderedEvent> event = unsettled.event();
        return new ListedMessage(
                RedrivenOffset.isAboveLog(message.offset())
                        ? event.map(RenderedEvent::offset).orElse(message.offset())
                        : unsettled.offset(),
                event.map(RenderedEvent::ulid).orElse(null),
                event.map(RenderedEvent::qualifiedTable).orElse(null),
                event.map(RenderedEvent::action).orElse(null),
                word(message.state()),
                Deliveries.of(unsettled, wallMillis),
                unsettled.lastError(),
                json);
    }

    static String word(UnsettledMessage.State state) {
        return switch (state) {
            case LEASED -> "in_flight";
            case DELAYED -> "delayed";
            case READY -> "ready";
            case EXHAUSTED -> "dying";
        };
    }
}
