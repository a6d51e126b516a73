package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Events of one append, stored as one value: header, index block (one entry per event, as parallel columns) and bodies,
 * uncompressed here. Immutable. The offset of event {@code i} is the batch's base offset plus {@code i}; the base
 * offset is not part of the batch.
 *
 * <p>A body is four fragments (record, changes, unchanged, key), each preceded by its length as a 32-bit big-endian
 * integer; length 0 means the fragment's default (see {@link ChangeEvent}). The fifth fragment, unparsed, is optional.
 * The {@linkplain ContextColumn contexts} follow the last body.
 */
public final class EventBatch {

    /** Fragments that every body has. */
    public static final int FRAGMENTS = 4;

    private final BatchHeader header;
    private final Columns columns;
    private final byte[] bodies;

    /** For the codec. Callers must not change {@code columns} and {@code bodies} afterwards. */
    public EventBatch(BatchHeader header, Columns columns, byte[] bodies) {
        this.header = header;
        this.columns = columns;
        this.bodies = bodies;
    }

    public BatchHeader header() {
        return header;
    }

    public Columns columns() {
        return columns;
    }

    /**
     * All bodies in event order; event {@code i} occupies {@code [bodyStart(i), bodyStart(i + 1))}. Callers must not
     * change the array.
     */
    public byte[] bodies() {
        return bodies;
    }

    public int size() {
        return header.eventCount();
    }

    public ChangeEvent event(int i) {
        int at = columns.bodyStart(i);
        byte[][] fragments = new byte[FRAGMENTS + 1][];
        fragments[FRAGMENTS] = ChangeEvent.ABSENT;
        for (int f = 0; at < columns.bodyStart(i + 1); f++) {
            int length = intAt(bodies, at);
            fragments[f] = Arrays.copyOfRange(bodies, at + Integer.BYTES, at + Integer.BYTES + length);
            at += Integer.BYTES + length;
        }
        return new ChangeEvent(
                columns.position(i),
                columns.action(i),
                header.subjects().get(columns.subject(i)),
                columns.commitMicros(i),
                columns.xid(i),
                columns.keyHash(i),
                columns.oldKeyHash(i),
                columns.barrier(i),
                fragments[0],
                fragments[1],
                fragments[2],
                fragments[3],
                fragments[4],
                columns.messages().of(i),
                context(i));
    }

    /** Returns the stored form of the event's {@link TransactionContext}, which is empty if it has none. */
    public byte[] context(int i) {
        int start = columns.contextStart(i);
        int length = columns.contexts().length(i);
        return length == 0 ? ChangeEvent.ABSENT : Arrays.copyOfRange(bodies, start, start + length);
    }

    public boolean hasUnparsed(int i) {
        int at = columns.bodyStart(i);
        for (int f = 0; f < FRAGMENTS; f++) {
            at += Integer.BYTES + intAt(bodies, at);
        }
        return at < columns.bodyStart(i + 1);
    }

    private static int intAt(byte[] bytes, int at) {
        return (bytes[at] & 0xff) << 24
                | (bytes[at + 1] & 0xff) << 16
                | (bytes[at + 2] & 0xff) << 8
                | (bytes[at + 3] & 0xff);
    }

