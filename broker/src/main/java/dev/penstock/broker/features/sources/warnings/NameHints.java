package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.text.DidYouMean;
import dev.penstock.storage.model.TableName;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The parts of warnings that suggest and list names. Stateless. */
final class NameHints {

    /** The longest name that Postgres allows. */
    private static final int MAX_CHARACTERS = 63;

    private static final int MAX_LISTED = 3;

    private NameHints() {}

    /** The most similar of the known names, whatever their case. */
    static Optional<String> nearest(String name, Collection<String> known) {
        return name.length() > MAX_CHARACTERS
                ? Optional.empty()
                : DidYouMean.nearest(name.toLowerCase(Locale.ROOT), known, one -> one.toLowerCase(Locale.ROOT));
    }

    /**
     * Returns whether a name is a slip for the similar one: it has the same letters in another case or order, lacks or adds the s of a plural,
     * or has the schema public or a schema too many. Any other may be that of a table which is yet to come, as carts is beside cards.
     */
    static boolean isMisspelt(String name, String similar) {
        List<String> wrong = parts(name);
        List<String> right = parts(similar);
        boolean hasRightSchema = wrong.size() != right.size()
                || wrong.getFirst().equals("public")
                || hasLettersOf(wrong.getFirst(), right.getFirst());
        return hasRightSchema && hasLettersOf(wrong.getLast(), right.getLast());
    }

    private static List<String> parts(String name) {
        return List.of(name.toLowerCase(Locale.ROOT).replaceAll("['\"]", "").split("\\.", 2));
    }

    /** Names with other numbers are those of shards, tenants or versions. */
    private static boolean hasLettersOf(String one, String other) {
        return one.replaceAll("\\D", "").equals(other.replaceAll("\\D", ""))
                && (Arrays.equals(
                                one.chars().sorted().toArray(),
                                other.chars().sorted().toArray())
                        || one.equals(other + "s")
                        || other.equals(one + "s"));
    }

    /** The end of a warning that suggests a name; empty if there is none. */
    static String didYouMean(Optional<String> name) {
        return name.map(found -> "; did you mean " + found + "?").orElse("");
    }

    /** The first few tables, and the number of the others. */
    static String listed(List<TableName> tables) {
        return listed(tables, TableName::text);
    }

    static String listed(List<TableName> tables, Function<TableName, String> text) {
        int others = tables.size() - MAX_LISTED;
        return tables.stream().limit(MAX_LISTED).map(text).collect(Collectors.joining(", "))
                + (others > 0 ? " and " + others + " more" : "");
    }
}
