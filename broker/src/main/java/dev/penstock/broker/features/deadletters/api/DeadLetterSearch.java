package dev.penstock.broker.features.deadletters.api;

import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.features.deadletters.DeadLetterService.Listed;
import dev.penstock.storage.json.JsonSlice;
import java.nio.charset.StandardCharsets;
import java.util.Locale;

/**
 * Finds a text in dead letters, whatever its case. It reads a message as its group gets it, so it cannot reveal a value that the
 * transform hides. Immutable.
 */
final class DeadLetterSearch {

    private final String wanted;

    /** As it stands within a string of JSON. */
    private final String escaped;

    DeadLetterSearch(String text) {

        wanted = text.toLowerCase(Locale.ROOT);
        escaped = wanted.replace("\\", "\\\\").replace("\"", "\\\"");
    }

    boolean matches(Listed listed) {
        RenderedEvent event = listed.event();
        return isIn(listed.lastError().orElse(""))
                || isIn(event.schema() + "." + event.table())
                || isIn(new String(values(event), StandardCharsets.UTF_8));
    }

    /** The metadata is left out, because its ids and times contain most short numbers. A failed transform leaves no JSON. */
    private static byte[] values(RenderedEvent event) {
        return event.isShaped() || event.json().length == 0
                ? event.body()
                : JsonSlice.of(event.json()).member("record").copy();
    }

    private boolean isIn(String text) {
        String lower = text.toLowerCase(Locale.ROOT);
        return lower.contains(wanted) || lower.contains(escaped);
    }
}
