package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.SourceView.Published;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.expressions.ExpressionRefused;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.expressions.lineage.Lineage;
import dev.penstock.expressions.lineage.TableLineage;
import dev.penstock.expressions.transforms.ColumnRules;
import dev.penstock.expressions.transforms.ColumnRules.Rule;
import dev.penstock.expressions.transforms.StreamRules;
import dev.penstock.expressions.transforms.TableRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.PublicationFacts.Kind;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Compares the names in a transform with what a source publishes. A mistyped name would show the column that it was to hide,
 * so it is refused. Immutable.
 */
public final class TransformNames {

    /** The limit bounds the time that is spent on searching for similar names. */
    private static final int MAX_FINDINGS = 100;

    /** How likely a finding is a mistake, from least to most. */
    public enum Doubt {
        /** The table, or the column of a pattern, may be created later, or has had this name before. */
        NOT_YET,
        /** A published table lacks the column. */
        UNKNOWN,
        /** A similar name is published, or a rule misses a copy of its column. */
        MISTYPED,
        /** The transform fails on the table's events. */
        FAILS
    }

    /** @param untraceable the column that a rule is to hide, if its table has never been seen with it */
    private record Finding(
            Doubt doubt, String text, Optional<String> untraceable, Optional<RuleCorrection> correction) {
        Finding(Doubt doubt, String text) {
            this(doubt, text, Optional.empty(), Optional.empty());
        }
    }

    private final Transform transform;
    private final StreamRules followed;
    private final List<Finding> findings;
    private final Supplier<Optional<Set<String>>> shownColumns;

    /** There are no findings while it is unknown what is published. */
    public TransformNames(
            Transform transform, EventFilter written, GroupFilter filter, Published published, StreamRules followed) {
        this.transform = transform;
        this.followed = followed;
        this.findings = transform.isNone() || !published.known()
                ? List.of()
                : findings(new Selection(written, filter, published));
        this.shownColumns =
                () -> published.known() ? shownColumns(new Selection(written, filter, published)) : Optional.empty();
    }

    /** Checks the columns of another expression that reads the transformed event, such as the path of a webhook. */
    public Optional<ExpressionRefused> unknownColumn(ValueExpression expression) {
        return shownColumns.get().flatMap(expression::unknownColumn);
    }

    public List<String> warnings() {
        return findings.stream()
                .limit(FilterWarnings.MAX_WARNINGS)
                .map(Finding::text)
                .toList();
    }

    /** Returns the hidden columns that were renamed or dropped before any version had them, so that no rule can follow them. */
    public List<String> untraceable() {
        return transform.allowsUnknown()
                ? List.of()
                : findings.stream()
                        .flatMap(finding -> finding.untraceable.stream())
                        .toList();
    }

    /** Returns the message for the worst finding, if it is at least this doubtful, unless the transform allows it. */
    public Optional<String> refusal(Doubt least) {
        Doubt refused = transform.allowsUnknown() ? Doubt.FAILS : least;
        return findings.stream()
                .filter(finding -> finding.doubt.compareTo(refused) >= 0)
                .max(Comparator.comparing(Finding::doubt))
                .map(this::refusal);
    }

    /** With a mistyped name, {@code allow_unknown} would deliver the values that are to be hidden. */
    private String refusal(Finding worst) {
        if (worst.doubt.compareTo(Doubt.MISTYPED) < 0) {
            return worst.text
                    + "\nIf a migration is about to add this name, add --allow-unknown (in a file or a request, \"allow_unknown\":true).";
        }
        List<RuleCorrection> all = findings.stream()
                .flatMap(finding -> finding.correction.stream())
                .toList();
        return worst.correction
                .map(one -> one.advice(transform.columns(), all) + "\nReason: " + worst.text)
                .orElse(worst.text);
    }

    private List<Finding> findings(Selection selection) {
        List<TableName> all = selection.published.columns().keySet().stream()
                .sorted()
                .map(TableName::parse)
                .toList();
        return Stream.of(
                        selection.tables.stream().flatMap(table -> collision(selection, table).stream()),
                        ofBody(selection).stream(),
                        selection.published.documents().stream()
                                .filter(documents -> selection.tables.contains(documents.table()))
                                .flatMap(documents -> shownIn(documents, selection)),
                        transform.columns().rules().stream().flatMap(rule -> ofRule(rule, selection, all)))
                .reduce(Stream.empty(), Stream::concat)
                .limit(MAX_FINDINGS)
                .toList();
    }

    private Optional<Finding> collision(Selection selection, TableName table) {
        return transform
                .columns()
                .of(table)
                .flatMap(rules -> rules.collision(selection.columns(table)))
                .map(text -> new Finding(Doubt.FAILS, "in transform.rename, " + text));
    }

    /** Finds the columns that the rules hide in their own table, and that the reader would get within documents. */
    private Stream<Finding> shownIn(DocumentDefinition documents, Selection selection) {
        DocumentTree root = documents.root();
        Stream<Finding> ofRoot = hidden(root, selection)
                .filter(column -> !hides(documents.table(), column))
                .map(column -> shownAs(column, root.table().text() + "." + column, documents));
        Stream<Finding> ofJoined = root.with().stream()
                .filter(member -> !hides(documents.table(), member.name()))
                .flatMap(member -> member.all()
                        .flatMap(joined -> hidden(joined, selection)
                                .map(column ->
                                        shownAs(member.name(), joined.table().text() + "." + column, documents))));
        return Stream.concat(ofRoot, ofJoined).distinct();
    }

