package dev.penstock.replicator.postgres;

import dev.penstock.replicator.doctor.WantedTables;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** What it takes to give tables and their partitions REPLICA IDENTITY FULL. Stateless. */
public final class FullIdentity {

    /** Every publication counts, not only the source's. to_jsonb reads the columns that older versions lack. */
    private static final String FAMILY = """
            with family as (
              select c.oid from pg_class c join pg_namespace n on n.oid = c.relnamespace
              where n.nspname = ? and c.relname = ? and c.relkind in ('r', 'p')
            ), writing as (
              select oid, pubname, to_jsonb(p) ->> 'pubgencols' as generated from pg_publication p where pubupdate or pubdelete
            )
            select n.nspname, c.relname, c.relreplident = 'f',
              exists (select from pg_publication_rel r join writing on writing.oid = r.prpubid
                where r.prrelid = any (line.oids) and to_jsonb(r) ->> 'prattrs' is not null),
              exists (select from pg_attribute a, writing join pg_publication_tables t using (pubname)
                join pg_namespace tn on tn.nspname = t.schemaname
                join pg_class tc on tc.relnamespace = tn.oid and tc.relname = t.tablename
                where a.attrelid = c.oid and not a.attisdropped and a.attgenerated <> ''
                  and cast(a.attgenerated as text) <> writing.generated and tc.oid = any (line.oids)),
              exists (select from pg_index i where i.indrelid = c.oid and i.indisreplident)
                and not exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary)
            from (select oid from family union select relid from family, pg_partition_tree(family.oid)) member
            join pg_class c on c.oid = member.oid and c.relkind in ('r', 'p')
            join pg_namespace n on n.oid = c.relnamespace
            cross join lateral (
              select c.oid || array(select cast(relid as oid) from pg_partition_ancestors(c.oid)) as oids) line
            order by c.relispartition, 1, 2
            """;

    private FullIdentity() {}

    /** Reads the catalog, and changes nothing. Blocks. */
    public static TableAlteration find(PgSettings settings, List<String> tables) throws SourceFault {
        Set<String> statements = new LinkedHashSet<>();
        Set<String> obstacles = new LinkedHashSet<>();
        try (Connection admin = PgConnections.admin(settings.forInspection());
                Statement session = admin.createStatement();
                PreparedStatement family = admin.prepareStatement(FAMILY)) {
            session.execute("SET jit = off");
            WantedTables wanted = PatternFinder.wanted(admin, tables, Optional.empty());
            wanted.unmatched().forEach(pattern -> obstacles.add("no such table: " + pattern));
            for (String table : wanted.tables()) {
                TableName name = TableName.parse(table);
                family.setString(1, name.schema());
                family.setString(2, name.table());
                try (ResultSet row = family.executeQuery()) {
                    if (!row.isBeforeFirst()) {
                        obstacles.add("no such table: " + table);
                    }
                    while (row.next()) {
                        TableName member = new TableName(row.getString(1), row.getString(2));
                        if (!row.getBoolean(3)) {
                            statements.add("ALTER TABLE " + member.sql() + " REPLICA IDENTITY FULL");
                            obstacle(member, row).ifPresent(obstacles::add);
                        }
                    }
                }
            }
        } catch (SQLException e) {
            throw SqlFaults.of(e, settings, "reading the replica identities");
        }
        return new TableAlteration(List.copyOf(statements), List.copyOf(obstacles));
    }

    private static Optional<String> obstacle(TableName table, ResultSet row) throws SQLException {
        String refuses = "with REPLICA IDENTITY FULL, Postgres would refuse the application's updates and deletes of "
                + table.text() + ", because a publication ";
        if (row.getBoolean(4)) {
            return Optional.of(refuses + "has a column list for it; publish all its columns first");
        }
        if (row.getBoolean(5)) {
            return Optional.of(
                    refuses
                            + "leaves out its generated columns; for stored ones, first run ALTER PUBLICATION name SET (publish_generated_columns = stored)");
        }
        return row.getBoolean(6)
                ? Optional.of(
                        "the events of " + table.text()
                                + " would lose their key, which is the index of its replica identity; give it a primary key first")
                : Optional.empty();
    }
}
