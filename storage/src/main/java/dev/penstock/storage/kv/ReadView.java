package dev.penstock.storage.kv;

/** Consistent view of a store as of its opening. One thread, unless its store says otherwise; callers close it soon, after its cursors: it pins data. */
public interface ReadView extends KeyReader, AutoCloseable {
    @Override
    void close();
}
