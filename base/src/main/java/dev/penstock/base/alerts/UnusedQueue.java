package dev.penstock.base.alerts;

import java.util.Optional;

/**
 * A queue for own messages to which nothing was sent, as far back as its stream reaches. Consumers poll it.
 *
 * @param name as in SQS
 * @param meant the queue that its consumers probably want
 */
public record UnusedQueue(String name, Optional<String> meant) {}
