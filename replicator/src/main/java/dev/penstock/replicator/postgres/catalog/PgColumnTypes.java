package dev.penstock.replicator.postgres.catalog;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.postgres.connection.Queries;
import dev.penstock.replicator.render.TypeRenderers;
import dev.penstock.storage.model.ColumnType;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Resolves the types of columns through domains and arrays. One thread. */
final class PgColumnTypes {

    private static final String TYPES = CatalogText.expand("""
            select cast(used.oid as bigint) as oid, used.typmod, bytes{format_type(used.oid, used.typmod)} as declared, base.*
            from unnest(cast(? as oid[]), cast(? as int[])) used(oid, typmod)
            cross join lateral (
                with recursive step(oid, typmod, is_array, depth) as (
                    select used.oid, used.typmod, false, 0
                    union all
                    select coalesce(e.oid, t.typbasetype), case when e.oid is null then t.typtypmod else typmod end,
                           is_array or e.oid is not null, depth + 1
                    from step join pg_type t on t.oid = step.oid
                    left join pg_type e on e.oid = t.typelem and e.typarray = t.oid
                    where t.typtype = 'd' or e.oid is not null)
                select bytes{format_type(t.oid, last.typmod)} as sql, bytes{t.typname} as name, last.typmod as modifier, is_array,
                       case when t.typtype = 'e' then 'ENUM' when t.typtype = 'c' then 'COMPOSITE'
                            when t.oid < 10000 then 'BUILT_IN' else 'OTHER' end as kind,
                       array(select bytes{enumlabel} from pg_enum where enumtypid = t.oid order by enumsortorder) as labels
                from (select * from step order by depth desc limit 1) last join pg_type t on t.oid = last.oid) base
            """);

    private static final String COMPOSITES = """
            select cast(used as bigint), (
                with recursive part(oid) as (
                    select used union
                    select unnest(array[typbasetype, typelem] || array(select atttypid from pg_attribute where attrelid = typrelid and attnum > 0))
                    from part join pg_type t on t.oid = part.oid)
                select sum(hashtext(concat(attnum, ' ', attname, ' ', atttypid)))
                from part join pg_type t on t.oid = part.oid join pg_attribute on attrelid = typrelid and attnum > 0)
            from unnest(cast(? as oid[])) used
            """;

    private static final String LABELS = CatalogText.expand("""
            select cast(used as bigint) as type, bytes{enumlabel} as label, cast(e.oid as bigint) as oid
            from unnest(cast(? as oid[])) used join pg_enum e on enumtypid in (
                with recursive part(oid) as (
                    select used union
                    select unnest(array[typbasetype, typelem]) from part join pg_type t on t.oid = part.oid)
                select oid from part)
            """);

    private final Connection connection;

    /** These never change. */
    private final Map<CatalogView.TypeUse, ColumnType> builtIn = new HashMap<>();

    PgColumnTypes(Connection connection) {
        this.connection = connection;
    }

    /** Leaves out the types that have been dropped. */
    Map<CatalogView.TypeUse, ColumnType> of(Stream<Relation.Column> columns) throws SQLException {
        Map<CatalogView.TypeUse, ColumnType> types = new HashMap<>(builtIn);
        List<CatalogView.TypeUse> unknown = columns.map(CatalogView.TypeUse::of)
                .distinct()
                .filter(use -> !types.containsKey(use))
                .toList();
        if (unknown.isEmpty()) {
            return types;
        }
        try (PreparedStatement statement = connection.prepareStatement(TYPES)) {
            statement.setString(
                    1,
                    Queries.array(unknown.stream().map(CatalogView.TypeUse::oid).toList()));
            statement.setObject(
                    2, unknown.stream().mapToInt(CatalogView.TypeUse::modifier).toArray());
            try (ResultSet row = statement.executeQuery()) {
                while (row.next()) {
                    ColumnType type = type(row);
                    CatalogView.TypeUse use = new CatalogView.TypeUse(type.oid(), type.declaredModifier());
                    types.put(use, type);
                    if (Integer.compareUnsigned(type.oid(), TypeRenderers.FIRST_ASSIGNED_OID) < 0) {
                        builtIn.put(use, type);
                    }
                }
            }
        }
        return types;
    }

    Map<Integer, Long> composites(Collection<ColumnType> types) throws SQLException {
        List<Integer> oids = types.stream()
                .filter(type -> type.kind() == ColumnType.Kind.COMPOSITE)
                .map(ColumnType::oid)
                .distinct()
                .toList();
        return oids.isEmpty()
                ? Map.of()
                : Queries.list(
                                connection,
                                COMPOSITES,
                                row -> Map.entry((int) row.getLong(1), row.getLong(2)),
                                Queries.array(oids))
                        .stream()
                        .collect(Collectors.toMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    Map<Integer, Map<String, Long>> labels(Collection<ColumnType> types) throws SQLException {
        List<Integer> oids = types.stream()
                .filter(type -> type.kind() == ColumnType.Kind.ENUM)
                .map(ColumnType::oid)
                .distinct()
                .toList();
        record Label(int type, String name, long oid) {}
        return oids.isEmpty()
                ? Map.of()
                : Queries.list(
                                connection,
                                LABELS,
                                row -> new Label(
                                        (int) row.getLong("type"), CatalogText.text(row, "label"), row.getLong("oid")),
                                Queries.array(oids))
                        .stream()
                        .collect(Collectors.groupingBy(
                                Label::type, Collectors.toMap(Label::name, Label::oid, Math::max)));
    }

    private static ColumnType type(ResultSet row) throws SQLException {
        boolean isArray = row.getBoolean("is_array");
        return new ColumnType(
                (int) row.getLong("oid"),
                row.getInt("typmod"),
                CatalogText.text(row, "declared"),
                CatalogText.text(row, "sql") + (isArray ? "[]" : ""),
                CatalogText.text(row, "name"),
                row.getInt("modifier"),
                isArray,
                ColumnType.Kind.valueOf(row.getString("kind")),
                CatalogText.texts(row, "labels"));
    }
}