    /**
     * The index block as columns, each as long as the batch has events.
     *
     * @param ordinals as {@link SourcePosition#packedOrdinal} gives them
     * @param bodyStarts start of each body, then the total length: one longer than the other columns
     */
    public record Columns(
            int[] epochs,
            long[] commitLsns,
            long[] ordinals,
            byte[] actions,
            int[] subjects,
            long[] commitMicrosColumn,
            int[] xids,
            long[] keyHashes,
            long[] oldKeyHashes,
            boolean[] barriers,
            int[] bodyStarts,
            MessageColumns messages,
            ContextColumn contexts) {

        /** Returns whether the event is a logical message outside of transactions. */
        public boolean isLoneMessage(int i) {
            return xid(i) == 0 && action(i) == Action.MESSAGE;
        }

        /**
         * Returns whether the event's time is that of a commit. Schema events, documents and the rows of a backfill have that of the
         * transaction that marks their place. A gap and a message outside of transactions have the time at which they were read.
         */
        public boolean hasCommitTime(int i) {
            return action(i) != Action.GAP && !isLoneMessage(i);
        }

        public Columns with(MessageColumns messages) {
            return with(messages, contexts);
        }

        public Columns with(MessageColumns messages, ContextColumn contexts) {
            return new Columns(
                    epochs,
                    commitLsns,
                    ordinals,
                    actions,
                    subjects,
                    commitMicrosColumn,
                    xids,
                    keyHashes,
                    oldKeyHashes,
                    barriers,
                    bodyStarts,
                    messages,
                    contexts);
        }

        public SourcePosition position(int i) {
            return SourcePosition.unpack(epochs[i], new Lsn(commitLsns[i]), ordinals[i]);
        }

        public Action action(int i) {
            return Action.ofCode(actions[i]);
        }

        public int subject(int i) {
            return subjects[i];
        }

        public long commitMicros(int i) {
            return commitMicrosColumn[i];
        }

        public int xid(int i) {
            return xids[i];
        }

        public long keyHash(int i) {
            return keyHashes[i];
        }

        public long oldKeyHash(int i) {
            return oldKeyHashes[i];
        }

        public boolean barrier(int i) {
            return barriers[i];
        }

        public int bodyStart(int i) {
            return bodyStarts[i];
        }

        public int bodyLength(int i) {
            return bodyStarts[i + 1] - bodyStarts[i];
        }

        /** Returns the length of all that a reader gets of the event's values: its body and its context. */
        public int valueBytes(int i) {
            return bodyLength(i) + contexts.length(i);
        }

        public int contextStart(int i) {
            return bodyStarts[actions.length] + contexts.start(i);
        }

        /** Returns the uncompressed length of all bodies and contexts. */
        public int unpackedBytes() {
            return bodyStarts[actions.length] + contexts.bytes();
        }
    }

    /** Collects events of one source in their order. Not thread-safe; one use. */
    public static final class Builder {

        /** At ordinary rates a batch has a few events. */
        private static final int FIRST_EVENTS = 8;

        private final String source;
        private final String database;
        private final SourcePosition previous;
        private final List<EventSubject> subjects = new ArrayList<>();
        private final Map<EventSubject, Integer> subjectNumbers = new HashMap<>();
        /** Most events follow another one of their table. */
        private @Nullable EventSubject lastSubject;

        private int lastSubjectNumber;
        private int count;
        private int[] epochs = new int[FIRST_EVENTS];
        private long[] commitLsns = new long[FIRST_EVENTS];
        private long[] ordinals = new long[FIRST_EVENTS];
        private byte[] actions = new byte[FIRST_EVENTS];
        private int[] subjectColumn = new int[FIRST_EVENTS];
        private long[] commitMicros = new long[FIRST_EVENTS];
        private int[] xids = new int[FIRST_EVENTS];
        private long[] keyHashes = new long[FIRST_EVENTS];
        private long[] oldKeyHashes = new long[FIRST_EVENTS];
        private boolean[] barriers = new boolean[FIRST_EVENTS];
        private int[] bodyStarts = new int[FIRST_EVENTS + 1];
        private final MessageColumns.Builder messages = new MessageColumns.Builder();
        private final BatchContexts contexts = new BatchContexts();
        private byte[] bodies = new byte[1024];
        private SourcePosition last;
        private Lsn endLsn = Lsn.ZERO;
        private boolean endsTransaction;
        private int groupId;
        private long maxCommitMicros = Long.MIN_VALUE;

        /** @param previous position of the event before this batch, for compare-and-append */
        public Builder(String source, String database, SourcePosition previous) {
            this.source = source;
            this.database = database;
            this.previous = previous;
            this.last = previous;
        }

        public int count() {
            return count;
        }

        /** Size of the bodies and contexts so far, uncompressed. */
        public int bodyBytes() {
            return bodyStarts[count] + contexts.bytes();
        }

        public SourcePosition last() {
            return last;
        }

