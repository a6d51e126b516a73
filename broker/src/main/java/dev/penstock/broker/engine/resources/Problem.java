package dev.penstock.broker.engine.resources;

/**
 * A reason why a file cannot be applied.
 *
 * @param key the place in the file, such as {@code groups[0].filter}
 * @param message never has a secret
 */
public record Problem(String key, String message) {
    @Override
    public String toString() {
        return key.isEmpty() ? message : key + ": " + message;
    }
}
