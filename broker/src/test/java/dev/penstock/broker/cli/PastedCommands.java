package dev.penstock.broker.cli;

import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;

/** The commands in the text of an alert. */
public final class PastedCommands {

    private static final Pattern ARGUMENT = Pattern.compile("'([^']*)'|\\S+");

    private PastedCommands() {}

    /** Returns the arguments of each command that follows these words in a sentence, as a shell splits them. */
    public static List<String[]> after(String words, String text) {
        return Pattern.compile(words + "[a-z ]*, run `penstock ([^`]*)`")
                .matcher(text)
                .results()
                .map(command -> ARGUMENT.matcher(command.group(1))
                        .results()
                        .map(word -> Objects.requireNonNullElse(word.group(1), word.group()))
                        .toArray(String[]::new))
                .toList();
    }
}
