package dev.penstock.broker.cli.common;

import dev.penstock.base.text.ShellWord;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Turns the options that a refusal advises into the whole command, so that it can be pasted. A node knows only the request, so it ends the first
 * line of its refusal with the options in backticks. Pure.
 *
 * @param arguments those of the refused command
 */
record RepeatedCommand(List<String> arguments) {

    private static final Pattern ADVISED = Pattern.compile(": `((--[a-z-]+) [^`]*)`$");
    private static final Pattern NAME = Pattern.compile("\\w[\\w.-]*");

    /** A command with any other option is not repeated, because that may have a secret. */
    private static final Set<String> WITH_VALUE = Set.of(
            "--table",
            "--action",
            "--where",
            "--stream",
            "--mode",
            "--ordering",
            "--accept",
            "--format",
            "--body",
            "--at",
            "--after",
            "--max-deliveries",
            "--visibility-timeout",
            "--delay",
            "--retention",
            "--include",
            "--exclude",
            "--mask",
            "--rename");

    private static final Set<String> FLAGS =
            Set.of("--backfill", "--paced-backfill", "--yes", "--json", "--old-values", "--remove-unmatched");

    /** Returns the line with the whole command in place of the options, if it has any and the command can be shown. */
    String in(String line) {
        Matcher advised = ADVISED.matcher(line);
        return advised.find()
                ? without(advised.group(2))
                        .map(command -> line.substring(0, advised.start()) + ": `penstock " + command + " "
                                + advised.group(1) + "`")
                        .orElse(line.substring(0, advised.start()) + ": repeat the command with `" + advised.group(1)
                                + "`")
                : line;
    }

    private Optional<String> without(String replaced) {
        List<String> kept = new ArrayList<>();
        for (Iterator<String> rest = arguments.iterator(); rest.hasNext(); ) {
            String word = rest.next();
            String option = word.split("=", 2)[0];
            if (WITH_VALUE.contains(option) && (word.contains("=") || rest.hasNext())) {
                Optional<String> value =
                        ShellWord.of(word.contains("=") ? word.substring(option.length() + 1) : rest.next());
                if (value.isEmpty()) {
                    return Optional.empty();
                }
                if (!option.equals(replaced)) {
                    kept.add(option + " " + value.get());
                }
            } else if (FLAGS.contains(word) || NAME.matcher(word).matches()) {
                kept.add(word);
            } else {
                return Optional.empty();
            }
        }
        return Optional.of(String.join(" ", kept));
    }
}
