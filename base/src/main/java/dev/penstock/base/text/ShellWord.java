package dev.penstock.base.text;

import java.util.Optional;
import java.util.regex.Pattern;

/** Writes a text as one argument of a command that a message suggests. Pure. */
public final class ShellWord {

    private static final Pattern PLAIN = Pattern.compile("[A-Za-z0-9_./:@,=+-]+");

    private ShellWord() {}

    /** Returns nothing for a text with a backtick or a control character, which would end the command in the message early. */
    public static Optional<String> of(String text) {
        if (text.chars().anyMatch(c -> c == '`' || Character.isISOControl(c))) {
            return Optional.empty();
        }
        if (PLAIN.matcher(text).matches()) {
            return Optional.of(text);
        }
        boolean readsBetterInDoubleQuotes = text.contains("'") && text.chars().noneMatch(c -> "\"$\\!".indexOf(c) >= 0);
        return Optional.of(readsBetterInDoubleQuotes ? '"' + text + '"' : "'" + text.replace("'", "'\\''") + "'");
    }
}
