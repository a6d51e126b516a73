package dev.penstock.broker.features.archives.sql;

import dev.penstock.broker.features.archives.sql.ArchivedTable.Era;
import dev.penstock.broker.features.archives.sql.ArchivedTable.Part;
import dev.penstock.broker.features.archives.sql.ResultColumns.Column;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Writes one query of DuckDB for a table of an archive. It has no semicolon, so that it can stand within another statement. Pure. */
public final class DuckSql {

    /**
     * A column of the type {@code json} can have half of a surrogate pair, which DuckDB's reader of JSON refuses. So the lines are read as text,
     * and such a half becomes U+FFFD. The characters 1 and 2, which no line has, enclose each escape that stays.
     */
    private static final String LINES = """
            eras(part, layout, of_schema, of_table, since, until) AS (VALUES
              %s
            ),
            texts AS (
              SELECT CASE WHEN NOT regexp_matches(text, '\\\\u[dD][89a-fA-F]') THEN text
                ELSE replace(replace(replace(
                  regexp_replace(text, '(?i)(\\\\\\\\|\\\\ud[89ab]..\\\\ud[c-f]..)|\\\\ud[89a-f]..', chr(1) || '\\1' || chr(2), 'g'),
                  chr(1) || chr(2), chr(65533)), chr(1), ''), chr(2), '') END AS line
              FROM read_csv([
                %s
              ], columns = {'text': 'VARCHAR'}, auto_detect = false, header = false, delim = chr(1), quote = '', escape = '',
                hive_partitioning = false, max_line_size = 33554432, buffer_size = 33554432)
            ),
            lines AS MATERIALIZED (
              SELECT line, place, action, part, layout, heads.of_schema || '.' || heads.of_table AS of_table
              FROM (
                SELECT line, head[1]::BIGINT AS place, head[2] AS action, head[3] AS of_schema, head[4] AS of_table
                FROM (SELECT line, json_extract_string(line, ['/offset', '/action', '/metadata/schema', '/metadata/table']) AS head FROM texts)
                WHERE head[1]::BIGINT >= %s AND head[1]::BIGINT < %s AND head[2] <> 'schema' AND (head[4] IN (%s) OR head[2] = 'gap')
              ) heads
              LEFT JOIN eras ON eras.of_schema = heads.of_schema AND eras.of_table = heads.of_table AND place >= since AND place < until
            ),
            events AS MATERIALIZED (
            %s
            )""";

    /** The versions that have the same names and types share one of these, so many partitions do not make the query long. */
    private static final String LAYOUT = """
              SELECT place, action, part, %s,
                %s
              FROM (
                SELECT *, json_extract(line, [%s])::VARCHAR[] AS v,
                  json_extract_string(line, [%s]) AS k, json_extract_string(line, '$.unchanged[*]') AS unchanged
                FROM lines WHERE layout =\
            """;

    private static final String CHANGES = """
            WITH %s
            SELECT place AS _offset, line ->> '/id' AS _id, action AS _action,
              (line ->> '/metadata/commit_timestamp')::TIMESTAMPTZ AS _commit_timestamp,
              %s
              line -> '/changes' AS _changes, json_extract_string(line, '$.unchanged[*]') AS _unchanged,
              line -> '/metadata/omitted/record' AS _omitted, of_table AS _table,
              (line ->> '/metadata/xid')::BIGINT AS _xid, line ->> '/metadata/commit_lsn' AS _commit_lsn,
              line -> '/metadata/context' AS _context, line ->> '/metadata/context_error' AS _context_error
            FROM (SELECT * FROM events UNION ALL BY NAME SELECT place, action, line FROM lines WHERE action = 'gap')
            ORDER BY 1""";

    private static final Set<String> OF_CHANGES = Set.of(
            "_offset",
            "_id",
            "_action",
            "_commit_timestamp",
            "_changes",
            "_unchanged",
            "_omitted",
            "_table",
            "_xid",
            "_commit_lsn",
            "_context",
            "_context_error");

