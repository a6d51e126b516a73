package dev.penstock.broker.cli.common;

import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Option {@code --yes} of commands that cannot be undone. Without it, a person at a terminal is asked first. */
public final class ConfirmOption {

    @Option(names = "--yes", description = "Confirm the command, which cannot be undone, instead of being asked.")
    private boolean given;

    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /**
     * Asks a person, and refuses a script that does not give {@code --yes}.
     *
     * @param name arguments of the command, to repeat it with {@code --yes}
     * @param consequence warning that the user gets without {@code --yes}
     * @param instead alternative to the command; may be empty
     */
    public void require(String name, String consequence, String instead) {
        requireOfScript(name, consequence, instead);
        ask(consequence + instead);
    }

    /** The first half of {@link #require}, for a command that looks up what it would destroy before it asks. */
    public void requireOfScript(String name, String consequence, String instead) {
        if (!given && !willAsk()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    consequence,
                    "to confirm, run " + Objects.requireNonNull(command).qualifiedName(" ") + " "
                            + (name + " --yes").strip() + instead);
        }
    }

    /** True if a person is at the terminal and has not given {@code --yes}. */
    public boolean willAsk() {
        return person().isPresent();
    }

    /** Asks a person, and fails unless the answer is yes. A script goes on without {@code --yes}. */
    public void ask(String consequence) {
        if (willAsk()) {
            choose(consequence, "Continue? [y/N] ", Map.of("y", true, "yes", true));
        }
    }

    /**
     * Asks a person for one of several ways, and fails at any other answer. Call it only if {@link #willAsk}.
     *
     * @param ways by their answers in lower case
     */
    public <T> T choose(String consequence, String question, Map<String, T> ways) {
        String warning = String.join(
                System.lineSeparator(), Lines.wrapped("warning: ", consequence.replaceAll("\\p{Cntrl}", "?"), 2));
        String answer = person().orElseThrow().ask(warning + System.lineSeparator() + question);
        T chosen = ways.get(answer.strip().toLowerCase(Locale.ROOT));
        if (chosen == null) {
            throw new CommandFailed(ExitCode.FAILURE, "not confirmed; nothing was changed", "");
        }
        return chosen;
    }

    private Optional<Terminal> person() {
        return given
                ? Optional.empty()
                : CliEnvironment.of(Objects.requireNonNull(command)).terminal().get();
    }
}
