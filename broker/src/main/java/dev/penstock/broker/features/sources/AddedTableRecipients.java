package dev.penstock.broker.features.sources;

import dev.penstock.base.alerts.Words;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Tells which webhooks and sinks send out the tables that are added to a source, although they do not name them. Pure. */
public final class AddedTableRecipients {

    private static final Set<String> WITHOUT_TABLES = Set.of(Action.MESSAGE.word(), Action.GAP.word());

    private AddedTableRecipients() {}

    /**
     * Returns a sentence if the filter selects any of the tables by a pattern, or because it has no tables.
     *
     * @param called the kind and the name of the recipient
     * @param added names and patterns
     */
    public static Optional<String> notice(String called, EventFilter filter, List<String> added) {
        if (!filter.actions().isEmpty() && WITHOUT_TABLES.containsAll(filter.actions())) {
            return Optional.empty();
        }
        TableFilter tables = new TableFilter(filter.tables());
        List<String> sent = added.stream()
                .flatMap(entry -> normalized(entry).stream())
                .filter(entry -> isUnnamedPart(TablePattern.parse(entry), tables))
                .toList();
        String why = tables.isEmpty()
                ? "it names no tables"
                : "its filter has "
                        + Words.names(tables.patterns().stream()
                                .map(TablePattern::text)
                                .toList());
        return sent.isEmpty()
                ? Optional.empty()
                : Optional.of("The " + called + " gets " + Words.names(sent) + " too, because " + why + ".");
    }

    /** A plan also describes a source that it refuses for a malformed name. */
    private static Optional<String> normalized(String entry) {
        try {
            return Optional.of(TablePattern.normalized(entry));
        } catch (IllegalArgumentException malformed) {
            return Optional.empty();
        }
    }

    private static boolean isUnnamedPart(TablePattern added, TableFilter tables) {
        return added.name().filter(tables::names).isEmpty()
                && (tables.isEmpty() || tables.patterns().stream().anyMatch(added::mayOverlap));
    }
}
