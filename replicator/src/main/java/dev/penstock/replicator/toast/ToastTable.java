package dev.penstock.replicator.toast;

import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * A table as Postgres has announced it. Columns are given by their indexes in that announcement.
 *
 * @param key the columns by which the stream follows a row
 * @param attributes asked only when queries see the present transaction
 * @param unwanted the columns that are never read, and never called unread
 * @param membership the {@linkplain TableOrigin.Terms#membership digest} of its entries in the publication, as its present version has it
 */
public record ToastTable(
        Relation relation, List<Integer> key, Attributes attributes, Set<Integer> unwanted, long membership) {

    @FunctionalInterface
    public interface Attributes {
        /** Returns for each column the numbers that it may have in the catalog. */
        List<List<Integer>> numbers() throws SourceFault;
    }

    List<ValueRequest.Column> columns() throws SourceFault {
        List<List<Integer>> numbers = attributes.numbers();
        return IntStream.range(0, relation.columns().size())
                .mapToObj(i -> new ValueRequest.Column(
                        relation.columns().get(i), i < numbers.size() ? numbers.get(i) : List.of()))
                .toList();
    }

    String name() {
        return TableName.text(relation.schema(), relation.name());
    }

    String columnName(int column) {
        return relation.columns().get(column).name();
    }

    /** Returns whether a change is of this table and has its columns. */
    boolean has(RowChange change) {
        return change.relation() == relation.oid()
                && change.columnCount() == relation.columns().size();
    }

    ToastTable without(Set<Integer> columns) {
        Set<Integer> all = new HashSet<>(unwanted);
        all.addAll(columns);
        return new ToastTable(relation, key, attributes, all, membership);
    }
}
