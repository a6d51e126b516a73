package dev.penstock.expressions;

import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The words of a condition, as Postgres reads names and texts. They keep their quotes, and include the spaces. Immutable. */
record SqlWords(List<String> words) {
    private static final String BARE = "[A-Za-z_\\P{ASCII}][\\w$\\P{ASCII}]*+";
    private static final Pattern NAME = Pattern.compile(BARE + "|(?:\"[^\"\\x00]*+\")++");
    private static final Pattern WORD = Pattern.compile(NAME
            + "|(?:'[^']*+')++|(?:\\d++(?:\\.\\d++)?|\\.\\d++)(?:[eE][-+]?\\d++)?|<>|[<>!]=|=(?!=)|[-<>(),]|\\s++");
    private static final Set<String> KEYWORDS =
            Set.of("and", "or", "not", "is", "null", "in", "like", "between", "true", "false");

    /** Without quotes Postgres takes these for functions, even if the table has such columns. */
    private static final Pattern FUNCTION = Pattern.compile(
            "(?i)(current_|session_|system_)?user|current_(catalog|date|role|schema)|(current_|local)time(stamp)?");

    /** Returns nothing if the text has a sign that only filters have, such as a dot or {@code ==}. */
    static Optional<SqlWords> of(String text) {
        List<String> words = new ArrayList<>();
        Matcher word = WORD.matcher(text);
        for (int at = 0; at < text.length(); at = word.end()) {
            if (!word.region(at, text.length()).lookingAt()) {
                return Optional.empty();
            }
            words.add(word.group());
        }
        return Optional.of(new SqlWords(words));
    }

    List<String> quotedNames() {
        return words.stream()
                .filter(word -> word.startsWith("\""))
                .map(SqlWords::unquoted)
                .toList();
    }

    boolean callsFunction() {
        List<String> all = words.stream().filter(word -> !word.isBlank()).toList();
        return IntStream.range(1, all.size()).anyMatch(i -> all.get(i).equals("(") && isName(all.get(i - 1)));
    }

    String asFilter(Predicate<String> isColumn) {
        return mapped(word -> {
            if (isName(word)) {
                return "record" + RenamedText.step(column(word, isColumn));
            }
            return word.startsWith("'") ? RenamedText.quoted(unquoted(word)) : word;
        });
    }

    String renamed(Predicate<String> isColumn, UnaryOperator<String> today) {
        return mapped(word -> isName(word) ? TableName.quoted(today.apply(column(word, isColumn))) : word);
    }

    /** Returns the bare words that are functions in Postgres, in lower case. */
    List<String> bareFunctions() {
        return foldedWords().stream()
                .filter(word -> FUNCTION.matcher(word).matches())
                .distinct()
                .toList();
    }

    boolean comparesWithNull() {
        List<String> all = foldedWords();
        return IntStream.range(0, all.size())
                .anyMatch(i -> all.get(i).equals("null")
                        && (i == 0 || !Set.of("is", "not").contains(all.get(i - 1))));
    }

    private List<String> foldedWords() {
        return words.stream()
                .filter(word -> !word.isBlank())
                .map(SqlWords::folded)
                .toList();
    }

    private String mapped(UnaryOperator<String> change) {
        return words.stream().map(change).collect(Collectors.joining());
    }

    private static boolean isName(String word) {
        return NAME.matcher(word).matches() && !KEYWORDS.contains(folded(word));
    }

    /** A bare name keeps its capitals only where Postgres would find no column. */
    private static String column(String word, Predicate<String> isColumn) {
        if (word.startsWith("\"")) {
            return unquoted(word);
        }
        return isColumn.test(folded(word)) ? folded(word) : word;
    }

    /** Postgres folds only the letters of ASCII. */
    private static String folded(String word) {
        StringBuilder lower = new StringBuilder();
        word.codePoints().forEach(c -> lower.appendCodePoint(c <= 'Z' ? Character.toLowerCase(c) : c));
        return lower.toString();
    }

    private static String unquoted(String word) {
        String quote = word.substring(0, 1);
        return word.substring(1, word.length() - 1).replace(quote + quote, quote);
    }
}
