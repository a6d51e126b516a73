package dev.penstock.broker.features.groups.api;

import dev.penstock.broker.engine.delivery.RetryService.Retried;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.Reply;
import java.util.Optional;
import java.util.OptionalLong;

/** The request and the response of {@code retry-now}, for groups and destinations. Stateless. */
public final class RetryNow {

    public record RetryRequest(
            @Doc("Retries only the message of this event.") @As(Codecs.Offset.class)
            Optional<Long> offset) {

        public OptionalLong only() {
            return offset.stream().mapToLong(Long::longValue).findFirst();
        }
    }

    public record RetriedMessages(
            @Doc("The number of messages whose delay has ended.")
            long retried) {}

    private RetryNow() {}

    public static Reply<RetriedMessages> reply(Retried retried) {
        return Reply.ok(new RetriedMessages(retried.messages())).withLogIndex(retried.logIndex());
    }
}
