package dev.penstock.broker.features.tables;

import java.text.Normalizer;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;

/** Makes distinct Java identifiers from any names of Postgres. They are ASCII, so a file compiles in every encoding. One scope. */
final class JavaNames {

    private static final Set<String> KEYWORDS = Set.of("""
            abstract assert boolean break byte case catch char class const continue default do double else enum extends false final
            finally float for goto if implements import instanceof int interface long native new null package private protected public
            return short static strictfp super switch synchronized this throw throws transient true try void volatile while _
            """.strip().split("\\s+"));

    /** A component cannot have the name of a method of {@link Object}. */
    private static final Set<String> METHODS =
            Set.of("clone", "finalize", "getClass", "hashCode", "notify", "notifyAll", "toString", "wait");

    /** In lower case, because some file systems cannot hold two classes whose names differ only in case. */
    private final Set<String> used = new HashSet<>();

    static boolean isPackage(String name) {
        return Arrays.stream(name.split("\\.", -1))
                .allMatch(part -> part.matches("[A-Za-z_]\\w*") && !KEYWORDS.contains(part));
    }

    /** @param reserved types that the file uses */
    String type(String name, Set<String> reserved) {
        String type = joined(name, "Table");
        return distinct(reserved.contains(type) ? type + "Row" : type);
    }

    String component(String column) {
        String joined = joined(column, "Column");
        String name = Character.toLowerCase(joined.charAt(0)) + joined.substring(1);
        return distinct(KEYWORDS.contains(name) || METHODS.contains(name) ? name + "Value" : name);
    }

    private String distinct(String name) {
        String free = name;
        for (int number = 2; !used.add(free.toLowerCase(Locale.ROOT)); number++) {
            free = name + number;
        }
        return free;
    }

    /** @param prefix stands before a name that does not begin with a letter */
    private static String joined(String name, String prefix) {
        String unaccented = Normalizer.normalize(name, Normalizer.Form.NFD).replaceAll("\\p{M}", "");
        String joined = Arrays.stream(unaccented.split("[^A-Za-z0-9]+"))
                .filter(word -> !word.isEmpty())
                .map(word -> word.matches("[A-Z0-9]+") ? word.toLowerCase(Locale.ROOT) : word)
                .map(word -> Character.toUpperCase(word.charAt(0)) + word.substring(1))
                .collect(Collectors.joining());
        return joined.matches("[A-Z].*") ? joined : prefix + joined;
    }

    /** Control characters get octal escapes, because the compiler reads the Unicode escape of a line break as a line break. */
    static String literal(String text) {
        StringBuilder literal = new StringBuilder("\"");
        text.chars().forEach(c -> {
            if (c < ' ' || c > '~') {
                literal.append(c < ' ' ? "\\%03o".formatted(c) : "\\u%04x".formatted(c));
            } else {
                literal.append(c == '"' || c == '\\' ? "\\" : "").append((char) c);
            }
        });
        return literal.append('"').toString();
    }
}
