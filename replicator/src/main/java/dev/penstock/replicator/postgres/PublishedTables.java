package dev.penstock.replicator.postgres;

import dev.penstock.replicator.doctor.RefusedWrites;
import dev.penstock.replicator.doctor.RefusedWrites.Entry;
import dev.penstock.replicator.doctor.RefusedWrites.Leaf;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.TableName;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Function;

/** The tables of a publication with their columns and replica identities, read at one moment. One thread. */
final class PublishedTables {
    /**
     * One row for each published table, and one more for each partition of it. The placeholders are the published columns,
     * the row filter, the column list and the parsed row filter, none of which exist before Postgres 15.
     */
    private static final String TABLES = """
            select p.schemaname, p.tablename, cast(t.oid as bigint), t.relkind = 'p',
              cast(%s as text[]), coalesce(%s, ''), %s is not null,
              array(select cast(a.attname as text) from pg_attribute a
                where a.attrelid = t.oid and a.attnum > 0 and not a.attisdropped and a.attgenerated = '' order by a.attnum),
              array(select cast(a.attname as text) from pg_attribute a
                where a.attrelid = t.oid and a.attnum > 0 and not a.attisdropped and a.attgenerated <> '' order by a.attnum),
              array(select distinct cast(a.attname as text)
                from regexp_matches(cast(%s as text), ':varattno (\\d+)', 'g') m
                join pg_attribute a on a.attrelid = t.oid and a.attnum = cast(m[1] as int)),
              s.nspname, c.relname, c.relkind = 'r', c.relreplident = 'f',
              array(select cast(a.attname as text) from pg_index i
                join pg_attribute a on a.attrelid = c.oid and a.attnum = any ((cast(i.indkey as int2[]))[0:i.indnkeyatts - 1])
                where i.indrelid = c.oid and i.indimmediate and i.indisvalid
                  and (c.relreplident = 'd' and i.indisprimary or c.relreplident = 'i' and i.indisreplident)),
              array(select cast(a.attname as text) from pg_index i
                join pg_attribute a on a.attrelid = c.oid and a.attnum = any ((cast(i.indkey as int2[]))[0:i.indnkeyatts - 1])
                where i.indrelid = c.oid and i.indisprimary),
              exists (select from pg_index i where i.indrelid = c.oid and i.indisprimary and i.indimmediate)
            from pg_publication u
            join pg_publication_tables p on p.pubname = u.pubname
            join pg_namespace n on n.nspname = p.schemaname
            join pg_class t on t.relnamespace = n.oid and t.relname = p.tablename
            left join pg_publication_rel r on r.prpubid = u.oid and r.prrelid = t.oid
            cross join lateral (
              select t.oid as relid
              union all
              select cast(relid as oid) from pg_partition_tree(t.oid) where t.relkind = 'p' and isleaf) l
            join pg_class c on c.oid = l.relid
            join pg_namespace s on s.oid = c.relnamespace
            where u.pubname = ?
            """;

    private static final int HAS_COLUMN_LISTS = 15;

    /** The view lists generated columns in earlier versions too, although these never send them. */
    private static final int SENDS_GENERATED = 18;

    private final int majorVersion;
    private final Map<String, Found> tables = new TreeMap<>();

    /** Many tables have the same names of columns. */
    private final Map<String, String> names = new HashMap<>();

    /**
     * @param own replica identity of the table itself, which only counts for a partitioned one while it has no partitions
     * @param leaves the table itself, or its partitions
     */
    private record Found(long oid, Entry entry, List<Leaf> own, List<Leaf> leaves, List<String> key) {
        List<Leaf> identities() {
            return leaves.isEmpty() ? own : leaves;
        }
    }

    private PublishedTables(int majorVersion) {
        this.majorVersion = majorVersion;
    }

    static PublishedTables read(Connection admin, String publication) throws SQLException {
        PublishedTables found = new PublishedTables(admin.getMetaData().getDatabaseMajorVersion());
        String sql = found.majorVersion >= HAS_COLUMN_LISTS
                ? String.format(TABLES, "p.attnames", "p.rowfilter", "r.prattrs", "r.prqual")
                : String.format(TABLES, "null", "null", "null", "null");
        try (PreparedStatement statement = admin.prepareStatement(sql)) {
            statement.setString(1, publication);
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    found.add(row);
                }
            }
        }
        return found;
    }

    private void add(ResultSet row) throws SQLException {
        String name = TableName.text(row.getString(1), row.getString(2));
        Found table = tables.get(name);
        if (table == null) {
            table = new Found(
                    row.getLong(3), entry(name, row), new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
            tables.put(name, table);
        }
        Leaf leaf = new Leaf(
                TableName.text(row.getString(11), row.getString(12)),
                row.getBoolean(14),
                texts(row, 15),
                row.getBoolean(17));
        if (row.getBoolean(13)) {
            table.leaves().add(leaf);
        } else if (leaf.name().equals(name)) {
            table.own().add(leaf);
        }
        table.key().addAll(texts(row, 16));
        table.key().addAll(leaf.identity());
    }

    private Entry entry(String name, ResultSet row) throws SQLException {
        List<String> plain = texts(row, 8);
        List<String> generated = texts(row, 9);
        List<String> listed = row.getArray(5) == null ? plain : texts(row, 5);
        List<String> columns = majorVersion >= SENDS_GENERATED ? listed : without(listed, generated);
        PublicationFacts.Table facts = new PublicationFacts.Table(
                List.of(),
                without(plain, columns),
                without(generated, columns),
                row.getBoolean(7),
                row.getString(6),
                row.getBoolean(4));
        return new Entry(name, facts, columns, texts(row, 10));
    }

    private List<String> texts(ResultSet row, int column) throws SQLException {
        return FactFinder.texts(row, column).stream()
                .map(name -> names.computeIfAbsent(name, same -> same))
                .toList();
    }

    private static List<String> without(List<String> columns, List<String> others) {
        return columns.stream().filter(column -> !others.contains(column)).toList();
    }

    private <T> Map<String, T> byTable(Function<Found, T> value) {
        Map<String, T> values = new TreeMap<>();
        tables.forEach((name, table) -> values.put(name, value.apply(table)));
        return values;
    }

    Map<String, List<String>> columns() {
        return byTable(table -> table.entry().columns());
    }

    Map<String, Long> oids() {
        return byTable(Found::oid);
    }

    /** Columns whose old values some update or delete has, by table; no entry if that is true of all columns. */
    Map<String, List<String>> oldValues() {
        Map<String, List<String>> columns = new TreeMap<>();
        tables.forEach((name, table) -> {
            if (table.identities().stream().noneMatch(Leaf::full)) {
                columns.put(
                        name,
                        table.identities().stream()
                                .flatMap(leaf -> leaf.identity().stream())
                                .distinct()
                                .toList());
            }
        });
        return columns;
    }

    Map<String, PublicationFacts.Table> facts() {
        return byTable(table ->
                table.entry().facts().withKey(table.key().stream().distinct().toList()));
    }

    /** A sentence for each table whose updates or deletes Postgres refuses. */
    List<String> refusedWrites(PublicationFacts publication) {
        RefusedWrites refused = new RefusedWrites(publication, majorVersion);
        return tables.values().stream()
                .flatMap(table -> table.leaves().stream().flatMap(leaf -> refused.of(table.entry(), leaf).stream()))
                .sorted()
                .toList();
    }
}
