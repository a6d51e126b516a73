package dev.penstock.storage.model;

import java.util.List;

/**
 * Work of a builder of documents that takes many steps, in the order of a table's key.
 *
 * @param table its index in {@link DocumentTree#all()}
 * @param values of a change: those that the join columns of the changed rows have or had. Empty if it concerns all documents.
 * @param since stored offset of the first event that it may stand for
 * @param cursor the last key that is done, as text; empty at the start
 * @param done documents that it has read so far
 */
public record DocumentScan(
        Kind kind, int table, List<List<String>> values, long since, long estimate, List<String> cursor, long done) {

    public enum Kind implements Coded {
        /** Stores the links of all rows of a table. */
        LINKS(1),
        /** Builds all documents. */
        BUILD(2),
        /** Builds the documents that a large change has touched. */
        CHANGE(3),
        /** Deletes the documents that a build has not found. Its cursor is the number of the next page. */
        SWEEP(4);

        private final int code;

        Kind(int code) {
            this.code = code;
        }

        @Override
        public int code() {
            return code;
        }
    }

    public DocumentScan {
        values = List.copyOf(values);
        cursor = List.copyOf(cursor);
    }

    public DocumentScan(Kind kind, int table, List<List<String>> values, long since, long estimate) {
        this(kind, table, values, since, estimate, List.of(), 0);
    }

    public boolean isOfBuild() {
        return kind == Kind.BUILD || kind == Kind.SWEEP;
    }

    public boolean hasBegun() {
        return !cursor.isEmpty();
    }

    public DocumentScan movedTo(List<String> key, int documents) {
        return new DocumentScan(kind, table, values, since, estimate, key, done + documents);
    }
}
