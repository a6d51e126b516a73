package dev.penstock.replicator.setup;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.inspection.TableListFinder;
import java.util.List;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiPredicate;
import java.util.stream.Collectors;

/** The tables of its publication that a source stores. Stateless; each method blocks. */
public final class StoredTables {

    private StoredTables() {}

    /** Has partitions and their roots alike. Throws {@link NotAccepted} if the database cannot be asked. */
    public static SortedSet<String> of(SourceConfig source) {
        return names(source, CatalogView::sends);
    }

    /** Returns why the source would not get a table that it names, although that is published. Throws as {@link #of} does. */
    public static Optional<String> refusal(SourceConfig source) {
        CaptureFilter filter = source.capture().get();
        if (filter.tables().isEmpty()) {
            return Optional.empty();
        }
        return names(
                        source,
                        (view, table) -> table.membership().isUnnamed()
                                && table.storesRows()
                                && filter.takes(filter.namesOf(table)))
                .stream()
                .findFirst()
                .map(partition ->
                        "publication '" + source.publication() + "' sends the changes of the partition " + partition
                                + " under the name of its root, so a source cannot store it without the other partitions. Name the root, or give the"
                                + " source a publication of its own");
    }

    /** Describes the tables of the publication as the source has them. Throws as {@link #of} does. */
    public static CatalogView published(SourceConfig source) {
        try {
            return TableListFinder.published(Replicator.settings(source, 0));
        } catch (SourceFault fault) {
            throw new NotAccepted(fault.failure());
        }
    }

    /** Returns the published tables that the source does not name. */
    public static List<String> unnamed(CatalogView published) {
        return published.tables().values().stream()
                .filter(table -> table.membership().isUnnamed() && table.storesRows())
                .map(table -> table.name().text())
                .sorted()
                .toList();
    }

    private static SortedSet<String> names(SourceConfig source, BiPredicate<CatalogView, TableShape> test) {
        CatalogView view = published(source);
        return view.tables().values().stream()
                .filter(table -> test.test(view, table))
                .map(table -> table.name().text())
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
