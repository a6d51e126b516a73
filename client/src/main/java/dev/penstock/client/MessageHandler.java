package dev.penstock.client;

/** Handles one message. */
@FunctionalInterface
public interface MessageHandler {

    /**
     * If it throws, the message is delivered again. {@link Reject} and {@link RetryLater} say "never again" and "later". Interrupted if it outlasts
     * its timeout or a stop.
     */
    void handle(Message message) throws Exception;
}
