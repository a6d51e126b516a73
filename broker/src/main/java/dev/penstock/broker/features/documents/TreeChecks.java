package dev.penstock.broker.features.documents;

import static dev.penstock.broker.features.documents.DocumentFinding.failure;

import dev.penstock.base.alerts.Words;
import dev.penstock.broker.features.documents.DocumentFinding.Check;
import dev.penstock.broker.features.documents.DocumentFinding.Status;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CatalogTable;
import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.replicator.feed.RelatedTable.Column;
import dev.penstock.replicator.feed.RelatedTable.Index;
import dev.penstock.replicator.feed.RelatedTable.Leaf;
import dev.penstock.replicator.identity.IdentityGuard;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Says what a database lacks for one table of a tree, in all places where the tree has it. Pure. */
final class TreeChecks {
    private final RelatedTable table;
    private final DocumentTree root;
    private final String name;
    private final List<DocumentTree> places;
    private final PublicationFacts publication;
    private final String role;
    private final String source;

    private TreeChecks(RelatedTable table, DocumentTree root, PublicationFacts publication, SourceConfig source) {
        this.table = table;
        this.root = root;
        this.name = table.name().text();
        this.places =
                root.all().filter(place -> place.table().equals(table.name())).toList();
        this.publication = publication;
        this.role = source.user();
        this.source = source.name();
    }

    /** Returns the findings of all tables, the failures first. A stored tree can name tables and columns that are gone. */
    static List<DocumentFinding> of(
            DocumentTree root,
            Function<TableName, Optional<RelatedTable>> catalog,
            PublicationFacts publication,
            SourceConfig source) {
        List<DocumentFinding> findings = new ArrayList<>();
        if (!publication.leftOut().isEmpty()) {
            findings.add(failure(
                    Check.PUBLICATION,
                    "the publication leaves out " + String.join(" and ", publication.leftOut()) + ", so the "
                            + root.noun() + " would miss changes" + further(publication.obstacleToAllActions()),
                    publication.publishAll().toArray(String[]::new)));
        }
        for (TableName name : root.all().map(DocumentTree::table).distinct().toList()) {
            findings.addAll(catalog.apply(name)
                    .map(table -> new TreeChecks(table, root, publication, source).all())
                    .orElseGet(() -> List.of(failure(Check.TABLE, "there is no table " + name.text()))));
        }
        new SpellingCheck(catalog).of(root).forEach(findings::add);
        findings.sort(Comparator.comparing(DocumentFinding::status));
        return findings;
    }

    private static String further(String sentence) {
        return sentence.isEmpty() ? "" : ". " + sentence;
    }

    private List<DocumentFinding> all() {
        return unusable()
                .map(text -> List.of(failure(Check.TABLE, text)))
                .or(() -> unloggedPartition().map(List::of))
                .orElseGet(() -> Stream.of(
                                unpublished().stream(),
                                partlyPublished(),
                                privileges().stream(),
                                rowSecurity().stream(),
                                joins().flatMap(columns -> missingIndex(columns).stream()),
                                narrowIdentity().filter(finding -> root.timer().isEmpty()).stream())
                        .flatMap(findings -> findings)
                        .toList());
    }

    private Optional<String> unusable() {
        if (table.kind() == CatalogTable.Kind.NOT_LOGGED) {
            return Optional.of(
                    name + " is a view, a foreign table or an unlogged table, whose changes Postgres cannot publish");
        }
        if (table.key().isEmpty() && places.get(0).on().isEmpty()) {
            return Optional.of(
                    "the root " + name + " has no primary key, which the " + root.noun() + " need as their key");
        }
        List<String> known = table.columnNames();
        return namedColumns().stream()
                .filter(column -> !known.contains(column))
                .findFirst()
                .map(column -> name + " has no column " + column);
    }

    private Optional<DocumentFinding> unloggedPartition() {
        return publication.unlogged().stream()
                .filter(one -> one.ancestors().contains(table.name()))
                .findFirst()
                .map(one -> failure(
                        Check.TABLE,
                        "the partition " + one.table().text() + " of " + name + " is unlogged, so the " + root.noun()
                                + " would miss its changes" + further(one.obstacle()),
                        one.cure().toArray(String[]::new)));
    }

    /** Returns the lists of columns by which rows are looked up: downward to build a document, and upward to find it, which no timer does. */
    private Stream<List<String>> joins() {
        return places.stream()
                .flatMap(place -> Stream.concat(
                        Stream.of(Link.of(place).columns()),
                        place.with().stream()
                                .filter(joined -> root.timer().isEmpty())
                                .map(joined -> Link.of(joined).outerColumns())))
                .filter(columns -> !columns.isEmpty())
                .distinct();
    }

