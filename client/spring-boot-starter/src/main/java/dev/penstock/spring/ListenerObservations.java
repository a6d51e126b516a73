package dev.penstock.spring;

import dev.penstock.client.Around;
import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Message;
import dev.penstock.client.RetryLater;
import io.micrometer.observation.Observation;
import io.micrometer.observation.ObservationRegistry;
import io.micrometer.observation.transport.Kind;
import io.micrometer.observation.transport.ReceiverContext;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Runs each call of a listener in an observation that continues the trace of the change. The names are OpenTelemetry's. Thread-safe. */
final class ListenerObservations {

    private static final Pattern TRACEPARENT = Pattern.compile("00-([0-9a-f]{32}-[0-9a-f]{16})-([0-9a-f]{2})");

    private final Supplier<ObservationRegistry> registry;

    ListenerObservations(Supplier<ObservationRegistry> registry) {
        this.registry = registry;
    }

    /** The application's own wrapper runs within the observation. */
    ConsumeOptions addTo(ConsumeOptions options, String group) {
        ObservationRegistry observations = registry.get();
        Around own = options.around();
        return options.around((message, next) -> {
            Observation observation = observation(observations, group, message).start();
            try (Observation.Scope _ = observation.openScope()) {
                own.handle(message, next);
            } catch (Exception | Error thrown) {
                if (!RetryLater.isRequestedBy(thrown)) {
                    observation.error(thrown);
                }
                throw thrown;
            } finally {
                observation.stop();
            }
        });
    }

    private static Observation observation(ObservationRegistry registry, String group, Message message) {
        ReceiverContext<Message> received = new ReceiverContext<>(ListenerObservations::header, Kind.CONSUMER);
        received.setCarrier(message);
        received.setRemoteServiceName("penstock");
        return Observation.createNotStarted("penstock.listener", () -> received, registry)
                .contextualName("process " + group)
                .lowCardinalityKeyValue("messaging.system", "penstock")
                .lowCardinalityKeyValue("messaging.operation.type", "process")
                .lowCardinalityKeyValue("messaging.operation.name", "process")
                .lowCardinalityKeyValue("messaging.destination.name", group)
                .highCardinalityKeyValue("messaging.message.id", message.event().id());
    }

    /** An application that reads only the headers of B3 gets the traceparent in that form. No other member is a header, so none becomes baggage. */
    private static @Nullable String header(Message message, String name) {
        return switch (name) {
            case "traceparent", "tracestate" ->
                message.event().context().path(name).textValue();
            case "b3" -> {
                Matcher parent = TRACEPARENT.matcher(
                        message.event().context().path("traceparent").asText());
                yield parent.matches() ? parent.group(1) + "-" + (Integer.parseInt(parent.group(2), 16) & 1) : null;
            }
            default -> null;
        };
    }
}
