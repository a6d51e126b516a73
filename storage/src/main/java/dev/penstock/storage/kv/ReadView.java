package dev.penstock.storage.kv;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/** Consistent view of a store as of its opening. One thread, unless its store says otherwise; callers close it soon, after its cursors: it pins data. */
public interface ReadView extends KeyReader, AutoCloseable {
    @Override
    void close();

    /** Reads rows of the state. It takes no step after the last one that is wanted, because that may lead over thousands of deleted ones. */
    default <T> List<T> first(int limit, KeyRange range, Function<Cursor, T> row) {
        List<T> found = new ArrayList<>();
        try (Cursor cursor = cursor(ColumnFamily.STATE, range)) {
            while (cursor.isValid() && found.size() < limit) {
                found.add(row.apply(cursor));
                if (found.size() < limit) {
                    cursor.next();
                }
            }
        }
        return found;
    }
}
