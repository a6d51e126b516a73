package dev.penstock.broker.events;

import dev.penstock.broker.plan.GroupEvent;
import dev.penstock.broker.plan.LogBatch;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The event object of the contract as a frozen function of (stream name, batch, offset): the same bytes on any node, any
 * time, also after an upgrade (promise 8; golden files hold it). The fragments come final from the replicator and are
 * copied, never parsed.
 *
 * <p>{@link #render(GroupEvent)} is the one place where the values of an event leave the log, for every protocol, sink and
 * listing. Whatever changes the shape of events for a reader belongs there, and {@code LayersTest} allows no way around it.
 *
 * <p>A renderer is for one thread. It keeps the text of the last table and transaction, which most events share with the next.
 */
public final class EventRenderer {

    /** Bytes that the envelope adds to an event's fragments, about. */
    static final int ENVELOPE_BYTES = 384;

    private static final byte[] ID = utf8("{\"id\":\"");
    private static final byte[] OFFSET = utf8("\",\"offset\":\"");
    private static final byte[] CHANGES = utf8(",\"changes\":");
    private static final byte[] UNCHANGED = utf8(",\"unchanged\":");
    private static final byte[] UNPARSED = utf8(",\"unparsed\":");
    private static final byte[] END = utf8("}}");

    /** From the end of the offset to the record, by action. */
    private static final Map<Action, byte[]> ACTIONS = new EnumMap<>(Action.class);

    static {
        for (Action action : Action.values()) {
            ACTIONS.put(action, utf8("\",\"action\":\"" + action.word() + "\",\"record\":"));
        }
    }

    private static final byte[] NULL = utf8("null");
    private static final byte[] EMPTY_OBJECT = utf8("{}");
    private static final byte[] EMPTY_ARRAY = utf8("[]");

    /** The metadata up to the key. */
    private record SubjectText(String database, EventSubject subject, byte[] text) {}

    /** The metadata before and after the ordinal. */
    private record CommitText(long lsn, long micros, int xid, byte[] before, byte[] after) {}

    private final String stream;
    private final ByteWriter out = new ByteWriter(1_024);
    private @Nullable SubjectText lastSubject;
    private @Nullable CommitText lastCommit;

    /** @param stream name of the group's stream, wherever the event stands */
    public EventRenderer(String stream) {
        this.stream = stream;
    }

    /** Returns the renderer for all that shows a group's events: deliveries, lists of messages and dead letters. */
    public static EventRenderer forGroup(MachineView view, GroupState group) {
        return new EventRenderer(view.stream(group.streamId()).orElseThrow().name());
    }

    public RenderedEvent render(LogBatch batch, long offset) {
        return render(new GroupEvent(batch, Math.toIntExact(offset - batch.baseOffset()), offset));
    }

    public RenderedEvent render(GroupEvent event) {
        EventBatch events = event.batch().decoded();
        int i = event.index();
        EventBatch.Columns columns = events.columns();
        EventSubject subject = events.header().subjects().get(columns.subject(i));
        SourcePosition position = columns.position(i);
        long commitMicros = columns.commitMicros(i);
        CommitText commit = commitText(position.commitLsn(), commitMicros, columns.xid(i));

        out.ensure(columns.bodyLength(i) + ENVELOPE_BYTES);
        Json json = new Json(events.bodies(), columns.bodyStart(i));
        out.raw(ID).raw(EventId.ulid(EventId.of(commitMicros, position.epoch(), event.offset())));
        out.raw(OFFSET).raw(Offsets.ascii(event.offset()));
        json.fragment(Objects.requireNonNull(ACTIONS.get(columns.action(i))), NULL);
        json.fragment(CHANGES, EMPTY_OBJECT);
        json.fragment(UNCHANGED, EMPTY_ARRAY);
        int keyStart = json.at + Integer.BYTES;
        json.fragment(subjectText(events.header().database(), subject), NULL);
        byte[] key = Arrays.copyOfRange(events.bodies(), keyStart, json.at);
        out.raw(commit.before).raw(utf8(Long.toString(position.ordinal()))).raw(commit.after);
        if (events.hasUnparsed(i)) {
            json.fragment(UNPARSED, EMPTY_ARRAY);
        }
        return rendered(event, out.raw(END).take(), key);
    }

    private byte[] subjectText(String database, EventSubject subject) {
        SubjectText known = lastSubject;
        if (known == null || !known.subject.equals(subject) || !known.database.equals(database)) {
            boolean isTable = subject.kind() == EventSubject.Type.TABLE;
            String text = ",\"metadata\":{\"stream\":" + quoted(stream)
                    + ",\"database\":" + quoted(database)
                    + ",\"schema\":" + (isTable ? quoted(subject.schema()) : "null")
                    + ",\"table\":" + (isTable ? quoted(subject.name()) : "null") + ",\"key\":";
            known = new SubjectText(database, subject, utf8(text));
            lastSubject = known;
        }
        return known.text;
    }

    private CommitText commitText(Lsn lsn, long micros, int xid) {
        CommitText known = lastCommit;
        if (known == null || known.lsn != lsn.value() || known.micros != micros || known.xid != xid) {
            String before = ",\"commit_lsn\":\"" + lsn + "\",\"commit_ordinal\":";
            String after = ",\"commit_timestamp\":\"" + timestamp(micros) + "\",\"xid\":"
                    + (xid == 0 ? "null" : Integer.toUnsignedString(xid));
            known = new CommitText(lsn.value(), micros, xid, utf8(before), utf8(after));
            lastCommit = known;
        }
        return known;
    }

    /** The metadata without the JSON: nothing of the event's body is read. */
    public static RenderedEvent metadata(GroupEvent event) {
        return rendered(event, new byte[0], new byte[0]);
    }

    private static RenderedEvent rendered(GroupEvent event, byte[] json, byte[] key) {
        LogBatch batch = event.batch();
        long offset = event.offset();
        int i = event.index();
        EventBatch.Columns columns = batch.columns();
        EventSubject subject = batch.header().subjects().get(columns.subject(i));
        SourcePosition position = columns.position(i);
        boolean isTable = subject.kind() == EventSubject.Type.TABLE;
        return new RenderedEvent(
                offset,
                EventId.of(columns.commitMicros(i), position.epoch(), offset),
                json,
                columns.action(i),
                isTable ? subject.schema() : "",
                isTable ? subject.name() : "",
                position.commitLsn(),
                columns.commitMicros(i),
                key);
    }

    /** RFC 3339, with microseconds. */
    public static String timestamp(long micros) {
        // A nanosecond more, so that all nine digits are there.
        int nanos = (int) Math.floorMod(micros, 1_000_000L) * 1_000 + 1;
        String text = LocalDateTime.ofEpochSecond(Math.floorDiv(micros, 1_000_000L), nanos, ZoneOffset.UTC)
                .toString();
        return text.substring(0, text.length() - 3) + "Z";
    }

    /** A JSON string; escapes what RFC 8259 §7 demands and nothing else. */
    public static String quoted(String text) {
        int plain = 0;
        while (plain < text.length() && !isEscaped(text.charAt(plain))) {
            plain++;
        }
        if (plain == text.length()) {
            return '"' + text + '"';
        }
        StringBuilder out = new StringBuilder(text.length() + 8).append('"').append(text, 0, plain);
        for (int i = plain; i < text.length(); i++) {
            char c = text.charAt(i);
            if (c < 0x20) {
                out.append(String.format(Locale.ROOT, "\\u%04x", (int) c));
            } else {
                out.append(isEscaped(c) ? "\\" : "").append(c);
            }
        }
        return out.append('"').toString();
    }

    private static boolean isEscaped(char c) {
        return c < 0x20 || c == '"' || c == '\\';
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    /** Puts text and the length-prefixed fragments of one body together. */
    private final class Json {
        private final byte[] bodies;
        private int at;

        Json(byte[] bodies, int at) {
            this.bodies = bodies;
            this.at = at;
        }

        void fragment(byte[] before, byte[] whenAbsent) {
            out.raw(before);
            int length = (bodies[at] & 0xff) << 24
                    | (bodies[at + 1] & 0xff) << 16
                    | (bodies[at + 2] & 0xff) << 8
                    | (bodies[at + 3] & 0xff);
            at += Integer.BYTES;
            if (length == 0) {
                out.raw(whenAbsent);
            } else {
                out.raw(bodies, at, length);
            }
            at += length;
        }
    }
}
