package dev.penstock.broker.features.destinations.webhook;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;

/** The last requests to one endpoint, in memory. Thread-safe. */
final class RecentAttempts {

    static final int MAX_ATTEMPTS = 200;
    /** Ids of events, in all attempts together. */
    static final int MAX_EVENTS = 2_000;

    private final ArrayDeque<Attempt> attempts = new ArrayDeque<>();
    private int events;

    synchronized void add(Attempt attempt) {
        attempts.addFirst(attempt);
        events += attempt.events().size();
        while (attempts.size() > MAX_ATTEMPTS || events > MAX_EVENTS) {
            events -= attempts.removeLast().events().size();
        }
    }

    /** Newest first. */
    synchronized List<Attempt> all() {
        return new ArrayList<>(attempts);
    }
}
