package dev.penstock.broker.base.ports;

import dev.penstock.storage.model.PublicationFacts;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The state of sources that are read on this node, the leader. Thread-safe. */
public interface SourceView {

    /** The tables as last seen; {@link Published#UNKNOWN} if this node does not read the source. */
    Published published(String source);

    /** Completes when {@link #published} has been read again; late or never if the source stops meanwhile. */
    default CompletableFuture<Void> refreshPublished(String source) {
        return CompletableFuture.completedFuture(null);
    }

    /** The reason why a running backfill waits; empty if it makes progress. */
    default Optional<String> backfillWait(String source, long backfill) {
        return Optional.empty();
    }

    /**
     * @param known false while it is unknown what is published, which differs from nothing
     * @param columns by table; none of a table whose columns are not known
     * @param oldValues columns with old values in updates, by table; no entry if all have them, or it is unknown
     * @param children tables that are not published, though they inherit from a published one as others do that are; with
     *     their parents
     * @param facts why other tables, columns and actions are not published
     */
    record Published(
            boolean known,
            Map<String, List<String>> columns,
            Map<String, List<String>> oldValues,
            Map<String, String> children,
            PublicationFacts facts) {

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
            this(known, columns, oldValues, children, PublicationFacts.UNKNOWN);
        }
    }
}