    /** @param member that of the documents which has the column */
    private static Finding shownAs(String member, String column, DocumentDefinition documents) {
        return new Finding(
                Doubt.MISTYPED,
                "the transform hides " + column + ", but not within "
                        + documents.table().text()
                        + "; exclude it there too, or leave it out of the definition of these "
                        + documents.root().noun(),
                Optional.empty(),
                Optional.of(new RuleCorrection(
                        ColumnRules.Kind.EXCLUDE, documents.table().exactText(), "", member)));
    }

    private Stream<String> hidden(DocumentTree tree, Selection selection) {
        return (tree.columns().isEmpty() ? selection.columns(tree.table()) : tree.columns())
                .stream().filter(column -> hides(tree.table(), column));
    }

    private boolean hides(TableName table, String column) {
        return transform
                .columns()
                .of(table)
                .filter(rules -> rules.shownName(column).isEmpty() || rules.masks(column))
                .isPresent();
    }

    private Stream<Finding> ofRule(Rule rule, Selection selection, List<TableName> all) {
        String where = "in transform." + rule.kind().word() + ", ";
        Lineage lineage = followed.lineage();
        List<TableLineage> covered = lineage.tables().stream()
                .filter(table -> lineage.covers(rule.tables(), table))
                .toList();
        Set<TableName> present = covered.stream()
                .filter(table -> !table.isDropped())
                .map(TableLineage::name)
                .collect(Collectors.toSet());
        List<TableName> tables = all.stream()
                .filter(table -> rule.tables().matches(table) || present.contains(table))
                .toList();
        if (tables.isEmpty()) {
            Finding missing = ofMissingTable(where, rule.tables(), selection);
            return Stream.of(
                    covered.stream().anyMatch(TableLineage::isDropped)
                            ? new Finding(Doubt.NOT_YET, missing.text)
                            : missing);
        }
        if (tables.stream().anyMatch(table -> selection.columns(table).isEmpty())) {
            return Stream.empty();
        }
        Set<String> known = new TreeSet<>();
        tables.forEach(table -> known.addAll(existingColumns(selection, table)));
        return rule.columns().keySet().stream()
                .filter(column -> !known.contains(column))
                .map(column -> {
                    String text = where + "there is no column " + column + " in " + NameHints.listed(tables);
                    if (covered.stream()
                            .anyMatch(table ->
                                    !lineage.family(table).named(column).isEmpty())) {
                        return new Finding(
                                Doubt.NOT_YET,
                                text + " any more; the rule still applies to the column that had this name");
                    }
                    Optional<String> nearest = NameHints.nearest(column, known);
                    Doubt withoutHint = rule.tables().name().isPresent() ? Doubt.UNKNOWN : Doubt.NOT_YET;
                    boolean hides = rule.kind() == ColumnRules.Kind.EXCLUDE || rule.kind() == ColumnRules.Kind.MASK;
                    return new Finding(
                            nearest.isPresent() ? Doubt.MISTYPED : withoutHint,
                            text + NameHints.didYouMean(nearest),
                            rule.tables().name().filter(table -> hides).map(table -> table.text() + "." + column),
                            nearest.map(right -> new RuleCorrection(
                                    rule.kind(), rule.tables().text(), column, right)));
                });
    }

    /** A column that the publication leaves out today may well be hidden too. */
    private static List<String> existingColumns(Selection selection, TableName table) {
        PublicationFacts.Table facts = selection.published.facts().tables().get(table.text());
        return facts == null
                ? selection.columns(table)
                : Stream.of(selection.columns(table), facts.unlisted(), facts.generated())
                        .flatMap(List::stream)
                        .toList();
    }

    private static Finding ofMissingTable(String where, TablePattern tables, Selection selection) {
        TableWarnings warnings = new TableWarnings(selection);
        Optional<TableName> name = tables.name();
        if (name.isEmpty()) {
            Doubt doubt = warnings.nearest(tables).isPresent() ? Doubt.MISTYPED : Doubt.NOT_YET;
            return new Finding(doubt, where + warnings.unmatched(tables).text());
        }
        PublicationFacts.Unpublished exists =
                selection.published.facts().unpublished().get(name.get().text());
        boolean hasOtherName = exists == null
                ? warnings.nearest(name.get()).isPresent()
                : exists.kind() == Kind.BY_PARTITIONS || exists.kind() == Kind.BY_ROOT;
        return new Finding(
                hasOtherName ? Doubt.MISTYPED : Doubt.NOT_YET,
                where + warnings.unpublished(name.get()).text());
    }

    private Optional<Finding> ofBody(Selection selection) {
        if (!transform.hasBody()) {
            return Optional.empty();
        }
        return shownColumns(selection)
                .flatMap(transform.shape()::unknownColumn)
                .map(unknown -> new Finding(Doubt.UNKNOWN, "in transform.body, " + unknown.getMessage()));
    }

    /** Returns the columns that the rules leave, of all tables that the filter selects, if these are known. */
    private Optional<Set<String>> shownColumns(Selection selection) {
        boolean areAllKnown = !selection.tables.isEmpty()
                && selection.tables.containsAll(selection.tableFilter.named())
                && selection.tables.stream()
                        .noneMatch(table -> selection.columns(table).isEmpty());
        if (!areAllKnown) {
            return Optional.empty();
        }
        Set<String> shown = new TreeSet<>(selection.mayMatchMessages() ? Selection.MESSAGE_COLUMNS : Set.of());
        for (TableName table : selection.tables) {
            Optional<TableRules> rules = followed.ofPresent(table);
            for (String column : selection.columns(table)) {
                (rules.isEmpty() ? Optional.of(column) : rules.get().shownName(column)).ifPresent(shown::add);
            }
        }
        return Optional.of(shown);
    }
}
