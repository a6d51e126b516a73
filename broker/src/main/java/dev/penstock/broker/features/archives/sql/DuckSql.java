package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.model.ColumnType;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes one query of DuckDB for a table of an archive. It has no semicolon, so that it can stand within another statement. Pure. */
public final class DuckSql {

    private static final String LINES = """
            lines AS MATERIALIZED (
              SELECT line, head[1]::BIGINT AS place, head[2] AS action, head[3] AS of_schema, head[4] AS of_table
              FROM (
                SELECT json AS line, json_extract_string(json, ['/offset', '/action', '/metadata/schema', '/metadata/table']) AS head
                FROM read_json_objects([
                  %s
                ], format = 'newline_delimited', maximum_object_size = 33554432)
              )
              WHERE head[1]::BIGINT >= %s AND head[1]::BIGINT < %s AND head[2] <> 'schema' AND (head[4] IN (%s) OR head[2] = 'gap')
            ),
            events AS MATERIALIZED (
            %s
            )""";

    private static final String ERA = """
              SELECT place, action, %s,
                %s
              FROM (
                SELECT *, json_extract(line, [%s])::VARCHAR[] AS v,
                  json_extract_string(line, [%s]) AS k, json_extract_string(line, '$.unchanged[*]') AS unchanged
                FROM lines
                WHERE place >= %s AND place < %s AND of_schema = %s AND of_table = %s
              )\
            """;

    private static final String CHANGES = """
            WITH %s
            SELECT place AS _offset, line ->> '/id' AS _id, action AS _action,
              (line ->> '/metadata/commit_timestamp')::TIMESTAMPTZ AS _commit_timestamp,
              %s,
              line -> '/changes' AS _changes, json_extract_string(line, '$.unchanged[*]') AS _unchanged,
              line -> '/metadata/omitted/record' AS _omitted
            FROM (SELECT * FROM events UNION ALL BY NAME SELECT place, action, line FROM lines WHERE action = 'gap')
            ORDER BY place""";

    private static final String AS_OF = """
            WITH RECURSIVE %1$s,
            kept AS (SELECT * FROM events WHERE place > (SELECT coalesce(max(place), -1) FROM events WHERE action = 'truncate')),
            -- An update that changes the key leaves the old key, and begins a row with the new one.
            steps AS (
              SELECT place, key, false AS leaves, action <> 'update' OR key <> old_key AS begins, key <> old_key AS moves, %2$s
              FROM kept WHERE action <> 'delete'
              UNION ALL BY NAME
              SELECT place, old_key AS key, true AS leaves, false AS begins, false AS moves
              FROM kept WHERE action = 'delete' OR key <> old_key
            ),
            -- A stay is the time of one row under one key. arg_max passes over NULL, which stands for an unchanged value.
            stays AS MATERIALIZED (
              SELECT key, began, max(place) FILTER (leaves) AS ended, bool_or(moves) AS moved, %3$s
              FROM (SELECT *, max(CASE WHEN begins THEN place ELSE -1 END) OVER (PARTITION BY key ORDER BY place) AS began FROM steps)
              GROUP BY key, began
            ),
            present AS (
              SELECT * FROM stays WINDOW of_key AS (PARTITION BY key ORDER BY began)
              QUALIFY CASE WHEN lead(moved) OVER of_key AND ended IS NULL THEN error('two rows had the key ' || key::VARCHAR || ' at once')
                ELSE lead(began) OVER of_key IS NULL AND ended IS NULL END
            ),
            -- A row takes its unchanged values along to its new key.
            lineage AS (
              SELECT key, began, %2$s FROM present
              UNION ALL
              SELECT later.key, earlier.began, %4$s
              FROM lineage later JOIN stays earlier ON earlier.ended = later.began
              WHERE %5$s
            )
            SELECT
              %6$s
            FROM (SELECT key, %7$s FROM lineage GROUP BY key)""";

    /** Stands for a value that its event lacks although it may have changed. It is no JSON. */
    private static final String LACKING = "'?'";

    private final ArchivedTable table;
    private final String root;
    private final List<TableColumn> columns;

    /** @param root the directory or the bucket of the archive */
    public DuckSql(ArchivedTable table, String root) {
        this.table = table;
        this.root = root;
        this.columns = table.version().columns();
    }

    /** The result has a row for each event of the table, and for each gap. */
    public String changes() {
        String values = each(",\n  ", i -> named(DuckValues.typed("c" + i, typeInAllEras(columns.get(i))), i));
        return CHANGES.formatted(events(false), values);
    }

