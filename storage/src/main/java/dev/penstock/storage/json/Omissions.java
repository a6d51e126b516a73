package dev.penstock.storage.json;

import dev.penstock.storage.model.ChangeEvent;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The values that an event lacks because they would make it too large, which its metadata has as the member {@code omitted}. Each map has
 * the size of a column's value in bytes of Postgres' text.
 *
 * @param record those of the row, or the content of a logical message
 * @param changes the old values of an update
 */
public record Omissions(Map<String, Long> record, Map<String, Long> changes) {

    public static final String MEMBER = "omitted";
    public static final Omissions NONE = new Omissions(Map.of(), Map.of());

    /** Reads the metadata of an event. */
    public static Omissions in(JsonSlice metadata) {
        return of(metadata.member(MEMBER));
    }

    /** Reads the member, which may be null or absent. */
    public static Omissions of(JsonSlice member) {
        return member.isObject()
                ? new Omissions(sizes(member.member("record")), sizes(member.member("changes")))
                : NONE;
    }

    public static Omissions of(ChangeEvent event) {
        return stored(JsonSlice.of(event.unparsed()));
    }

    /** Reads the fragment {@code unparsed} of a stored event. */
    public static Omissions stored(JsonSlice unparsed) {
        return unparsed.length() == 0 ? NONE : in(metadata(unparsed));
    }

    /** Returns the changed columns whose old values the event lacks. An event names these also if it does not have the member. */
    public static List<String> oldValuesOf(ChangeEvent event) {
        return event.unparsed().length == 0
                ? List.of()
                : metadata(JsonSlice.of(event.unparsed()))
                        .member("changes_omitted")
                        .texts();
    }

    /** In the stored fragment, further members of the metadata follow the names of the unparsed columns. */
    static JsonSlice metadata(JsonSlice unparsed) {
        return JsonOutput.object().put("unparsed", unparsed).finish();
    }

    private static Map<String, Long> sizes(JsonSlice object) {
        Map<String, Long> sizes = new LinkedHashMap<>();
        object.forEachMember((column, size) -> sizes.put(column, Long.parseLong(size.text())));
        return sizes;
    }

    public boolean isEmpty() {
        return record.isEmpty() && changes.isEmpty();
    }

    /** Returns the member with a comma before it, as it ends the fragment {@code unparsed}. It is empty if no value is left out. */
    public byte[] written() {
        return isEmpty()
                ? ChangeEvent.ABSENT
                : (",\"" + MEMBER + "\":{\"record\":" + json(record).written() + ",\"changes\":"
                                + json(changes).written() + "}")
                        .getBytes(StandardCharsets.UTF_8);
    }

    private static JsonSlice json(Map<String, Long> sizes) {
        JsonOutput object = JsonOutput.object();
        sizes.forEach((column, bytes) -> object.put(column, bytes.longValue()));
        return object.finish();
    }
}
