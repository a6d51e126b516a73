package dev.penstock.broker.features.sources.warnings;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.text.ShellWord;
import dev.penstock.expressions.RowMember;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableArgument;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Stream;

/** Warnings about columns and old values that an expression reads and events do not have. Immutable. */
final class ColumnWarnings {

    private final Selection selection;

    ColumnWarnings(Selection selection) {
        this.selection = selection;
    }

    Stream<Warning> all() {
        return readFrom().entrySet().stream().flatMap(read -> of(read.getKey(), read.getValue()));
    }

    private Map<RowMember, List<TableName>> readFrom() {
        Map<RowMember, List<TableName>> readFrom = new LinkedHashMap<>();
        for (TableName table : selection.tables) {
            for (RowMember member : selection.members(table)) {
                readFrom.computeIfAbsent(member, first -> new ArrayList<>()).add(table);
            }
        }
        return readFrom;
    }

    private Stream<Warning> of(RowMember member, List<TableName> tables) {
        List<TableName> having =
                tables.stream().filter(table -> selection.has(table, member)).toList();
        // Tables may differ in their columns, as long as each table that the filter names can match.
        List<TableName> lacking = having.isEmpty()
                ? tables
                : tables.stream()
                        .filter(table -> !selection.has(table, member))
                        .filter(table -> selection.names(table) && !selection.mayMatch(table))
                        .toList();
        boolean warns = !lacking.isEmpty() && !isIntended(member, lacking);
        return Stream.concat(
                warns ? Stream.of(missing(member.text(), member, lacking)) : Stream.empty(),
                member.part() == RowMember.Part.CHANGES ? oldValue(member, having).stream() : Stream.empty());
    }

    /** A filter may read the members of logical messages, and may test with {@code has} for a future column. */
    private boolean isIntended(RowMember member, List<TableName> lacking) {
        if (Selection.isOfMessages(member) && selection.mayMatchMessages()) {
            return true;
        }
        return member.part() == RowMember.Part.RECORD
                && !selection.filter.columns().contains(member.column())
                && nearest(member, lacking).isEmpty()
                && lacking.stream().anyMatch(selection::mayMatch);
    }

    /** @param subject what the warning calls the member */
    Warning missing(String subject, RowMember member, List<TableName> tables) {
        String start = subject + " is always missing, because ";
        String what = member.part() == RowMember.Part.KEY ? "key column " : "column ";
        Optional<String> nearest = nearest(member, tables);
        return Warning.of(tables.stream()
                .flatMap(table ->
                        unpublished(
                                table, member.column(), subject.equals(member.text()) ? "the filter" : "key_columns")
                                .stream())
                .findFirst()
                .map(hazard -> hazard.withCause(start + hazard.cause()))
                .orElseGet(() -> Warning.unknownName(
                                "",
                                member.column(),
                                start + "there is no " + what + member.column() + " in " + NameHints.listed(tables)
                                        + NameHints.didYouMean(nearest),
                                "",
                                "")
                        .fixedBy(nearest.map(name -> corrected(subject, member, name))
                                .orElse(Hazard.Fix.of("Name a " + what + "that the table has"))))
                .about(selection.ids("name", tables, table -> List.of(member.column()))));
    }

    private Hazard.Fix corrected(String subject, RowMember member, String column) {
        if (!subject.equals(member.text())) {
            return Hazard.Fix.of("Write " + column);
        }
        // The advice for each misspelt column corrects the others too.
        Map<String, String> corrections = new TreeMap<>();
        readFrom().entrySet().stream()
                .filter(read -> read.getValue().stream().noneMatch(table -> exists(table, read.getKey()))
                        && !Selection.isOfMessages(read.getKey()))
                .limit(FilterWarnings.MAX_WARNINGS)
                .forEach(read -> nearest(read.getKey(), read.getValue())
                        .ifPresent(name -> corrections.put(
                                read.getKey().text(),
                                new RowMember(read.getKey().part(), name).text())));
        corrections.put(subject, new RowMember(member.part(), column).text());
        return selection.inWhere("Write " + String.join(" and ", corrections.values()), corrections);
    }

    private boolean exists(TableName table, RowMember member) {
        return selection.has(table, member)
                || unpublished(table, member.column(), "").isPresent();
    }

    private Optional<String> nearest(RowMember member, List<TableName> tables) {
        boolean ofKey = member.part() == RowMember.Part.KEY;
        return NameHints.nearest(
                member.column(),
                tables.stream()
                        .flatMap(table -> (ofKey ? selection.key(table) : selection.columns(table)).stream())
                        .distinct()
                        .toList());
    }

    /**
     * Why a column that exists is not published; empty if it does not exist.
     *
     * @param place what names the column
     */
    private Optional<Hazard> unpublished(TableName table, String column, String place) {
        PublicationFacts publication = selection.published.facts();
        PublicationFacts.Table facts = publication.tables().get(table.text());
        if (facts != null && facts.generated().contains(column)) {
            return Optional.of(Warning.unpublishedName(
                    table.text(),
                    column,
                    "Postgres does not publish this generated column of " + table.text(),
                    "",
                    "Use the columns from which " + column + " is computed"));
        }
        if (facts == null || !facts.unlisted().contains(column)) {
            return Optional.empty();
        }
        // The column is likely to be a secret, so publishing it is never the first advice.
        Hazard.Fix without = Hazard.Fix.of("Take " + column + " out of " + place);
        if (!facts.hasColumnList()) {
            return Optional.of(Warning.unpublishedName(
                            table.text(),
                            column,
                            "the source excludes this column of " + table.text(),
                            "",
                            "If every reader of the table may get the column, run `penstock sources include-column "
                                    + Hazard.SOURCE
                                    + " --table " + TableArgument.of(table.exactText()) + " --column "
                                    + ShellWord.of(column).orElse("NAME") + "`")
                    .fixedBy(without));
        }
        List<String> columns = new ArrayList<>(selection.columns(table));
        columns.add(column);
        return Optional.of(Warning.unpublishedName(
                        table.text(),
                        column,
                        "the publication's column list of " + table.text() + " leaves it out",
                        publication.setColumnList(table.text(), columns),
                        "Publish the column, which every reader of the table then gets")
                .fixedBy(without));
    }

    private Optional<Warning> oldValue(RowMember member, List<TableName> having) {
        List<TableName> lacking = having.stream()
                .filter(table -> !selection.hasOldValue(table, member.column()))
                .toList();
        if (lacking.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(Warning.of(selection
                .lackingOldValues(
                        Risk.MISSING_OLD_VALUES,
                        member.text() + (member.column().isEmpty() ? " is incomplete" : " is always missing")
                                + " in updates of " + NameHints.listed(lacking)
                                + ", because Postgres sends only the old values of the replica identity",
                        "A condition on record works without them, but it also selects the updates that leave the column as it is",
                        lacking)
                .about(selection.ids("old value", lacking, table -> List.of(member.column())))));
    }
}
