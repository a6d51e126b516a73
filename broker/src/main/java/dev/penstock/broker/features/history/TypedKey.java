package dev.penstock.broker.features.history;

import dev.penstock.base.text.Pasted;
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
import java.util.stream.Stream;

/**
 * A row's key as a person types it: {@code 42}, {@code 7,42}, {@code tenant=7,id=42}, the JSON of an event's key, a line of psql
 * such as {@code 7 | 42}, or {@code Key (tenant, id)=(7, 42)} from an error of Postgres. Which of these it is depends on the columns of the key. Immutable.
 */
record TypedKey(String text) {

    private static final Pattern PART = Pattern.compile("\\G\\s*+((?:\"[^\"]*+\"|[^,\"])*+)(?:,|(\\z))");

    private static final Pattern OF_ERROR =
            Pattern.compile("(?:DETAIL: +)?(?:Key )?\\(([^()]+)\\)=\\((.*)\\)(?: (?:already|is) .*)?");

    /** Returns the text of each column's value; empty if the key does not fit these columns. */
    Optional<Map<String, String>> of(List<String> columns) {
        Optional<Map<String, String>> named = json().or(this::ofError).or(this::named);
        if (named.isPresent() && named.get().keySet().equals(Set.copyOf(columns))) {
            return named;
        }
        List<String> values = columns.size() == 1 ? List.of(text) : values(columns.size());
        if (columns.isEmpty() || values.size() != columns.size() || (columns.size() > 1 && named.isPresent())) {
            return Optional.empty();
        }
        Map<String, String> key = new LinkedHashMap<>();
        for (int i = 0; i < columns.size(); i++) {
            key.put(columns.get(i), values.get(i));
        }
        return Optional.of(key);
    }

    private List<String> values(int count) {
        // psql has a space on each side of its bar, unless its output is unaligned.
        List<String> cells =
                Stream.of(text.split("\\|", -1)).map(Pasted::stripped).toList();
        List<String> parts = parts().stream().map(TypedKey::unquoted).toList();
        boolean isLine = parts.size() != count || (text.contains(" | ") && !text.contains("\""));
        return isLine && cells.size() == count ? cells : parts;
    }

    /** Postgres quotes no value there, so those of several columns must have no comma before a space. */
    private Optional<Map<String, String>> ofError() {
        Matcher error = OF_ERROR.matcher(Pasted.stripped(text));
        if (!error.matches()) {
            return Optional.empty();
        }
        String[] columns = error.group(1).split(", ", -1);
        String[] values = columns.length == 1
                ? new String[] {error.group(2)}
                : error.group(2).split(", ", -1);
        Map<String, String> key = new LinkedHashMap<>();
        for (int i = 0; i < columns.length && columns.length == values.length; i++) {
            key.put(unquoted(columns[i]), values[i]);
        }
        return Optional.of(key).filter(found -> !found.isEmpty());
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
        String whole = Pasted.stripped(text);
        boolean enclosed = whole.matches("(?s)\\(.*\\)|\\[.*]");
        Matcher part = PART.matcher(enclosed ? whole.substring(1, whole.length() - 1) : whole);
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