    private Set<String> namedColumns() {
        Set<String> columns = new LinkedHashSet<>(table.key());
        places.forEach(place -> columns.addAll(place.namedColumns()));
        return columns;
    }

    /** Returns the name under which the changes of a leaf are published. */
    private Optional<String> publishedAs(Leaf leaf) {
        return Stream.concat(Stream.of(leaf.name()), leaf.ancestors().stream())
                .map(TableName::text)
                .filter(publication.tables()::containsKey)
                .findFirst();
    }

    private Stream<String> publishedNames() {
        return table.leaves().stream()
                .flatMap(leaf -> publishedAs(leaf).stream())
                .distinct();
    }

    private PublicationFacts.Table facts(String published) {
        return Objects.requireNonNull(publication.tables().get(published));
    }

    private Optional<DocumentFinding> unpublished() {
        List<Leaf> missing = table.leaves().stream()
                .filter(leaf -> publishedAs(leaf).isEmpty())
                .toList();
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        Optional<RejectedWrites> incurable =
                table.rejections().stream().filter(one -> one.cure().isEmpty()).findFirst();
        List<String> sql = Stream.concat(
                        table.rejections().stream()
                                .flatMap(one -> one.cure().stream())
                                .distinct(),
                        Stream.of(publication.alter() + " ADD TABLE "
                                        + table.name().sql())
                                .filter(_ -> !table.sourceNamesTables()))
                .filter(_ -> incurable.isEmpty())
                .toList();
        String subject = missing.size() < table.leaves().size()
                ? "the partition " + missing.get(0).name().text() + " of "
                : "table ";
        return Optional.of(new DocumentFinding(
                Check.PUBLICATION,
                Status.FAIL,
                subject + name + " is not published, so the " + root.noun() + " would miss its changes"
                        + further(incurable
                                .map(RejectedWrites::obstacle)
                                .orElse(
                                        table.sourceNamesTables()
                                                ? "`penstock sources add-table " + source + " "
                                                        + Words.tableArgument(
                                                                table.name().exactText()) + "` adds it"
                                                : "")),
                sql));
    }

    private Stream<DocumentFinding> partlyPublished() {
        return publishedNames().flatMap(published -> partlyPublished(published, facts(published)).stream());
    }

    private Optional<DocumentFinding> partlyPublished(String published, PublicationFacts.Table facts) {
        Set<String> named = namedColumns();
        List<String> generated =
                facts.generated().stream().filter(named::contains).toList();
        List<String> unlisted =
                facts.unlisted().stream().filter(named::contains).toList();
        if (!generated.isEmpty()) {
            return Optional.of(failure(
                    Check.PUBLICATION,
                    "the generated column " + generated.get(0) + " of " + published + " is not published, so the "
                            + root.noun() + " cannot use it"));
        }
        if (!unlisted.isEmpty() && !facts.hasColumnList()) {
            return Optional.of(failure(
                    Check.PUBLICATION,
                    "the source excludes " + Words.names(unlisted) + " of " + published + ", which the " + root.noun()
                            + " need; penstock sources include-column ends that"));
        }
        if (!unlisted.isEmpty()) {
            List<String> wider = table.columnNames().stream()
                    .filter(column -> named.contains(column) || isSent(column, facts))
                    .toList();
            return Optional.of(failure(
                    Check.PUBLICATION,
                    "the publication leaves out " + Words.names(unlisted) + " of " + published + ", which the "
                            + root.noun() + " need",
                    publication.setColumnList(published, wider)));
        }
        return Optional.empty();
    }

    private static boolean isSent(String column, PublicationFacts.Table facts) {
        return !facts.unlisted().contains(column) && !facts.generated().contains(column);
    }

    private Optional<DocumentFinding> privileges() {
        boolean showsAll = places.stream().anyMatch(place -> place.columns().isEmpty());
        Set<String> named = namedColumns();
        List<String> denied = table.columns().stream()
                .filter(column -> !column.readable())
                .map(Column::name)
                .filter(column -> named.contains(column)
                        || (showsAll && publishedNames().allMatch(published -> isSent(column, facts(published)))))
                .toList();
        List<String> sql = new ArrayList<>();
        if (!table.hasSchemaPrivilege()) {
            sql.add("GRANT USAGE ON SCHEMA " + TableName.quoted(table.name().schema()) + " TO "
                    + TableName.quoted(role));
        }
        if (!denied.isEmpty()) {
            sql.add("GRANT SELECT" + (showsAll ? "" : inParentheses(denied)) + " ON "
                    + table.name().sql() + " TO " + TableName.quoted(role));
        }
        return sql.isEmpty()
                ? Optional.empty()
                : Optional.of(new DocumentFinding(
                        Check.PRIVILEGE, Status.FAIL, "the role " + role + " may not read " + name, sql));
    }

