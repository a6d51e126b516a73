package dev.penstock.broker.cli.common;

import java.io.PrintWriter;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * The program as the user has called it, such as {@code ./penstock}. Messages, also those of nodes, are written with plain
 * {@code penstock}, and get this name when they are shown, so that a suggested command can be pasted.
 */
public record CommandName(String called) {

    private static final String PLAIN = "penstock";

    /** The word is also the default name of a role, a slot and a publication, so it counts only before a command. */
    private static final Pattern BEFORE_COMMAND =
            Pattern.compile("(?<![\\w./-])penstock(?= (?:--help|\\[-|(?:COMMAND|demo|dev|bench|"
                    + HelpPages.SECTIONS.stream()
                            .flatMap(section -> section.commands().stream())
                            .collect(Collectors.joining("|"))
                    + ")\\b))");

    /** The launcher sets the variable. */
    public static CommandName of(CliEnvironment cli) {
        String called = cli.variable("PENSTOCK_COMMAND");
        return new CommandName(called.isEmpty() ? PLAIN : called);
    }

    public String in(String message) {
        return BEFORE_COMMAND.matcher(message).replaceAll(Matcher.quoteReplacement(called));
    }

    /** Returns a writer for messages. Rows and JSON must not pass through it. */
    public PrintWriter in(PrintWriter messages) {
        return new PrintWriter(messages, true) {
            @Override
            public void write(String text, int from, int length) {
                messages.write(in(text.substring(from, from + length)));
            }
        };
    }
}