    private static final String AS_OF = """
            WITH RECURSIVE %1$s,
            kept AS (
              SELECT * FROM events LEFT JOIN (SELECT part, max(place) AS emptied FROM events WHERE action = 'truncate' GROUP BY part) USING (part)
              WHERE place > coalesce(emptied, -1)
            ),
            -- An update that changes the key leaves the old key, and begins a row with the new one.
            steps AS (
              SELECT place, key, false AS leaves, action <> 'update' OR key <> old_key AS begins, action = 'insert' OR key <> old_key AS enters, %2$s
              FROM kept WHERE action <> 'delete'
              UNION ALL BY NAME
              SELECT place, old_key AS key, true AS leaves, false AS begins, false AS enters
              FROM kept WHERE action = 'delete' OR key <> old_key
            ),
            -- A stay is the time of one row under one key. arg_max passes over NULL, which stands for an unchanged value.
            stays AS MATERIALIZED (
              SELECT key, began, max(place) FILTER (leaves) AS ended, bool_or(enters) AS entered, %3$s
              FROM (SELECT *, max(CASE WHEN begins THEN place ELSE -1 END) OVER (PARTITION BY key ORDER BY place) AS began FROM steps)
              GROUP BY key, began
            ),
            present AS (
              SELECT * FROM stays WINDOW of_key AS (PARTITION BY key ORDER BY began)
              QUALIFY CASE WHEN lead(entered) OVER of_key AND ended IS NULL THEN error('two rows had the key ' || key[2:]::VARCHAR || ' at once; ask for a time before that, or after the next backfill')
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
    private final boolean isForRows;
    private final List<Column> columns;

    private DuckSql(ArchivedTable table, String root, boolean isForRows) {
        this.table = table;
        this.root = root;
        this.isForRows = isForRows;
        this.columns = ResultColumns.of(table, isForRows ? Set.of() : OF_CHANGES);
    }

    /**
     * The result has a row for each event of the table, and for each gap.
     *
     * @param root the directory or the bucket of the archive
     */
    public static String changes(ArchivedTable table, String root) {
        return new DuckSql(table, root, false).changes();
    }

    /** The result has the rows that the table had at the end of the range. The query fails if the archive lacks a value. */
    public static String asOf(ArchivedTable table, String root) {
        return new DuckSql(table, root, true).asOf();
    }

    private String changes() {
        return CHANGES.formatted(
                events(),
                each(
                        "\n  ",
                        i -> named(DuckValues.typed("c" + i, ResultColumns.typeInAllEras(table, columns.get(i))), i)
                                + ","));
    }

    private String asOf() {
        return AS_OF.formatted(
                events(),
                each(", ", i -> "c" + i),
                each(", ", i -> "arg_max(c" + i + ", place) AS c" + i),
                each(", ", i -> "earlier.c" + i),
                each(" OR ", i -> "later.c" + i + " IS NULL"),
                each(",\n  ", this::required),
                each(", ", i -> "arg_max(c" + i + ", began) AS c" + i));
    }

    private String required(int i) {
        Column column = columns.get(i);
        String lack = DuckValues.literal("the archive lacks the value of " + column.name() + " in the row ");
        return named(
                "CASE WHEN coalesce(c%s, %s) = %s THEN error(%s || key[2:]::VARCHAR) ELSE %s END"
                        .formatted(i, LACKING, LACKING, lack, DuckValues.typed("c" + i, column.type())),
                i);
    }

    private String named(String value, int i) {
        return value + " AS " + TableName.quoted(columns.get(i).label());
    }

    private String events() {
        Map<String, Integer> layouts = new LinkedHashMap<>();
        List<String> eras = new ArrayList<>();
        for (Part part : table.parts()) {
            for (Era era : part.eras()) {
                TableName name = era.version().name();
                eras.add("(%s, %s, %s, %s, %s, %s)"
                        .formatted(
                                part.last().tableId(),
                                layouts.computeIfAbsent(layout(part, era.version()), _ -> layouts.size()),
                                DuckValues.literal(name.schema()),
                                DuckValues.literal(name.table()),
                                era.first(),
                                era.end()));
            }
        }
        Stream<String> names = table.parts().stream()
                .flatMap(part -> part.eras().stream())
                .map(era -> DuckValues.literal(era.version().name().table()))
                .distinct();
        return LINES.formatted(
                String.join(",\n  ", eras),
                join(
                        ",\n    ",
                        table.files().stream().map(file -> DuckValues.literal(withoutWildcards(root + "/" + file)))),
                table.first(),
                table.end(),
                join(", ", names),
                join(
                        "\n  UNION ALL\n",
                        layouts.entrySet().stream()
                                .map(layout -> layout.getKey() + " " + layout.getValue() + "\n  )")));
    }

    private static String withoutWildcards(String path) {
        return path.replaceAll("[*?\\[]", "[$0]");
    }

    /** A key begins with the id of its part, because partitions with keys of their own can have the same values. */
    private String layout(Part part, TableVersion version) {
        int keys = version.key().size();
        Stream<String> keyPaths = Stream.of("/metadata/key", "/changes")
                .flatMap(parent -> version.key().stream().map(column -> DuckValues.pointer(parent, column)));
        String key = join(", ", IntStream.rangeClosed(1, keys).mapToObj(i -> "k[" + i + "]"));
        String oldKey = join(
                ", ", IntStream.rangeClosed(1, keys).mapToObj(i -> "coalesce(k[" + (keys + i) + "], k[" + i + "])"));
        Stream<String> paths = columns.stream()
                .map(column -> DuckValues.pointer(
                        "/record",
                        column.in(part, version).map(TableColumn::name).orElse(column.name())));
        return LAYOUT.formatted(
                isForRows
                        ? "[part::VARCHAR, " + key + "] AS key, [part::VARCHAR, " + oldKey + "] AS old_key"
                        : "line, of_table",
                each(
                        ",\n    ",
                        i -> (isForRows
                                        ? stateOf(part, version, i)
                                        : valueOf(columns.get(i).in(part, version), i)) + " AS c" + i),
                columns.isEmpty() ? "'/id'" : join(", ", paths),
                isForRows ? join(", ", keyPaths) : "'/id'");
    }

    /** Returns a column's value in an event, or NULL. DuckDB drops the space before the null of a json column, so this looks for it. */
    private static String valueOf(Optional<TableColumn> then, int i) {
        String value = "v[" + (i + 1) + "]";
        if (then.isEmpty() || !DuckValues.hasJsonNull(then.get().type())) {
            return then.isEmpty() ? "NULL::VARCHAR" : value;
        }
        return "CASE WHEN %s = 'null' AND json_extract(regexp_replace(line, '\":\\s+null', '\":0', 'g'), %s)::VARCHAR = '0' THEN ' null' ELSE %s END"
                .formatted(value, DuckValues.pointer("/record", then.get().name()), value);
    }

    /** Does the same, but is NULL exactly if the value is unchanged, because the event may then have a newer one. */
    private String stateOf(Part part, TableVersion version, int i) {
        Column column = columns.get(i);
        return column.in(part, version)
                .map(then -> "CASE WHEN NOT list_contains(unchanged, %s) THEN coalesce(%s, %s) END"
                        .formatted(DuckValues.literal(then.name()), valueOf(Optional.of(then), i), LACKING))
                .or(() -> part.last().column(column.name()).flatMap(DuckValues::ofOldRows))
                .orElse(LACKING);
    }

    private String each(String separator, IntFunction<String> text) {
        return join(separator, IntStream.range(0, columns.size()).mapToObj(text));
    }

    private static String join(String separator, Stream<String> texts) {
        return texts.collect(Collectors.joining(separator));
    }
}
