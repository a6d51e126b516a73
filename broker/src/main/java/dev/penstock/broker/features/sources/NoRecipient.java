package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.text.ShellWord;
import dev.penstock.storage.model.TableArgument;
import java.util.List;
import java.util.stream.Collectors;

/** The refusals of requests for existing rows that would reach nobody. Pure. */
final class NoRecipient {
    private static final int MAX_NAMED = 5;
    private static final String RULE =
            "Nobody would get the rows, because a consumer gets them only if it is a sink that keeps a copy, or if the request names it";

    private NoRecipient() {}

    /** @param able the consumers that select the rows */
    static Refused ofBackfill(BackfillService.Unnamed request, List<String> able) {
        String table = TableArgument.of(request.table());
        if (able.isEmpty()) {
            return new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "Run `penstock groups create NAME --stream " + request.source() + " --table " + table
                            + " --backfill` for a new group that begins with the existing rows.\n"
                            + "Nobody would get the rows, because no consumer selects the existing rows of this table.");
        }
        String command = "penstock backfill start " + table + " --source " + request.source()
                + (request.where().isEmpty() ? "" : " --where " + argument(request.where()))
                + (request.rowsPerSecond() == 0 ? "" : " --rate " + request.rowsPerSecond());
        return new Refused(
                ErrorCode.INVALID_REQUEST,
                able.stream()
                                .limit(MAX_NAMED)
                                .map(name ->
                                        "If " + name + " needs the rows, run `" + command + " --group " + name + "`.\n")
                                .collect(Collectors.joining())
                        + (able.size() > MAX_NAMED
                                ? "The same holds for " + (able.size() - MAX_NAMED) + " more consumers.\n"
                                : "")
                        + RULE + " in 'group'.");
    }

    /** It offers no command with the name of a consumer, because whoever follows an alert has not asked for existing rows. */
    static Refused ofResync(String source, List<String> able) {
        String names = able.stream().limit(MAX_NAMED).collect(Collectors.joining(", "))
                + (able.size() > MAX_NAMED ? " and " + (able.size() - MAX_NAMED) + " more" : "");
        return new Refused(
                ErrorCode.INVALID_REQUEST,
                "Run `penstock sources accept-gap " + source + " --yes` to continue without sending existing rows.\n"
                        + (able.isEmpty()
                                ? ""
                                : "Or add --group NAME for each consumer that needs all rows again. These could get them: "
                                        + names + ".\n")
                        + RULE + " in 'groups'.");
    }

    private static String argument(String condition) {
        return ShellWord.of(condition).orElse("CONDITION");
    }
}
