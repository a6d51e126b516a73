package dev.penstock.broker.engine.resources;

import dev.penstock.base.ports.Hazard;
import java.util.List;

/**
 * A reason why a file cannot be applied.
 *
 * @param key the place in the file, such as {@code groups[0].filter}
 * @param message never has a secret
 * @param hazards the risks that the resource would have to accept
 * @param stream that of the consumer which runs these risks; else empty
 */
public record Problem(String key, String message, List<Hazard> hazards, String stream) {

    public Problem(String key, String message) {
        this(key, message, List.of(), "");
    }

    @Override
    public String toString() {
        return key.isEmpty() ? message : key + ": " + message;
    }
}
