package dev.penstock.storage.kv;

import dev.penstock.storage.kv.Changes.Change;
import java.util.Arrays;
import java.util.Iterator;
import org.jspecify.annotations.Nullable;

/** Cursor over the rows of a store with changes on top. */
final class OverlayCursor implements Cursor {

    private final Overlay overlay;
    private final ColumnFamily family;
    private final byte[] end;
    private final Cursor stored;
    private final Runnable onClose;
    private Iterator<Change> rest;
    private @Nullable Change mine;
    private boolean onMine;
    private boolean closed;

    OverlayCursor(Overlay overlay, ColumnFamily family, KeyRange range, Cursor stored, Runnable onClose) {
        this.overlay = overlay;
        this.family = family;
        this.end = range.to();
        this.stored = stored;
        this.onClose = onClose;
        this.rest = overlay.within(family, range);
        advanceMine();
        choose();
    }

    @Override
    public boolean isValid() {
        return onMine || stored.isValid();
    }

    @Override
    public byte[] key() {
        return onMine && mine != null ? mine.key() : stored.key();
    }

    @Override
    public byte[] value() {
        byte[] changed = onMine && mine != null ? mine.value() : null;
        return changed != null ? changed : stored.value();
    }

    @Override
    public void next() {
        if (onMine) {
            advanceMine();
        } else {
            stored.next();
        }
        choose();
    }

    @Override
    public void seek(byte[] key) {
        stored.seek(key);
        rest = overlay.within(family, new KeyRange(key, end));
        advanceMine();
        choose();
    }

    @Override
    public void close() {
        if (!closed) {
            closed = true;
            stored.close();
            onClose.run();
        }
    }

    private void advanceMine() {
        mine = rest.hasNext() ? rest.next() : null;
    }

    /** Chooses the lower of the two rows; a changed row hides the stored one, a deleted one is skipped. */
    private void choose() {
        while (mine != null) {
            int order = stored.isValid() ? Arrays.compareUnsigned(mine.key(), stored.key()) : -1;
            if (order > 0) {
                break;
            }
            if (order == 0) {
                stored.next();
            }
            if (mine.value() != null) {
                onMine = true;
                return;
            }
            advanceMine();
        }
        onMine = false;
    }
}
