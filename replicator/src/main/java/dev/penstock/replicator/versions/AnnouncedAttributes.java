package dev.penstock.replicator.versions;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;

/**
 * Finds the attribute numbers for the columns of one announcement. The catalog tells them only when it shows the announcing transaction, which
 * may wait for a standby, and Postgres does not announce the table again then. One thread.
 */
final class AnnouncedAttributes {
    private final SourceSession session;
    private final Optional<TableVersion> last;
    private final int xid;
    private CatalogView view;
    private List<List<Integer>> numbers = List.of();

    /**
     * @param last the table's version before the announcement
     * @param view the catalog as it was when the announcement arrived
     */
    AnnouncedAttributes(SourceSession session, Optional<TableVersion> last, int xid, CatalogView view) {
        this.session = session;
        this.last = last;
        this.xid = xid;
        this.view = view;
    }

    /** Returns the possible numbers of each column. Returns no columns while the catalog does not show the transaction, or if the table is gone. */
    List<List<Integer>> numbers(Relation sent) throws SourceFault {
        if (!view.snapshot().sees(xid)) {
            view = session.describeAfter(xid, sent);
        }
        if (numbers.isEmpty() && view.snapshot().sees(xid)) {
            numbers = view.table(sent.oid())
                    .map(shape -> new AttributeMatch(last, sent, xid, shape, view.snapshot()).numbers())
                    .orElse(List.of());
        }
        return numbers;
    }
}
