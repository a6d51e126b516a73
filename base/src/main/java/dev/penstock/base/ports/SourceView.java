package dev.penstock.base.ports;

import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/** The state of sources that are read on this node, the leader. Thread-safe. */
public interface SourceView {

    /** The tables as last seen; {@link Published#UNKNOWN} if this node does not read the source. */
    Published published(String source);

    /** Returns {@link #published} if that is known, and otherwise what the stored versions of the tables tell, which every node has. */
    default Published lastSeen(String source) {
        return published(source);
    }

    /** Completes when {@link #published} has been read again, or when the source does not stream. */
    default CompletableFuture<Void> refreshPublished(String source) {
        return CompletableFuture.completedFuture(null);
    }

    /** Returns whether the source is making its first connection, because it is new or this node has just begun to lead. */
    default boolean isOpening(String source) {
        return false;
    }

    /** The reason why a running backfill waits; empty if it makes progress. */
    default Optional<BackfillWait> backfillWait(String source, long backfill) {
        return Optional.empty();
    }

    /**
     * @param known false while it is unknown what is published, which differs from nothing
     * @param columns by table; none of a table whose columns are not known
     * @param oldValues columns with old values in updates, by table; no entry if all have them, or it is unknown
     * @param children tables that are not published, though they inherit from a published one as others do that are; with
     *     their parents
     * @param facts why other tables, columns and actions are not published
     * @param documents the derived tables, which are among the others only {@linkplain #seenBy for a reader that names them}
     * @param wholeRows whether the source reads the large values that an update has left unchanged
     */
    record Published(
            boolean known,
            Map<String, List<String>> columns,
            Map<String, List<String>> oldValues,
            Map<String, String> children,
            PublicationFacts facts,
            List<DocumentDefinition> documents,
            boolean wholeRows) {

        public static final Published UNKNOWN = new Published(false, Map.of(), Map.of(), Map.of());

        public Published {
            columns = Map.copyOf(columns);
            oldValues = Map.copyOf(oldValues);
            children = Map.copyOf(children);
        }

        public Published(
                boolean known,
                Map<String, List<String>> columns,
                Map<String, List<String>> oldValues,
                Map<String, String> children) {
            this(known, columns, oldValues, children, PublicationFacts.UNKNOWN, List.of(), false);
        }

        /** Adds the derived tables that the filter names. Their columns are not known if those of their root are not. */
        public Published seenBy(TableFilter filter) {
            List<DocumentDefinition> named = documents.stream()
                    .filter(one -> filter.wants(one.table(), true))
                    .toList();
            if (named.isEmpty()) {
                return this;
            }
            Map<String, List<String>> allColumns = new HashMap<>(columns);

            for (DocumentDefinition derived : named) {
                PublicationFacts.Table root =
                        facts.tables().get(derived.root().table().text());
                allColumns.put(derived.table().text(), root == null ? List.of() : members(derived.root(), root.key()));
            }
            return new Published(known, allColumns, oldValues, children, facts, documents, wholeRows);
        }

        private List<String> members(DocumentTree root, List<String> key) {
            Stream<String> own = columns.getOrDefault(root.table().text(), List.of()).stream()
                    .filter(column ->
                            root.columns().isEmpty() || root.columns().contains(column) || key.contains(column));
            return Stream.of(
                            own,
                            root.timer().stream().map(timer -> Timer.DUE_AT),
                            root.with().stream().map(DocumentTree::name))
                    .flatMap(names -> names)
                    .toList();
        }

        public boolean isDerived(TableName table) {
            return documents.stream().anyMatch(one -> one.table().equals(table));
        }
    }
}