        /** Adds the next event; its position must follow that of the last one. */
        public void add(ChangeEvent event) {
            if (!event.position().isAfter(last)) {
                throw new IllegalStateException(
                        "expected an event after " + last + ", but got " + event.position() + " of " + source);
            }
            if (count == epochs.length) {
                grow();
            }
            epochs[count] = event.position().epoch();
            commitLsns[count] = event.position().commitLsn().value();
            ordinals[count] = event.position().packedOrdinal();
            actions[count] = (byte) event.action().code();
            subjectColumn[count] = number(event.subject());
            commitMicros[count] = event.commitMicros();
            xids[count] = event.xid();
            keyHashes[count] = event.keyHash();
            oldKeyHashes[count] = event.oldKeyHash();
            barriers[count] = event.barrier();
            messages.add(count, event.sendOptions());
            contexts.add(count, event.context());
            int at = bodyStarts[count];
            long end = at + (FRAGMENTS + 1L) * Integer.BYTES + event.renderedBytes();
            if (end > Integer.MAX_VALUE - 64) {
                throw new IllegalStateException("expected a batch below 2 GiB, but it would have " + end + " bytes");
            }
            if (end > bodies.length) {
                bodies = Arrays.copyOf(
                        bodies, (int) Math.min(Integer.MAX_VALUE - 64, Math.max(end, bodies.length * 2L)));
            }
            at = put(at, event.record());
            at = put(at, event.changes());
            at = put(at, event.unchanged());
            at = put(at, event.key());
            if (event.unparsed().length > 0) {
                at = put(at, event.unparsed());
            }
            count++;
            bodyStarts[count] = at;
            last = event.position();
            endsTransaction = false;
            maxCommitMicros = Math.max(maxCommitMicros, event.commitMicros());
        }

        /** Marks the last added event as the end of its transaction, whose end LSN is {@code end}. */
        public void endTransaction(Lsn end) {
            if (count == 0) {
                throw new IllegalStateException("expected an event before the end of its transaction at " + end);
            }
            endLsn = end;
            endsTransaction = true;
        }

        /** @param id the only group that gets the events; 0 = all groups */
        public void forGroup(int id) {
            groupId = id;
        }

        public EventBatch build() {
            if (count == 0) {
                throw new IllegalStateException("expected at least one event in a batch of " + source);
            }
            Columns columns = new Columns(
                    Arrays.copyOf(epochs, count),
                    Arrays.copyOf(commitLsns, count),
                    Arrays.copyOf(ordinals, count),
                    Arrays.copyOf(actions, count),
                    Arrays.copyOf(subjectColumn, count),
                    Arrays.copyOf(commitMicros, count),
                    Arrays.copyOf(xids, count),
                    Arrays.copyOf(keyHashes, count),
                    Arrays.copyOf(oldKeyHashes, count),
                    Arrays.copyOf(barriers, count),
                    Arrays.copyOf(bodyStarts, count + 1),
                    messages.build(),
                    contexts.column());
            BatchHeader header = new BatchHeader(
                    source,
                    database,
                    previous,
                    columns.position(0),
                    last,
                    endLsn,
                    endsTransaction,
                    count,
                    maxCommitMicros,
                    subjects,
                    groupId);
            return new EventBatch(header, columns, contexts.after(bodies, bodyStarts[count]));
        }

        @SuppressWarnings("ReferenceEquality") // an equal one is found in the map
        private int number(EventSubject subject) {
            if (subject != lastSubject) {
                lastSubjectNumber = subjectNumbers.computeIfAbsent(subject, this::addSubject);
                lastSubject = subject;
            }
            return lastSubjectNumber;
        }

        private int addSubject(EventSubject subject) {
            subjects.add(subject);
            return subjects.size() - 1;
        }

        private int put(int at, byte[] fragment) {
            bodies[at] = (byte) (fragment.length >>> 24);
            bodies[at + 1] = (byte) (fragment.length >>> 16);
            bodies[at + 2] = (byte) (fragment.length >>> 8);
            bodies[at + 3] = (byte) fragment.length;
            System.arraycopy(fragment, 0, bodies, at + Integer.BYTES, fragment.length);
            return at + Integer.BYTES + fragment.length;
        }

        private void grow() {
            int to = count * 2;
            epochs = Arrays.copyOf(epochs, to);
            commitLsns = Arrays.copyOf(commitLsns, to);
            ordinals = Arrays.copyOf(ordinals, to);
            actions = Arrays.copyOf(actions, to);
            subjectColumn = Arrays.copyOf(subjectColumn, to);
            commitMicros = Arrays.copyOf(commitMicros, to);
            xids = Arrays.copyOf(xids, to);
            keyHashes = Arrays.copyOf(keyHashes, to);
            oldKeyHashes = Arrays.copyOf(oldKeyHashes, to);
            barriers = Arrays.copyOf(barriers, to);
            bodyStarts = Arrays.copyOf(bodyStarts, to + 1);
        }
    }
}
