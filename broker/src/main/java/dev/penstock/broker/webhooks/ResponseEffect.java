package dev.penstock.broker.webhooks;

import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Set;

/**
 * What a response means for the events of its request, and for the endpoint.
 *
 * @param failed ids of the events to send again; all others are acknowledged
 * @param doubt why a 2xx response to a batch acknowledges none of its events; else empty
 */
public record ResponseEffect(Set<String> failed, Pace pace, String doubt) {

    /** What the endpoint asks of its requests from now on. */
    public enum Pace {
        UNCHANGED,
        SLOWER,
        /** No more requests until an operator resumes. */
        STOP
    }

    /**
     * @param sent ids of the request's events
     * @param batch whether the endpoint takes batches; for a single event the body has no meaning
     */
    public static ResponseEffect of(EndpointResponse response, Collection<String> sent, boolean batch) {
        int status = response.status();
        if (status / 100 == 2) {
            FailedEvents failed = batch ? FailedEvents.of(response, sent) : new FailedEvents(Set.of(), "");
            return new ResponseEffect(failed.ids(), Pace.UNCHANGED, failed.doubt());
        }
        Pace pace = switch (status) {
            case 410 -> Pace.STOP;
            case 429, 502, 504 -> Pace.SLOWER;
            default -> Pace.UNCHANGED;
        };
        return new ResponseEffect(new LinkedHashSet<>(sent), pace, "");
    }
}
