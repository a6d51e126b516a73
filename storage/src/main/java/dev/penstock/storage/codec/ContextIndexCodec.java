package dev.penstock.storage.codec;

import dev.penstock.storage.model.ContextColumn;

/**
 * Writes or reads the part of the index that gives the events their contexts. An entry names a context only if it differs from
 * that of the entry before. One thread, for one batch.
 */
final class ContextIndexCodec {

    private final ContextColumn.Builder known = new ContextColumn.Builder();
    private int current;

    boolean changesAt(ContextColumn contexts, int event) {
        return contexts.number(event) != current;
    }

    void write(ByteWriter out, ContextColumn contexts, int event) {
        if (changesAt(contexts, event)) {
            current = contexts.number(event);
            out.varint(current);
            if (current > known.count()) {
                known.define(contexts.length(event));
                out.varint(contexts.length(event));
            }
        }
    }

    /** Reads the context that this entry and the following ones have. */
    void readChange(ByteReader in) {
        current = in.bounded("a context", known.count() + 1);
        if (current > known.count()) {
            known.define(in.bounded("a context length", BatchCodec.MAX_BODY_BYTES - known.bytes()));
        }
    }

    void assignTo(int event) {
        known.assign(event, current);
    }

    ContextColumn column() {
        return known.build();
    }
}
