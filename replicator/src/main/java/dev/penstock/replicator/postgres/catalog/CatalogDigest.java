package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.postgres.connection.Queries;
import java.sql.Connection;
import java.sql.SQLException;

/** Tells whether a part of the catalog has changed, without fetching that part. One thread. */
public final class CatalogDigest {

    private final Connection connection;
    private String lastSnapshot = "";
    private String lastDigest = "";

    public CatalogDigest(Connection connection) {
        this.connection = connection;
    }

    /**
     * Compares with the last call. In an idle database this costs next to nothing, because no transaction has ended.
     *
     * @param query returns one short text, and is the same in each call
     */
    public boolean hasChanged(String query, Object... parameters) throws SQLException {
        String snapshot = text("select cast(pg_current_snapshot() as text)");
        String digest = snapshot.equals(lastSnapshot) ? lastDigest : text(query, parameters);
        boolean changed = !digest.equals(lastDigest);
        lastSnapshot = snapshot;
        lastDigest = digest;
        return changed;
    }

    private String text(String query, Object... parameters) throws SQLException {
        return Queries.list(connection, query, row -> row.getString(1), parameters)
                .get(0);
    }
}
