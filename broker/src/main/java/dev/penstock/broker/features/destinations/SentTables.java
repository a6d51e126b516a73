package dev.penstock.broker.features.destinations;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.base.alerts.Words;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * The rule that a webhook or a sink names its tables, so that it does not grow with its source unless somebody has said so. Those of earlier
 * releases keep running without tables. Pure.
 */
public final class SentTables {

    /** Advice with more tables could not be read, and a pattern serves such a source better. */
    private static final int MOST_ADVISED = 50;

    private static final List<String> ALL = List.of(TablePattern.ALL);

    private SentTables() {}

    /** Returns whether the filter selects the rows of all tables without saying so. */
    public static boolean areUnnamed(EventFilter filter) {
        return filter.tables().isEmpty() && !filter.actions().equals(List.of(Action.MESSAGE.word()));
    }

    /**
     * Throws {@link Refused} if a creation or a change leaves the tables unnamed.
     *
     * @param before the filter that is changed, or nothing for a creation
     * @param ofSource returns the tables to advise, if any are known
     */
    public static void require(
            ConsumerKind kind, Optional<EventFilter> before, EventFilter wanted, Supplier<List<String>> ofSource) {
        if (areUnnamed(wanted) && before.filter(SentTables::areUnnamed).isEmpty()) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    kind.can(Ability.FILTER) ? refusal(kind, ofSource.get()) : refusalOfArchive());
        }
    }

    private static String refusal(ConsumerKind kind, List<String> tables) {
        String first = tables.isEmpty() || tables.size() > MOST_ADVISED
                ? "Name its tables with --table, or in 'filter.tables'.\n"
                : "Name its tables (in a file or a request, in 'filter.tables'), and leave out those that it is not to get: `"
                        + options(tables) + "`\n";
        return first + "For all tables, also later ones: " + advice(ALL) + "\n"
                + "A " + kind.word()
                + " must name its tables, because it would otherwise send out each table that is added to the source.\n"
                + "It gets logical messages only with the action message, and needs no tables if that is its only action.";
    }

    private static String refusalOfArchive() {
        return "Say that it gets all tables, also later ones: " + advice(ALL) + "\n"
                + "An archive has the whole stream, so it sends out each table that is added to the source.";
    }

    private static String options(List<String> tables) {
        return tables.stream()
                .map(table -> "--table " + Words.tableArgument(table))
                .collect(Collectors.joining(" "));
    }

    private static String advice(List<String> tables) {
        ArrayNode member = JsonNodeFactory.instance.arrayNode();
        tables.forEach(member::add);
        return options(tables) + " (in a file or a request, \"filter\": {\"tables\": " + member + "})";
    }
}
