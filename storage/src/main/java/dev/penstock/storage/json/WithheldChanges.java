package dev.penstock.storage.json;

import dev.penstock.storage.model.ChangeEvent;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The member {@code changes_withheld} of an event's metadata. It names the changed columns whose old values a reader does not get, because its
 * filter did not select the old row. No event of a source has it. Stateless.
 */
public final class WithheldChanges {

    public static final String MEMBER = "changes_withheld";

    private WithheldChanges() {}

    /** Reads the fragment {@code unparsed} of an event. */
    public static List<String> stored(JsonSlice unparsed) {
        return unparsed.length() == 0
                ? List.of()
                : Omissions.metadata(unparsed).member(MEMBER).texts();
    }

    /** Returns the member with a comma before it, as it ends the fragment {@code unparsed}. It is empty without columns. */
    public static byte[] written(List<String> columns) {
        return columns.isEmpty()
                ? ChangeEvent.ABSENT
                : member(MEMBER, names(columns)).getBytes(StandardCharsets.UTF_8);
    }

    /** Returns the fragment {@code unparsed} with this member, and without the sizes of these columns' old values. */
    public static byte[] addedTo(JsonSlice unparsed, List<String> columns) {
        Map<String, JsonSlice> members =
                unparsed.length() == 0 ? Map.of() : Omissions.metadata(unparsed).members();
        StringBuilder fragment = new StringBuilder(members.isEmpty() ? "[]" : "");
        members.forEach((name, value) -> fragment.append(
                switch (name) {
                    case "unparsed" -> value.written();
                    case "changes_omitted" -> {
                        List<String> left = value.texts().stream()
                                .filter(column -> !columns.contains(column))
                                .toList();
                        yield left.isEmpty() ? "" : member(name, names(left));
                    }
                    case Omissions.MEMBER -> {
                        Omissions sizes = Omissions.of(value);
                        Map<String, Long> left = new LinkedHashMap<>(sizes.changes());
                        columns.forEach(left::remove);
                        yield new String(new Omissions(sizes.record(), left).written(), StandardCharsets.UTF_8);
                    }
                    default -> member(name, value);
                }));
        return fragment.append(member(MEMBER, names(columns))).toString().getBytes(StandardCharsets.UTF_8);
    }

    private static JsonSlice names(List<String> columns) {
        return JsonOutput.array(columns.stream().map(JsonOutput::quoted).toList());
    }

    private static String member(String name, JsonSlice value) {
        return ",\"" + name + "\":" + value.written();
    }
}
