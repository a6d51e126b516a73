package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.broker.features.destinations.postgres.connection.PostgresSettings;
import dev.penstock.broker.features.destinations.postgres.tables.Position;
import dev.penstock.broker.features.destinations.types.Bookmarks;
import dev.penstock.sinks.SinkBatch;

/** The bookmarks of a Postgres sink, which are in the tables of its {@link Position}. */
record PostgresBookmarks(PostgresSettings settings) implements Bookmarks {
    @Override
    public Stored read(SinkBatch of) {
        try (CopySession connection = new CopySession(settings)) {
            return connection.transaction(session -> new Position(session, settings, 0).bookmarks(of));
        }
    }

    @Override
    public void stamp(SinkBatch of, long stamp) {
        try (CopySession connection = new CopySession(settings)) {
            boolean unused = connection.transaction(session -> {
                new Position(session, settings, 0).stamp(of, stamp);
                return true;
            });
        }
    }
}
