package dev.penstock.replicator.render;

import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;

/** Writes a value of one type from Postgres' text as one JSON value. Stateless. */
public interface ValueRenderer {

    /** Its JSON can be an array, which an array of such values cannot tell from a further dimension. */
    interface OfLists extends ValueRenderer {}

    /** Never fails for a value: text that does not parse as the type becomes a counted JSON string. */
    void render(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException;

    /** Writes text that does not parse as its type as a string, and counts it. */
    static void asText(byte[] text, int from, int to, JsonBytes out) throws EventTooLargeException {
        out.countAsText();
        out.string(text, from, to);
    }
}
