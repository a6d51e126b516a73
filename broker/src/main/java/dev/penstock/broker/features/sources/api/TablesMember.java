package dev.penstock.broker.features.sources.api;

import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.features.sources.FilterCheck;
import dev.penstock.broker.features.sources.SourceService;
import dev.penstock.replicator.postgres.publication.ColumnList;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.stream.Stream;

/** The member {@code tables} of a source in a resource file. */
record TablesMember(SourceService sources, FilterCheck publications) {

    /** Leaves out the tables that the publication lacks, so that a plan shows them, and has those that it has gained. Waits for Postgres. */
    List<String> read(AddedSource source) {
        publications.awaitRefresh(source.name());
        Published published = publications.published(source.name());
        List<String> own = source.setup().tables();
        List<String> named = sources.configOf(source.name())
                .map(config -> config.capture().get().tables())
                .orElse(List.of());
        List<String> listed = !named.isEmpty() && !named.contains("*.*")
                ? named
                : published.known() ? published.facts().listed() : sources.knownTables(source.name());
        // A source without tables demands a publication that exists, which is better than one that differs from its
        // owner's.
        if (own.isEmpty()
                && (!published.known()
                        || published.facts().isRestricted()
                        || listed.size() > SourceRequests.MAX_TABLES)) {
            return own;
        }
        TableFilter selected = new TableFilter(own);
        Stream<String> gained = listed.stream()
                .filter(table -> own.isEmpty()
                        || TablePattern.parse(table)
                                .name()
                                .filter(selected::wants)
                                .isEmpty());

        return Stream.concat(own.stream(), gained)
                .filter(table -> isPublished(source.name(), table))
                .distinct()
                .sorted()
                .toList();
    }

    boolean isPublished(String source, String table) {
        return TablePattern.parse(table)
                .name()
                .filter(name -> publications.isLeftOut(source, name))
                .isEmpty();
    }

    /** A file has no row filters, so it must not create a publication in the place of one that has them. */
    static List<String> exported(List<String> captured, ColumnList.Listing listing) {
        if (captured.isEmpty() || listing.filtersRows()) {
            return List.of();
        }
        List<TableName> listed = new TableFilter(listing.tables()).named();
        List<String> schemas = new TableFilter(listing.tables())
                .patterns().stream().flatMap(whole -> whole.schema().stream()).toList();
        List<TablePattern> patterns = new TableFilter(captured)
                .patterns().stream()
                        .filter(pattern -> listed.stream().anyMatch(pattern::matches)
                                || schemas.stream()
                                        .anyMatch(schema -> pattern.hasAnyTable() && pattern.matchesSchema(schema)))
                        .toList();
        Stream<String> others = listing.tables().stream()
                .filter(table -> captured.contains(table)
                        || TablePattern.parse(table)
                                .name()
                                .filter(name -> patterns.stream().anyMatch(pattern -> pattern.matches(name)))
                                .isEmpty());
        return Stream.concat(patterns.stream().map(TablePattern::text), others)
                .distinct()
                .sorted()
                .toList();
    }
}