    /** The result has the rows that the table had at the end of the range. The query fails if the archive lacks a value. */
    public String asOf() {
        return AS_OF.formatted(
                events(true),
                each(", ", i -> "c" + i),
                each(", ", i -> "arg_max(c" + i + ", place) AS c" + i),
                each(", ", i -> "earlier.c" + i),
                each(" OR ", i -> "later.c" + i + " IS NULL"),
                each(",\n  ", this::required),
                each(", ", i -> "arg_max(c" + i + ", began) AS c" + i));
    }

    private String required(int i) {
        TableColumn column = columns.get(i);
        String lack = DuckValues.literal("the archive lacks the value of " + column.name() + " in the row ");
        return named(
                "CASE WHEN coalesce(c%s, %s) = %s THEN error(%s || key::VARCHAR) ELSE %s END"
                        .formatted(i, LACKING, LACKING, lack, DuckValues.typed("c" + i, column.type())),
                i);
    }

    private String named(String value, int i) {
        return value + " AS " + TableName.quoted(columns.get(i).name());
    }

    /** The values of a column whose type has changed are text. */
    private ColumnType typeInAllEras(TableColumn column) {
        boolean hasOneType = table.eras().stream()
                .flatMap(era -> era.version().column(column.id()).stream())
                .allMatch(then -> then.type().sql().equals(column.type().sql()));
        return hasOneType ? column.type() : ColumnType.TEXT;
    }

    private String events(boolean forRows) {
        return LINES.formatted(
                join(
                        ",\n      ",
                        table.files().stream().map(file -> DuckValues.literal(withoutWildcards(root + "/" + file)))),
                table.first(),
                table.end(),
                join(
                        ", ",
                        table.eras().stream()
                                .map(era ->
                                        DuckValues.literal(era.version().name().table()))
                                .distinct()),
                join("\n  UNION ALL\n", table.eras().stream().map(era -> era(era, forRows))));
    }

    private static String withoutWildcards(String path) {
        return path.replaceAll("[*?\\[]", "[$0]");
    }

    private String era(ArchivedTable.Era era, boolean forRows) {
        TableVersion version = era.version();
        int keys = version.key().size();
        Stream<String> keyPaths = Stream.of("/metadata/key", "/changes")
                .flatMap(parent -> version.key().stream().map(column -> DuckValues.pointer(parent, column)));
        String oldKey = join(
                ", ", IntStream.rangeClosed(1, keys).mapToObj(i -> "coalesce(k[" + (keys + i) + "], k[" + i + "])"));
        return ERA.formatted(
                forRows ? "k[1:" + keys + "] AS key, [" + oldKey + "] AS old_key" : "line",
                each(",\n    ", i -> (forRows ? stateOf(version, i) : valueOf(version, i)) + " AS c" + i),
                each(
                        ", ",
                        i -> DuckValues.pointer(
                                "/record",
                                version.column(columns.get(i).id())
                                        .orElse(columns.get(i))
                                        .name())),
                forRows ? join(", ", keyPaths) : "'/id'",
                era.first(),
                era.end(),
                DuckValues.literal(version.name().schema()),
                DuckValues.literal(version.name().table()));
    }

    /** Returns a column's value in an event, or NULL. DuckDB drops the space before the null of a json column, so this looks for it. */
    private String valueOf(TableVersion version, int i) {
        Optional<TableColumn> then = version.column(columns.get(i).id());
        String value = "v[" + (i + 1) + "]";
        if (then.isEmpty() || !DuckValues.hasJsonNull(then.get().type())) {
            return then.isEmpty() ? "NULL::VARCHAR" : value;
        }
        return "CASE WHEN %s = 'null' AND json_extract(regexp_replace(line, '\":\\s+null', '\":0', 'g'), %s)::VARCHAR = '0' THEN ' null' ELSE %s END"
                .formatted(value, DuckValues.pointer("/record", then.get().name()), value);
    }

    /** Does the same, but is NULL exactly if the value is unchanged, because the event may then have a newer one. */
    private String stateOf(TableVersion version, int i) {
        return version.column(columns.get(i).id())
                .map(then -> "CASE WHEN NOT list_contains(unchanged, %s) THEN coalesce(%s, %s) END"
                        .formatted(DuckValues.literal(then.name()), valueOf(version, i), LACKING))
                .or(() -> DuckValues.ofOldRows(columns.get(i)))
                .orElse(LACKING);
    }

    private String each(String separator, IntFunction<String> text) {
        return join(separator, IntStream.range(0, columns.size()).mapToObj(text));
    }

    private static String join(String separator, Stream<String> texts) {
        return texts.collect(Collectors.joining(separator));
    }
}
