package dev.penstock.spring;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Map;
import java.util.Set;
import org.springframework.util.ConcurrentReferenceHashMap;

/** Knows which functions may change rows, so that {@code select place_order(?)} gets a context. It asks each database once for a name. Thread-safe. */
final class WritingFunctions {

    /** A function is volatile unless its author says otherwise, so the words of its body decide, and those of the functions that it names. */
    private static final String KIND_OF_WRITER = """
            with recursive known as (
                select proname::text as name, prokind::text as kind,
                       lower(case when prosrc = '' then pg_get_functiondef(p.oid) else prosrc end) as body
                from pg_proc p join pg_language l on l.oid = prolang
                where provolatile = 'v' and lanname not in ('c', 'internal')
            ), reached as (
                select kind, body from known where name = ?::text
                union
                select reached.kind, known.body from reached join known on strpos(reached.body, lower(known.name)) > 0
            )
            select coalesce(max(kind), '') from reached
            where body ~ '[[:<:]](insert|update|delete|merge|truncate|execute|pg_logical_emit_message)[[:>:]]'
            """;

    private record Key(String url, String name) {}

    /** The values are {@code f} for a function that writes, {@code p} for such a procedure, and otherwise empty. */
    private final Map<Key, String> kinds = new ConcurrentReferenceHashMap<>();

    boolean includeAny(Set<String> names, boolean countsProcedures, Connection postgres) throws SQLException {
        for (String name : names) {
            Key key = new Key(postgres.getMetaData().getURL(), name);
            String kind = kinds.get(key);
            if (kind == null) {
                kind = ask(name, postgres);
                kinds.put(key, kind);
            }
            if (kind.equals("f") || (countsProcedures && kind.equals("p"))) {
                return true;
            }
        }
        return false;
    }

    private static String ask(String name, Connection postgres) throws SQLException {
        try (PreparedStatement query = postgres.prepareStatement(KIND_OF_WRITER)) {
            query.setString(1, name);
            try (ResultSet rows = query.executeQuery()) {
                rows.next();
                return rows.getString(1);
            }
        }
    }
}
