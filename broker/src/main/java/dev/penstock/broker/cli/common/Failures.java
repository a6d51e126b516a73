package dev.penstock.broker.cli.common;

import dev.penstock.base.config.Secret;
import dev.penstock.client.PenstockException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import picocli.CommandLine;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.UnmatchedArgumentException;

/** Prints each failure of a command with its cause and remedy, and selects the exit code. */
public final class Failures {

    /** Names that other programs have for our commands. */
    private static final Map<String, String> OTHER_WORDS =
            Map.of("version", "--version", "list", "ls", "describe", "show", "get", "show");

    private Failures() {}

    public static void handledBy(CommandLine command) {
        command.setParameterExceptionHandler(Failures::wrongArguments);
        command.setExecutionExceptionHandler(Failures::failed);
        command.setExecutionStrategy(Failures::run);
    }

    /** For an unknown command with {@code --help}, picocli would print the help of its parent command. */
    private static int run(ParseResult arguments) {
        List<CommandLine> commands = arguments.asCommandLineList();
        CommandLine last = commands.get(commands.size() - 1);
        if (isUnknownCommand(last, last.getUnmatchedArguments())) {
            throw new UnmatchedArgumentException(last, last.getUnmatchedArguments());
        }
        return new CommandLine.RunLast().execute(arguments);
    }

    private static int wrongArguments(ParameterException e, String[] arguments) {
        CommandLine command = e.getCommandLine();
        PrintWriter err = command.getErr();
        String name = command.getCommandSpec().qualifiedName(" ");
        if (e instanceof UnmatchedArgumentException unmatched && isUnknownCommand(command, unmatched.getUnmatched())) {
            String word = unmatched.getUnmatched().get(0);
            String path = name.substring(name.indexOf(' ') + 1);
            err.println("penstock: unknown command '" + (path.equals(name) ? "" : path + " ") + shown(word) + "'"
                    + suggestions(word, command, unmatched.getSuggestions()));
        } else {
            err.println("penstock: " + e.getMessage());
        }
        err.println("  see: " + name + " --help");
        return ExitCode.USAGE;
    }

    private static boolean isUnknownCommand(CommandLine command, List<String> unmatched) {
        return !command.getSubcommands().isEmpty()
                && !unmatched.isEmpty()
                && !unmatched.get(0).startsWith("-");
    }

    /** Suggests only commands with the same first letter: picocli has a suggestion for every word. */
    private static String suggestions(String word, CommandLine command, List<String> names) {
        String known = OTHER_WORDS.getOrDefault(word, "");
        List<String> near = known.startsWith("--") || command.getSubcommands().containsKey(known)
                ? List.of(known)
                : names.stream()
                        .filter(name -> name.regionMatches(true, 0, word, 0, 1))
                        .toList();
        return near.isEmpty() ? "" : "; did you mean " + String.join(" or ", near) + "?";
    }

    private static String shown(String text) {
        return text.replaceAll("\\p{Cntrl}", "?");
    }

    private static int failed(Exception e, CommandLine command, ParseResult arguments) {
        PrintWriter err = command.getErr();
        if (e instanceof CommandFailed failure) {
            print(err, String.valueOf(failure.getMessage()), failure.remedy());
            return failure.exitCode();
        }
        if (e instanceof PenstockException refusal) {
            print(err, text(refusal, arguments.originalArgs()), remedyOf(refusal));
            return exitCodeOf(refusal);
        }
        if (e instanceof Secret.Unreadable unreadable) {
            print(err, String.valueOf(unreadable.getMessage()), "name a file that holds the password");
            return ExitCode.USAGE;
        }
        err.println("penstock: this should not have happened; please report it with what follows");
        e.printStackTrace(err);
        return ExitCode.FAILURE;
    }

    static String text(PenstockException refusal, List<String> arguments) {
        String request = refusal.requestId().isEmpty() ? "" : " (request " + refusal.requestId() + ")";
        // The lines after the first show an expression with its fault: nothing is to stand behind them.
        String[] lines = refusal.detail().split("\n", 2);
        String first = List.of("RISK_NOT_ACCEPTED", "INVALID_REQUEST").contains(refusal.code())
                ? new RepeatedCommand(arguments).in(lines[0])
                : lines[0];
        return first + " [" + refusal.code() + "]" + request + (lines.length > 1 ? "\n" + lines[1] : "");
    }

    /** @param message one problem per line */
    public static void print(PrintWriter err, String message, String remedy) {
        message.lines().forEach(line -> err.println("penstock: " + shown(line)));
        if (!remedy.isEmpty()) {
            err.println("  fix: " + remedy);
        }
    }

    public static int exitCodeOf(PenstockException e) {
        if (e.code().equals("WAIT_TIMEOUT")) {
            return ExitCode.UNAVAILABLE;
        }
        return switch (e.status()) {
            case 0, 429, 503, 504 -> ExitCode.UNAVAILABLE;
            case 400, 422 -> ExitCode.USAGE;
            case 401, 403 -> ExitCode.AUTHENTICATION;
            case 404 -> ExitCode.NOT_FOUND;
            case 409, 410, 412 -> ExitCode.CONFLICT;
            default -> ExitCode.FAILURE;
        };
    }

    private static String remedyOf(PenstockException e) {
        return switch (e.code()) {
            case PenstockException.UNREACHABLE ->
                "is a node running there? Check --url, PENSTOCK_URL, or penstock demo";
            case PenstockException.NO_ANSWER -> "it may have been applied; look, then repeat it";
            case PenstockException.TLS ->
                "name the certificate of the nodes' authority with --ca-file or PENSTOCK_CA_FILE, and the nodes as the"
                        + " certificates do";
            case "GROUP_EXISTS" ->
                "take another name; penstock groups show says how the group is, penstock groups update changes it, and"
                        + " penstock webhooks update the endpoint of a webhook";
            case "UNKNOWN_GROUP" -> "penstock groups ls shows what there is";
            case "UNKNOWN_STREAM" -> "penstock streams ls and penstock sources ls show what there is";
            case "UNKNOWN_BACKFILL" -> "penstock backfill ls shows what there is";
            case "UNKNOWN_EVENT" -> "an event has its id in its JSON; penstock tail prints offsets";
            case "UNKNOWN_KEY" -> "penstock keys ls shows what there is";
            case "MASTER_KEY" ->
                "give all nodes the same cluster.master_key (32 or more random characters, as penstock init writes it),"
                        + " then restart them one by one";
            case "ROWS_CHANGED" ->
                "add --changed-rows range_only if the consumer acts on each event, or --changed-rows to_present if it keeps rows";
            case "NO_LEADER" -> "penstock cluster shows which nodes are up; a majority is needed";
            default ->
                switch (e.status()) {
                    case 401 ->
                        "check --token or PENSTOCK_TOKEN: <id>.<secret> of a key that is not revoked, made by penstock keys"
                                + " create or in the nodes' penstock.yaml";
                    case 403 -> "use a key with the scope that this needs, such as admin";
                    default -> "";
                };
        };
    }
}
