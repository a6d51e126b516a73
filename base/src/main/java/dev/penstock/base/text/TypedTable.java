package dev.penstock.base.text;

import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/** The name of a table as a person types it, with or without its schema, its double quotes and spaces around it. Immutable. */
public record TypedTable(String text) {

    /** Splits at the commas outside of double quotes. */
    public static List<String> parted(String text) {
        List<String> parts = new ArrayList<>();
        boolean quoted = false;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            quoted ^= text.charAt(i) == '"';
            if (text.charAt(i) == ',' && !quoted) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    /** Returns what the text means if no table is known, so its schema defaults to public. Empty if it is no name. */
    public Optional<TableName> literal() {
        try {
            return Optional.of(TableName.parseOrPublic(Pasted.stripped(text)));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /**
     * Returns the known tables that it can mean. A name without a schema means the table in public, else each table with that name.
     * A dot belongs to the name of the table only if no known table has the part before it as its schema and the rest as its name.
     */
    public List<TableName> among(Collection<TableName> known) {
        String stripped = Pasted.stripped(text);
        Optional<TableName> literal = literal();
        Predicate<TableName> isBare = name -> name.table().equals(text)
                || name.table().equals(stripped)
                || TableName.quoted(name.table()).equals(stripped);
        List<Predicate<TableName>> readings = List.of(
                name -> name.text().equals(text),
                name -> literal.filter(name::equals).isPresent(),
                isBare.and(name -> name.schema().equals("public")),
                isBare);
        return readings.stream()
                .map(reading -> known.stream().filter(reading).distinct().toList())
                .filter(found -> !found.isEmpty())
                .findFirst()
                .orElse(List.of());
    }
}
