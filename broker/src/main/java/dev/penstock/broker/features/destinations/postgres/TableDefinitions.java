package dev.penstock.broker.features.destinations.postgres;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.storage.model.TableName;
import java.nio.charset.StandardCharsets;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.UUID;

/** Creates tables and columns at the destination, within a transaction of the session. */
final class TableDefinitions {

    /** Two sinks that create the same schema or table take turns by this advisory lock. It is "penstock" in ASCII. */
    private static final long LOCK = 0x70656e73746f636bL;

    private final Session session;

    TableDefinitions(Session session) {
        this.session = session;
    }

    /** @param elements the columns and constraints, in SQL */
    void create(TableName name, String elements) throws SQLException {
        session.execute("select pg_catalog.pg_advisory_xact_lock(" + LOCK + ")");
        // IF NOT EXISTS would need the privilege to create a schema, even if it exists.
        if (!session.hasRows("select from pg_catalog.pg_namespace where nspname = ?", name.schema())) {
            session.execute("create schema " + TableName.quoted(name.schema()));
        }
        session.execute("create table if not exists " + name.sql() + " (" + elements + ")");
    }

    void create(TableName name, Source.Table like) throws SQLException {
        List<String> elements = new ArrayList<>();
        for (Source.Column column : like.columns()) {
            elements.add(definition(column) + (like.identityIndex().contains(column.name()) ? " not null" : ""));
        }
        if (!like.primaryKey().isEmpty()) {
            elements.add("primary key (" + Statements.names(like.primaryKey()) + ")");
        }
        create(name, String.join(", ", elements));
        if (!like.identityIndex().isEmpty()) {
            String index = TableName.quoted(
                    "penstock_" + UUID.nameUUIDFromBytes(name.sql().getBytes(StandardCharsets.UTF_8)));
            session.execute("create unique index if not exists " + index + " on " + name.sql() + " ("
                    + Statements.names(like.identityIndex()) + ")");
            session.execute("alter table " + name.sql() + " replica identity using index " + index);
        }
    }

    void add(TableName table, Source.Column column) throws SQLException {
        session.execute("alter table " + table.sql() + " add column if not exists " + definition(column));
    }

    /** Postgres parses the source's text as the name of a type first, so nothing else gets into the statement. */
    private String definition(Source.Column column) throws SQLException {
        if (!PostgresSettings.isName(column.name())) {
            throw new InvalidEventException("the name of the column " + column.name() + " has more than "
                    + PostgresSettings.MAX_NAME_BYTES + " bytes");
        }
        boolean exists = session.hasRows("select where pg_catalog.to_regtype(?) is not null", column.type());
        return TableName.quoted(column.name()) + " " + (exists ? column.type() : column.substitute());
    }
}
