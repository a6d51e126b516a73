package dev.penstock.base.alerts;

import java.util.Optional;

/**
 * A queue for own messages to which nothing was sent, as far back as its stream reaches. Consumers poll it, or it shadows a group.
 *
 * @param name as in SQS
 * @param meant the queue that its consumers probably want
 * @param shadows whether that is a queue of changes whose name differs only by its suffix or its case
 */
public record UnusedQueue(String name, Optional<String> meant, boolean shadows) {}
