package dev.penstock.storage.json;

import dev.penstock.storage.model.ChangeEvent;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The member {@code unread} of an event's metadata. It names the unchanged columns whose values the source should have read, and could not. Stateless. */
public final class UnreadValues {

    public static final String MEMBER = "unread";

    private UnreadValues() {}

    /** Reads the JSON of an event, and is quick for one without the member. */
    public static List<String> in(byte[] event) {
        JsonSlice json = JsonSlice.of(event);
        return json.contains('"' + MEMBER + "\":[") ? texts(json.member("metadata")) : List.of();
    }

    /** Reads the fragment {@code unparsed} of a stored event. */
    public static List<String> stored(JsonSlice unparsed) {
        return unparsed.length() == 0 ? List.of() : texts(Omissions.metadata(unparsed));
    }

    private static List<String> texts(JsonSlice metadata) {
        return metadata.member(MEMBER).texts();
    }

    /** Returns the member with a comma before it, as it ends the fragment {@code unparsed}. It is empty without columns. */
    public static byte[] written(List<String> columns) {
        JsonSlice names =
                JsonOutput.array(columns.stream().map(JsonOutput::quoted).toList());
        return columns.isEmpty()
                ? ChangeEvent.ABSENT
                : (",\"" + MEMBER + "\":" + names.written()).getBytes(StandardCharsets.UTF_8);
    }
}
