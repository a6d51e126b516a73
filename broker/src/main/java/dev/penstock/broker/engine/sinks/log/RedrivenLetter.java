package dev.penstock.broker.engine.sinks.log;

import dev.penstock.broker.engine.planning.EventOrders;
import dev.penstock.broker.engine.planning.KeyChange;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableVersion;
import java.util.Arrays;
import java.util.Optional;

/** A redriven dead letter, with what later events of the log have done to its row. Rows are compared by the hashes of their keys. */
final class RedrivenLetter {

    private static final String FIX =
            "; drop it, and correct the destination with `penstock sinks verify --repair` or a backfill";

    final DeadLetter letter;
    final int valueBytes;
    final long subject;
    /** 0 if the event has no key. */
    final long key;
    /** 0 unless the event changes the key. */
    final long oldKey;

    private final Action action;
    private final Optional<TableVersion> version;
    private final byte[] unchanged;
    private final boolean isExcluded;

    private boolean keyReplaced;
    private boolean oldKeyReplaced;
    private String doubt = "";

    /** @param isExcluded whether the corrected filter does not select the event */
    RedrivenLetter(DeadLetter letter, LogBatch payload, boolean isExcluded) {
        this.isExcluded = isExcluded;
        this.letter = letter;
        this.valueBytes = payload.columns().valueBytes(0);
        this.subject = EventOrders.subjects(payload)[payload.columns().subject(0)];
        this.key = payload.columns().keyHash(0);
        this.oldKey = KeyChange.isIn(payload, 0) ? payload.columns().oldKeyHash(0) : 0;
        this.action = payload.columns().action(0);
        this.version = payload.version(0);
        this.unchanged = unchanged(payload, 0);
    }

    private static byte[] unchanged(LogBatch batch, int i) {
        return batch.columns().action(i) == Action.UPDATE
                ? batch.decoded().event(i).unchanged()
                : ChangeEvent.ABSENT;
    }

    long message() {
        return RedrivenOffset.of(letter.number());
    }

    boolean changesRows() {
        return action != Action.MESSAGE && action != Action.GAP && action != Action.SCHEMA;
    }

    /** Returns whether later events have replaced all that this one would write, or the filter excludes it. */
    boolean isSuperseded() {
        return isExcluded || (keyReplaced && (oldKey == 0 || oldKeyReplaced));
    }

    /** Returns why it is neither safe to write the event nor to leave it out. */
    Optional<String> doubt() {
        return doubt.isEmpty() || isSuperseded()
                ? Optional.empty()
                : Optional.of("the dead letter could overwrite a newer state, because " + doubt + FIX);
    }

    void logIsTrimmed() {
        doubt = "retention has deleted the events after it";
    }

    /** The hash of a key covers the names of its table and its columns. */
    void compareVersions(StreamTables tables) {
        version.filter(own -> tables.history(own.tableId()).stream()
                        .anyMatch(later -> later.number() > own.number()
                                && !(later.name().equals(own.name())
                                        && later.key().equals(own.key()))))
                .ifPresent(own -> doubt = "its table has got another name or key");
    }

    /** Notes a later event that has this hash as its key, or as its old key. */
    void rowChanged(long hash, LogBatch batch, int i) {
        if (isSuperseded()) {
            return;
        }
        byte[] lacking = unchanged(batch, i);
        oldKeyReplaced |= hash == oldKey;
        keyReplaced |= hash == key && (lacking.length == 0 || Arrays.equals(lacking, unchanged));
        doubt = "a later change of its row has replaced only a part of it";
    }

    /** Notes a later event of the table, if that event or this one has no key. */
    void tableChanged(Action later) {
        if (later == Action.TRUNCATE) {
            keyReplaced = true;
            oldKeyReplaced = true;
        } else if (later != Action.SCHEMA && (later != Action.INSERT || action == Action.TRUNCATE)) {
            doubt = "its table has changed since, and no key tells which rows";
        }
    }
}
