package dev.penstock.broker.features.documents;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.broker.features.documents.DocumentFinding.Check;
import dev.penstock.broker.features.documents.DocumentFinding.Status;
import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.replicator.feed.RelatedTable.Column;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Finds the keys and joins of a tree that go wrong if one value has several spellings. Pure. */
record SpellingCheck(Function<TableName, Optional<RelatedTable>> catalog) {

    /** A timer reads its joined tables only when it fires, and documents replace one spelling of their key by the other. */
    Stream<DocumentFinding> of(DocumentTree root) {
        return root.timer().isPresent()
                ? ofTimer(root.table()).stream()
                : root.all().flatMap(parent -> parent.with().stream().flatMap(joined -> ofJoin(parent, joined)));
    }

    private Optional<DocumentFinding> ofTimer(TableName table) {
        return catalog.apply(table).stream()
                .flatMap(found -> found.key().stream())
                .filter(column -> has(table, column, Column::hasSpellings))
                .findFirst()
                .map(column -> new DocumentFinding(
                        Check.KEY_SPELLING,
                        Status.WARN,
                        "the key " + table.text() + "." + column
                                + " can have several spellings of one value, as Bob and bob, and a row fires again if it gets another one",
                        List.of()));
    }

    /** A change finds its documents by the collation of the table above, while the join has the nondeterministic one. */
    private Stream<DocumentFinding> ofJoin(DocumentTree parent, DocumentTree joined) {
        return joined.on().stream()
                .filter(on -> has(joined.table(), on.column(), Column::nondeterministic)
                        && has(parent.table(), on.parentColumn(), column -> !column.nondeterministic()))
                .map(
                        on -> DocumentFinding.failure(
                                Check.KEY_SPELLING,
                                joined.table().text() + "." + on.column() + " has a nondeterministic collation and "
                                        + parent.table().text() + "." + on.parentColumn()
                                        + " has not, so the documents would miss changes: give both columns the same collation"));
    }

    private boolean has(TableName table, String name, Predicate<Column> test) {
        return catalog.apply(table).stream()
                .flatMap(found -> found.columns().stream())
                .anyMatch(column -> column.name().equals(name) && test.test(column));
    }

    /** Returns the hazard of a timer on this tree's table, if the trial has found it. */
    static Optional<Hazard> hazard(Trial trial, DocumentTree tree) {
        return trial.findings().stream()
                .filter(finding -> finding.check() == Check.KEY_SPELLING)
                .findFirst()
                .map(finding -> Hazard.of(
                                Risk.KEY_SPELLING,
                                finding.sentence(),
                                "Give the table a primary key that has one spelling, unless no update changes the spelling of a key")
                        .about("key", tree.table().text(), ""));
    }
}
