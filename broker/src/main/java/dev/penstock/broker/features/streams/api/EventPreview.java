package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.engine.events.RenderedEvent;
import dev.penstock.broker.http.Pieces;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * Shortens large events for lists. A preview has the members of its event, with the longest values of the row replaced by their
 * beginning, and the member {@code cut}. Requests have it as an unwrapped member. Immutable.
 */
public record EventPreview(
        @Doc("Cuts the longest values of an event whose row has more than this many bytes.")
        @Range(min = 256, max = 1 << 20)
        Optional<Integer> preview) {

    /** Leaves every event whole. */
    public static final EventPreview NONE = new EventPreview(Optional.empty());

    /** Even in a row of many columns, numbers, times and UUIDs stay whole. */
    private static final int MIN_VALUE_BYTES = 48;

    private static final List<String> ROWS = List.of("record", "changes");

    private int maxBytes() {
        return preview.orElse(Integer.MAX_VALUE);
    }

    /** Returns nothing if the event was read without its JSON, or if its transform has failed. */
    public Optional<JsonSlice> ifRendered(RenderedEvent event) {
        return Optional.of(ofMessage(event)).filter(json -> json.length > 0).map(JsonSlice::of);
    }

    /** A format or a body has no row whose values could be cut, so such a message is cut as a whole. */
    public byte[] ofMessage(RenderedEvent event) {
        if (!event.isShaped()) {
            return of(event.json());
        }
        return event.body().length <= maxBytes()
                ? event.body()
                : beginning(JsonSlice.of(event.body()), maxBytes()).bytes();
    }

    /** Returns the event itself if its values are short enough. */
    public byte[] of(byte[] event) {
        if (event.length <= maxBytes()) {
            return event;
        }
        Map<String, JsonSlice> members = JsonSlice.of(event).members();
        Map<String, Map<String, JsonSlice>> rows = new LinkedHashMap<>();
        ROWS.forEach(
                name -> rows.put(name, Objects.requireNonNull(members.get(name)).members()));
        int valueBytes = valueBytes(
                rows.values().stream().flatMap(row -> row.values().stream()).toList());
        Set<String> cut = new LinkedHashSet<>();
        rows.forEach((name, row) -> {
            if (!row.isEmpty()) {
                row.entrySet().stream()
                        .filter(column -> column.getValue().length() > valueBytes)
                        .forEach(column -> {
                            cut.add(column.getKey());
                            column.setValue(beginning(column.getValue(), valueBytes));
                        });
                members.put(name, JsonOutput.object(row));
            }
        });
        if (cut.isEmpty()) {
            return event;
        }
        members.put(
                "cut",
                JsonSlice.of(Pieces.joined(RecordWriter.pieces(new Event.PreviewCut(event.length, List.copyOf(cut))))));
        return JsonOutput.object(members).bytes();
    }

    /** Returns how long each value may be: short values stay whole, and the long ones share what is left. */
    public int valueBytes(List<JsonSlice> values) {
        int[] lengths = values.stream().mapToInt(JsonSlice::length).sorted().toArray();
        int left = maxBytes();
        for (int i = 0; i < lengths.length; i++) {
            int share = left / (lengths.length - i);
            if (lengths[i] > share) {
                return Math.max(MIN_VALUE_BYTES, share);
            }
            left -= lengths[i];
        }
        return Integer.MAX_VALUE;
    }

    /** Returns a JSON string with the beginning of a value that is too long: of a string its text, of any other its JSON. */
    public static JsonSlice beginning(JsonSlice value, int maxBytes) {
        String text = value.beginning(maxBytes);
        int end = 0;
        for (int bytes = 0; end < text.length() && bytes < maxBytes; end = text.offsetByCodePoints(end, 1)) {
            char c = text.charAt(end);
            bytes += c < ' ' ? 6 : c < 0x80 ? 1 : Character.isSurrogate(c) ? 12 : 3;
        }
        return JsonOutput.quoted(text.substring(0, end) + "…");
    }
}
