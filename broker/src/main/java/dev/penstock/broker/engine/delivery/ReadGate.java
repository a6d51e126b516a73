package dev.penstock.broker.engine.delivery;

/**
 * Decides whether the events of a grant may be read into memory. If they may not, the messages are released uncounted,
 * and the receive is refused once they are available again. Called on any thread; never blocks.
 */
@FunctionalInterface
public interface ReadGate {

    /** @param bodyBytes size of the events without their envelopes */
    boolean admits(int events, long bodyBytes);
}
