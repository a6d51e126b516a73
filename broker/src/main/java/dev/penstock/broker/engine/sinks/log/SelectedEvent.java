package dev.penstock.broker.engine.sinks.log;

/**
 * An event that a sink will get, before it is rendered.
 *
 * @param ends whether it is known to be the last that the sink gets of its transaction
 */
record SelectedEvent(long message, int valueBytes, boolean ends) {

    SelectedEvent ending() {
        return new SelectedEvent(message, valueBytes, true);
    }
}
