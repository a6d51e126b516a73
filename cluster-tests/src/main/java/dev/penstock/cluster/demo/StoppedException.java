package dev.penstock.cluster.demo;

/** The command cannot go on; the message says why and what to do. */
final class StoppedException extends Exception {
    private static final long serialVersionUID = 1L;

    StoppedException(String message) {
        super(message);
    }
}
