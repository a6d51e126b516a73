package dev.penstock.broker.cli.common;

import java.io.PrintWriter;
import java.lang.Character.UnicodeScript;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Breaks text into lines that fit a terminal. Stateless. */
public final class Lines {

    /** Columns of a terminal that has its usual size. */
    static final int WIDTH = 80;

    /** What a user may copy stays on one line: a command, text in quotes, and any word. */
    private static final Pattern UNBROKEN = Pattern.compile(
            "(?:\\./)?penstock [a-z][^;,]{0,55}(?:[;,](?= )|$)|(?:`[^`]*+`|(?<!\\w)'[^']*+'|\"[^\"]*+\"|\\S)++");

    private static final Set<UnicodeScript> WIDE_SCRIPTS =
            Set.of(UnicodeScript.HAN, UnicodeScript.HIRAGANA, UnicodeScript.KATAKANA, UnicodeScript.HANGUL);

    private Lines() {}

    /** Columns that a terminal takes for the text. */
    static int width(String text) {
        return text.codePoints().map(c -> isWide(c) ? 2 : 1).sum();
    }

    private static boolean isWide(int c) {
        boolean isEmoji = c >= 0x1F300 && c <= 0x1FAFF;
        return c >= 0x1100 && (isEmoji || WIDE_SCRIPTS.contains(UnicodeScript.of(c)));
    }

    /**
     * Appends the text to the start of a line, and breaks it at blanks. A word is never cut: a long one is indented
     * less, and only one that is longer than a whole line exceeds it.
     *
     * @param indent of the lines after the first
     */
    public static List<String> wrapped(String start, String text, int indent) {
        List<String> lines = new ArrayList<>();
        String line = start;
        int end = 0;
        for (MatchResult word : UNBROKEN.matcher(text).results().toList()) {
            String longer = line + text.substring(end, word.end());
            if (width(longer) <= WIDTH) {
                line = longer;
            } else {
                if (!line.isBlank()) {
                    lines.add(line.stripTrailing());
                }
                line = " ".repeat(Math.max(0, Math.min(indent, WIDTH - width(word.group())))) + word.group();
            }
            end = word.end();
        }
        lines.add(line.stripTrailing());
        return lines;
    }

    /** Returns a writer whose {@code println} wraps each line. */
    public static PrintWriter wrapping(PrintWriter out, int indent) {
        return new PrintWriter(out) {
            @Override
            public void println(String line) {
                line.lines().flatMap(one -> wrapped("", one, indent).stream()).forEach(one -> super.println(one));
                flush();
            }
        };
    }
}
