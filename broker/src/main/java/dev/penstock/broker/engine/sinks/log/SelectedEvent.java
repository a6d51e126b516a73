package dev.penstock.broker.engine.sinks.log;

/**
 * An event that a sink will get, before it is rendered.
 *
 * @param ends whether it is known to be the last that the sink gets of its transaction
 * @param isOldKey whether the sink gets only the delete of the key that this update has replaced
 */
record SelectedEvent(long message, int valueBytes, boolean ends, boolean isOldKey) {

    SelectedEvent(long message, int valueBytes, boolean ends) {
        this(message, valueBytes, ends, false);
    }

    SelectedEvent ending() {
        return new SelectedEvent(message, valueBytes, true, isOldKey);
    }
}
