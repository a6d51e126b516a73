package dev.penstock.broker.features.destinations;

/**
 * What the leader knows of a sink beside its stored form. Texts are empty, and times 0, where there is nothing to say.
 *
 * @param address the address of the destination
 * @param fault why the leader cannot use the stored settings
 * @param failure why the last batch has settled no event
 * @param hangs whether a call of the sink has outlasted its timeout and an interrupt
 * @param pausedUntilWallMillis until when the runner leaves the destination alone
 */
public record SinkStatus(String address, String fault, String failure, boolean hangs, long pausedUntilWallMillis) {

    public static final String HANGS = "a call to the destination has outlasted the timeout, and cannot be interrupted";
}
