package dev.penstock.broker.features.documents;

import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.DocumentTree.Join;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * One way from an outer table to another one.
 *
 * @param many true if it leads to children, and false if it leads to a parent
 */
record Link(TableName table, boolean many, List<Join> on) {

    /** Returns the ways along foreign keys. One that refers to its own table gives two. */
    static List<Link> from(RelatedTable outer) {
        List<Link> links = new ArrayList<>();
        for (RelatedTable.ForeignKey key : outer.foreignKeys()) {
            if (key.child().equals(outer.name())) {
                links.add(new Link(key.parent(), false, joins(key.childColumns(), key.parentColumns())));
            }
            if (key.parent().equals(outer.name())) {
                links.add(new Link(key.child(), true, joins(key.parentColumns(), key.childColumns())));
            }
        }
        return links;
    }

    static Link of(DocumentTree joined) {
        return new Link(joined.table(), joined.many(), joined.on());
    }

    static List<Join> joins(List<String> outerColumns, List<String> columns) {
        return IntStream.range(0, columns.size())
                .mapToObj(i -> new Join(columns.get(i), outerColumns.get(i)))
                .toList();
    }

    List<String> columns() {
        return on.stream().map(Join::column).toList();
    }

    List<String> outerColumns() {
        return on.stream().map(Join::parentColumn).toList();
    }

    List<String> childColumns() {
        return many ? columns() : outerColumns();
    }

    boolean hasJoins(List<Join> others) {
        return Set.copyOf(on).equals(Set.copyOf(others));
    }

    /** Returns the shortest branch that means this link and no other. */
    Branch branchFrom(RelatedTable outer) {
        List<Link> namesakes = from(outer).stream()
                .filter(other -> other.table.table().equals(table.table()))
                .toList();
        List<Link> toTable =
                namesakes.stream().filter(other -> other.table.equals(table)).toList();
        boolean needsSchema = !table.schema().equals(outer.name().schema()) || toTable.size() < namesakes.size();
        List<String> path = needsSchema ? List.of(table.schema(), table.table()) : List.of(table.table());
        return toTable.equals(List.of(this)) ? Branch.of(path) : spelledOut(Branch.of(path));
    }

    /** Returns the branch with the columns of this link. */
    Branch spelledOut(Branch branch) {
        return new Branch(branch.path(), outerColumns(), columns(), branch.alias(), branch.columns(), branch.where());
    }
}
