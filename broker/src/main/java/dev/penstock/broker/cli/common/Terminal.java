package dev.penstock.broker.cli.common;

import java.io.Console;
import java.util.Objects;
import java.util.Optional;

/** Terminal at which a person answers questions. Tests supply their own. */
public interface Terminal {

    /** Shows the question and returns the line that is typed; empty at the end of the input. */
    String ask(String question);

    /** Present if both standard input and standard output are a terminal. */
    static Optional<Terminal> ofThisProcess() {
        return Optional.ofNullable(System.console())
                .filter(Terminal::isTerminal)
                .map(console -> question -> Objects.requireNonNullElse(console.readLine("%s", question), ""));
    }

    /** Java 22 to 24 have a console without a terminal too. Earlier versions lack the method that tells. */
    private static boolean isTerminal(Console console) {
        try {
            return (Boolean) Console.class.getMethod("isTerminal").invoke(console);
        } catch (ReflectiveOperationException e) {
            return true;
        }
    }
}