    private Optional<DocumentFinding> rowSecurity() {
        return table.hidesRows()
                ? Optional.of(failure(
                        Check.ROW_SECURITY,
                        "row security can hide rows of " + name + " from the role " + role,
                        "ALTER ROLE " + TableName.quoted(role) + " BYPASSRLS"))
                : Optional.empty();
    }

    private Optional<DocumentFinding> missingIndex(List<String> columns) {
        if (table.leaves().stream()
                .allMatch(leaf -> leaf.indexes().stream().anyMatch(index -> serves(index, columns)))) {
            return Optional.empty();
        }

        return Optional.of(new DocumentFinding(
                Check.INDEX,
                Status.WARN,
                name + " has no index on " + String.join(", ", columns)
                        + ", so one change can make Postgres read the whole table",
                List.of(createIndex(table, columns))));
    }

    /** A condition with {@code like} casts its column, which the predicate of an index may not do for an enum. */
    static DocumentFinding missingDueIndex(RelatedTable table, DocumentTree root) {
        String column = root.timer().orElseThrow().column();
        String predicate = root.where()
                .filter(where -> !where.sql().contains(" like "))
                .map(where -> " WHERE " + where.sql())
                .orElse("");
        return new DocumentFinding(
                Check.INDEX,
                Status.WARN,
                table.name().text() + " has no index on " + column
                        + ", so the timer makes Postgres read the whole table again and again",
                List.of(createIndex(table, List.of(column)) + predicate));
    }

    private static String createIndex(RelatedTable table, List<String> columns) {
        return (table.kind() == CatalogTable.Kind.PARTITIONED ? "CREATE INDEX ON " : "CREATE INDEX CONCURRENTLY ON ")
                + table.name().sql()
                + inParentheses(columns);
    }

    private static boolean serves(Index index, List<String> columns) {
        return index.columns().stream().limit(columns.size()).allMatch(columns::contains);
    }

    private Optional<DocumentFinding> narrowIdentity() {
        List<String> needed = places.stream()
                .flatMap(place -> Link.of(place).columns().stream())
                .distinct()
                .toList();
        List<String> sql = table.leaves().stream()
                .filter(leaf -> !leaf.identity().containsAll(needed))
                .flatMap(leaf -> widerIdentity(leaf, needed))
                .toList();
        return sql.isEmpty()
                ? Optional.empty()
                : Optional.of(new DocumentFinding(
                        Check.REPLICA_IDENTITY,
                        Status.WARN,
                        "the replica identity of " + name + " lacks " + String.join(", ", needed)
                                + ", so every node stores that for each row, to find the document that a deleted or moved row has left",
                        sql));
    }

    /** An index writes less WAL than FULL does, but Postgres takes it only if none of its columns can be null. There may be no safe way. */
    private Stream<String> widerIdentity(Leaf leaf, List<String> needed) {
        List<String> columns = Stream.of(needed, table.key(), leaf.identity())
                .flatMap(List::stream)
                .distinct()
                .toList();
        if (leaf.identity().isEmpty()
                || leaf.published()
                        .filter(facts -> IdentityGuard.allowsIndex(facts, columns))
                        .isEmpty()
                || table.columns().stream().anyMatch(column -> column.nullable() && columns.contains(column.name()))) {
            return leaf.published().stream().flatMap(facts -> IdentityGuard.toFull(facts).statements().stream());
        }
        String readable = leaf.name().table() + "_" + String.join("_", needed) + "_identity";
        String index = TableName.quoted(
                readable.getBytes(StandardCharsets.UTF_8).length <= Branch.MAX_NAME_BYTES
                        ? readable
                        : "identity_" + Integer.toHexString(readable.hashCode()));
        return Stream.of(
                "CREATE UNIQUE INDEX CONCURRENTLY " + index + " ON "
                        + leaf.name().sql() + inParentheses(columns),
                "ALTER TABLE " + leaf.name().sql() + " REPLICA IDENTITY USING INDEX " + index);
    }

    private static String inParentheses(List<String> columns) {
        return columns.stream().map(TableName::quoted).collect(Collectors.joining(", ", " (", ")"));
    }
}
