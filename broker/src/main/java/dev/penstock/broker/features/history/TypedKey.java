package dev.penstock.broker.features.history;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Json;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * A row's key as a person types it: {@code 42}, {@code 7,42}, {@code tenant=7,id=42}, or the JSON of an event's key. Which of these
 * it is depends on the columns of the key. Immutable.
 */
record TypedKey(String text) {

    private static final Pattern PART = Pattern.compile("\\G\\s*+((?:\"[^\"]*+\"|[^,\"])*+)(?:,|(\\z))");

    /** Returns the text of each column's value; empty if the key does not fit these columns. */
    Optional<Map<String, String>> of(List<String> columns) {
        Optional<Map<String, String>> named = json().or(this::named);
        if (named.isPresent() && named.get().keySet().equals(Set.copyOf(columns))) {
            return named;
        }
        List<String> values = columns.size() == 1
                ? List.of(text)
                : parts().stream().map(TypedKey::unquoted).toList();
        if (columns.isEmpty() || values.size() != columns.size() || (columns.size() > 1 && named.isPresent())) {
            return Optional.empty();
        }
        Map<String, String> key = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            key.put(columns.get(i), values.get(i));
        }
        return Optional.of(key);
    }

    private Optional<Map<String, String>> json() {
        byte[] json = text.strip().getBytes(StandardCharsets.UTF_8);
        try {
            return Json.object(json).isEmpty() ? Optional.empty() : Optional.of(RowChange.texts(Json.membersOf(json)));
        } catch (HttpFailure notAnObject) {
            return Optional.empty();
        }
    }

    private Optional<Map<String, String>> named() {
        Map<String, String> key = new LinkedHashMap<>();
        for (String part : parts()) {
            int sign = part.indexOf('=');
            // Base64 ends with this sign, and a quoted value may contain it.
            if (sign < 1 || part.endsWith("=") || part.startsWith("\"")) {
                return Optional.empty();
            }
            key.put(
                    part.substring(0, sign).strip(),
                    unquoted(part.substring(sign + 1).strip()));
        }
        return Optional.of(key).filter(found -> !found.isEmpty());
    }

    /** Splits at the commas outside of double quotes. The whole may be in parentheses, as in the messages of Postgres. */
    private List<String> parts() {
        boolean enclosed = text.matches("(?s)\\(.*\\)|\\[.*]");
        Matcher part = PART.matcher(enclosed ? text.substring(1, text.length() - 1) : text);
        List<String> parts = new ArrayList<>();
        while (part.find()) {
            parts.add(part.group(1).strip());
            if (part.group(2) != null) {
                return parts;
            }
        }
        return List.of();
    }

    private static String unquoted(String part) {
        return part.length() > 1 && part.startsWith("\"") && part.endsWith("\"")
                ? part.substring(1, part.length() - 1).replace("\"\"", "\"")
                : part;
    }
}
