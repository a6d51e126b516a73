package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.pgoutput.BoundedTuple;
import dev.penstock.storage.model.TableName;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.SequencedMap;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The query for a {@link ValueRequest}. Each of its rows has the writer, which is null if the table lacks the row, the size of its texts, and then the values. Pure.
 *
 * @param order the columns of the request's key under their present names
 * @param names the present names of the columns to read, by their index in the request
 * @param rowFilter that of the publication, which must not give a value of a row that has left it; empty if there is none
 * @param isEncoded false for a database whose texts can be any bytes
 */
record ValueSql(
        ValueAccess access,
        KeyOrderSql order,
        SequencedMap<Integer, String> names,
        String rowFilter,
        boolean isEncoded) {

    /**
     * The size is limited twice. The stored size costs nothing to ask for, and keeps Postgres from reading far more than it sends. The size of
     * the texts limits what arrives, also if the values are compressed well. A row whose values are too large to be read at all has the size 1,
     * because 0 means that the row or its values are gone.
     */
    private static final String QUERY = """
            select cast(cast(writer as text) as bigint), bytes, %1$s
            from (select *, sum(bytes) over (order by n rows unbounded preceding) - bytes as earlier
              from (select *, greatest(cast(0 as bigint) + %2$s, least(stored_bytes, 1)) as bytes
                from (select n, writer, cast(0 as bigint) + %4$s as stored_bytes, %3$s
                  from (select k.n, found.*, sum(cast(0 as bigint) + %4$s)
                          over (order by k.n rows between unbounded preceding and 1 preceding) as earlier
                        from unnest(%5$s) with ordinality k(%6$s, wanted, n)
                        left join lateral (select %11$s as writer, %7$s from %8$s t where %9$s limit 1) found on true) stored
                  where coalesce(earlier, 0) <= %10$d order by n offset 0) texts) sizes) sums
            where earlier <= %10$d order by n""";

    String of(ValueRequest request) {
        List<ValueRequest.Row> rows = request.rows();
        List<String> columns = List.copyOf(names.values());
        int keyCount = request.key().size();
        String keys = joined(
                keyCount,
                ", ",
                k -> array(
                        rows,
                        row -> row.key().isEmpty() ? "NULL" : hex(row.key().get(k))));
        return QUERY.formatted(
                each(", ", this::sent),
                each(" + ", i -> "coalesce(octet_length(v" + i + "), 0)"),
                // A cast to text gives another text than the stream has for some types, and format turns null into ''.
                each(
                        ", ",
                        i -> "case when pg_column_size(c%1$d) <= %2$d then format('%%s', c%1$d) end as v%1$d"
                                .formatted(i, BoundedTuple.MAX_BYTES)),
                each(" + ", i -> "coalesce(pg_column_size(c" + i + "), 0)"),
                keys + ", " + array(rows, this::mask),
                joined(keyCount, ", ", k -> "k" + k),
                each(
                        ", ",
                        i -> "case when substr(k.wanted, %d, 1) = '1' then t.%s end as c%d"
                                .formatted(i + 1, TableName.quoted(columns.get(i)), i)),
                access.from(),
                Stream.of(hasKey(keyCount), rowFilter, access.constraint())
                        .filter(condition -> !condition.isEmpty())
                        .collect(Collectors.joining(") and (", "(", ")")),
                request.maxBytes(),
                access.showsWriter() ? "xmin" : "0");
    }

    /** Of a row that is too large for an event it sends the values that are not the cause. */
    private String sent(int i) {
        return "case when bytes <= %d or octet_length(v%d) <= %d then %s end"
                .formatted(
                        BoundedTuple.MAX_BYTES,
                        i,
                        BoundedTuple.MAX_BYTES / names.size(),
                        isEncoded ? "v" + i : "convert_to(v" + i + ", '" + KeyOrderSql.NO_ENCODING + "')");
    }

    private String hasKey(int count) {
        String encoding = isEncoded ? "UTF8" : KeyOrderSql.NO_ENCODING;
        return order.atTexts(IntStream.range(0, count)
                .mapToObj(k -> "convert_from(decode(k.k" + k + ", 'hex'), '" + encoding + "')")
                .toList());
    }

    private String mask(ValueRequest.Row row) {
        return names.keySet().stream().map(i -> row.wanted().get(i) ? "1" : "0").collect(Collectors.joining());
    }

    private static String hex(ByteBuffer text) {
        byte[] bytes = new byte[text.remaining()];
        text.get(text.position(), bytes);
        return '"' + HexFormat.of().formatHex(bytes) + '"';
    }

    private static String array(List<ValueRequest.Row> rows, Function<ValueRequest.Row, String> element) {
        return rows.stream().map(element).collect(Collectors.joining(",", "cast('{", "}' as text[])"));
    }

    private String each(String separator, IntFunction<String> ofColumn) {
        return joined(names.size(), separator, ofColumn);
    }

    private static String joined(int count, String separator, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(separator));
    }
}
