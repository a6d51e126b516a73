package dev.penstock.storage.model;

import java.util.Arrays;

/**
 * Change as the replicator hands it over. The JSON fragments are final: they are stored and served unchanged. An empty
 * array stands for the fragment's default ({@code null} for record and key, <code>{}</code> for changes, {@code []} for
 * unchanged and unparsed).
 *
 * @param commitMicros commit time, microseconds since 1970 UTC
 * @param xid 32-bit transaction id, unsigned; 0 for a non-transactional message
 * @param keyHash hash of (subject, key); 0 = the event has no key
 * @param oldKeyHash second hash: of the key before a key change, or of the key as written where equal keys can be
 *     written differently; else 0
 * @param barrier true where the event concerns every key of its subject (truncate, schema)
 * @param unparsed names of columns whose value could not be read as its type and is text; further members of the
 *     event's metadata may follow the array
 * @param sendOptions index fields of a message to a queue
 * @param context the stored form of a {@link TransactionContext}; empty if there is none
 */
public record ChangeEvent(
        SourcePosition position,
        Action action,
        EventSubject subject,
        long commitMicros,
        int xid,
        long keyHash,
        long oldKeyHash,
        boolean barrier,
        byte[] record,
        byte[] changes,
        byte[] unchanged,
        byte[] key,
        byte[] unparsed,
        SendOptions sendOptions,
        byte[] context) {

    public static final byte[] ABSENT = new byte[0];

    public ChangeEvent at(SourcePosition place, long newCommitMicros, int newXid) {
        return at(place, subject, newCommitMicros, newXid);
    }

    public ChangeEvent at(SourcePosition place, EventSubject newSubject, long newCommitMicros, int newXid) {
        return new ChangeEvent(
                place,
                action,
                newSubject,
                newCommitMicros,
                newXid,
                keyHash,
                oldKeyHash,
                barrier,
                record,
                changes,
                unchanged,
                key,
                unparsed,
                sendOptions,
                context);
    }

    public ChangeEvent withContext(byte[] newContext) {
        return with(record, unchanged, unparsed, newContext);
    }

    public ChangeEvent withUnchanged(byte[] names) {
        return with(record, names, unparsed, context);
    }

    /** Adds members to the metadata, each with a comma before it. */
    public ChangeEvent withMetadata(byte[] members) {
        byte[] before = unparsed.length == 0 ? new byte[] {'[', ']'} : unparsed;
        byte[] all = Arrays.copyOf(before, before.length + members.length);
        System.arraycopy(members, 0, all, before.length, members.length);
        return members.length == 0 ? this : with(record, unchanged, all, context);
    }

    public ChangeEvent withRecord(byte[] json) {
        return with(json, unchanged, unparsed, context);
    }

    private ChangeEvent with(byte[] newRecord, byte[] newUnchanged, byte[] newUnparsed, byte[] newContext) {
        return new ChangeEvent(
                position,
                action,
                subject,
                commitMicros,
                xid,
                keyHash,
                oldKeyHash,
                barrier,
                newRecord,
                changes,
                newUnchanged,
                key,
                newUnparsed,
                sendOptions,
                newContext);
    }

    /** Bytes of the rendered fragments; the size limit of an event applies to them. */
    public long renderedBytes() {
        return (long) record.length + changes.length + unchanged.length + key.length + unparsed.length;
    }

    public static final class Builder {
        private final SourcePosition position;
        private final Action action;
        private final EventSubject subject;
        private long commitMicros;
        private int xid;
        private long keyHash;
        private long oldKeyHash;
        private boolean barrier;
        private byte[] record = ABSENT;
        private byte[] changes = ABSENT;
        private byte[] unchanged = ABSENT;
        private byte[] key = ABSENT;
        private byte[] unparsed = ABSENT;
        private SendOptions sendOptions = SendOptions.NONE;

        public Builder(SourcePosition position, Action action, EventSubject subject) {
            this.position = position;
            this.action = action;
            this.subject = subject;
        }

        public Builder commitMicros(long micros) {
            commitMicros = micros;
            return this;
        }

        public Builder xid(int transaction) {
            xid = transaction;
            return this;
        }

        public Builder keyHash(long hash) {
            keyHash = hash;
            return this;
        }

        public Builder oldKeyHash(long hash) {
            oldKeyHash = hash;
            return this;
        }

        public Builder barrier(boolean everyKey) {
            barrier = everyKey;
            return this;
        }

        public Builder record(byte[] json) {
            record = json;
            return this;
        }

        public Builder changes(byte[] json) {
            changes = json;
            return this;
        }

        public Builder unchanged(byte[] json) {
            unchanged = json;
            return this;
        }

        public Builder key(byte[] json) {
            key = json;
            return this;
        }

        public Builder unparsed(byte[] json) {
            unparsed = json;
            return this;
        }

        public Builder sendOptions(SendOptions ofMessage) {
            sendOptions = ofMessage;
            return this;
        }

        public ChangeEvent build() {
            return new ChangeEvent(
                    position,
                    action,
                    subject,
                    commitMicros,
                    xid,
                    keyHash,
                    oldKeyHash,
                    barrier,
                    record,
                    changes,
                    unchanged,
                    key,
                    unparsed,
                    sendOptions,
                    ABSENT);
        }
    }
}
