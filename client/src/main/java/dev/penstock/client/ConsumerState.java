package dev.penstock.client;

import java.time.Instant;
import java.util.Optional;

/**
 * What a consumer is doing. A handler that fails does not change it.
 *
 * @param since when this phase began
 * @param cause the last fault of a consumer that is failing, or what has ended it; empty after a stop
 */
public record ConsumerState(Phase phase, Instant since, Optional<Throwable> cause) {

    public enum Phase {
        /** It has had no response yet. */
        STARTING,
        /** Its last request has succeeded. */
        RUNNING,
        /** Its last request has failed, and it tries again. */
        FAILING,
        /** It handles no further message. */
        ENDED
    }
}
