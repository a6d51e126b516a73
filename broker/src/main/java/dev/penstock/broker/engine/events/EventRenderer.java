package dev.penstock.broker.engine.events;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.ports.Risk;
import dev.penstock.base.text.Offsets;
import dev.penstock.base.text.Timestamps;
import dev.penstock.base.text.Ulid;
import dev.penstock.broker.engine.planning.GroupEvent;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.engine.planning.Removals;
import dev.penstock.broker.engine.planning.UnmatchedRows;
import dev.penstock.expressions.formats.MessageContext;
import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.expressions.transforms.ColumnRewriter;
import dev.penstock.expressions.transforms.ContextRule;
import dev.penstock.expressions.transforms.EventBody;
import dev.penstock.expressions.transforms.StreamRules;
import dev.penstock.expressions.transforms.TableRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.expressions.transforms.TransformFailed;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StreamName;
import dev.penstock.storage.model.TableVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import org.jspecify.annotations.Nullable;

/**
 * The event object of the contract as a frozen function of (stream name, batch, offset): the same bytes on any node, any
 * time, also after an upgrade (promise 8; golden files hold it). The fragments come final from the replicator and are
 * copied. Only a {@link Transform} changes them.
 *
 * <p>{@link #render(GroupEvent)} is the one place where the values of an event leave the log, for every protocol, sink and
 * listing. Whatever changes the shape of events for a reader belongs there, and {@code LayersTest} allows no way around it.
 *
 * <p>A renderer is for one thread. It keeps the text of the last table and transaction, which most events share with the next.
 */
public final class EventRenderer {

    /** Bytes that the envelope adds to an event's fragments, about. */
    public static final int ENVELOPE_BYTES = 384;

    private static final byte[] ID = utf8("{\"id\":\"");
    private static final byte[] OFFSET = utf8("\",\"offset\":\"");
    private static final byte[] CHANGES = utf8(",\"changes\":");
    private static final byte[] UNCHANGED = utf8(",\"unchanged\":");
    private static final byte[] UNPARSED = utf8(",\"unparsed\":");
    private static final byte[] CONTEXT = utf8(",\"context\":");
    private static final byte[] CONTEXT_ERROR = utf8(",\"context_error\":");
    private static final byte[] COMMA = utf8(",");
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
    private static final byte[] NOTHING = new byte[0];

    private static final byte[] ERROR_ACTION = utf8("\",\"action\":\"error\",\"record\":");
    private static final int NO_VALUES_BYTES = EventBatch.FRAGMENTS * Integer.BYTES;
    private static final EventBody NO_VALUES = new EventBody(new byte[NO_VALUES_BYTES], 0, NO_VALUES_BYTES, false);

    /** The metadata up to the key. */
    private record SubjectText(String database, EventSubject subject, byte[] text) {}

    /** The metadata before and after the ordinal, and its values as the end of an array. */
    private record CommitText(long lsn, long micros, int xid, byte[] before, byte[] after, byte[] listed) {}

    private final String stream;
    private final String group;
    private final List<BoundTransform> transforms;
    private final ColumnRewriter rewriter;
    private final ContextRule contextRule;

    /** The transform that makes the messages. */
    private final Transform shaping;

    private final Function<DeadLetter, List<BoundTransform>> ofEarlierGroups;

    /** Turns the event of a row that has left the filter into a delete. */
    private final UnaryOperator<GroupEvent> delivered;

    /** Leaves out the old values of a row that the filter did not select. */
    private final UnaryOperator<GroupEvent> hidden;

    private boolean isOfCopy;

    /** True if an update fails whose message cannot say that it lacks a value. */
    private final boolean requiresValues;

    private final ByteWriter out = new ByteWriter(1_024);
    private @Nullable SubjectText lastSubject;
    private @Nullable CommitText lastCommit;

    /** @param stream name of the group's stream, wherever the event stands. The events of a filled stream name its origin. */
    public EventRenderer(String stream) {
        this(stream, List.of());
    }

    /** @param transforms their rules for columns apply in this order, and the last format or body among them counts */
    EventRenderer(String stream, List<BoundTransform> transforms) {
        this(stream, "", transforms, deadLetter -> List.of(), event -> event, event -> event, false);
    }

    private EventRenderer(
            String stream,
            String group,
            List<BoundTransform> bound,
            Function<DeadLetter, List<BoundTransform>> ofEarlierGroups,
            UnaryOperator<GroupEvent> delivered,
            UnaryOperator<GroupEvent> hidden,
            boolean requiresValues) {
        List<Transform> all = written(bound);
        this.stream = StreamName.parse(stream).origin();
        this.group = group;
        this.transforms = bound;
        this.rewriter = rewriterOf(List.of(), bound);
        this.contextRule = ContextRule.UNSTATED.and(all);
        this.ofEarlierGroups = ofEarlierGroups;
        this.delivered = delivered;
        this.hidden = hidden;
        this.requiresValues = requiresValues;
        Transform last = Transform.NONE;
        for (Transform transform : all) {
            last = transform.isShaped() ? transform : last;
        }
        this.shaping = last;
    }

    /** Returns the renderer for all that shows a group's events: deliveries, lists of messages and dead letters. */
    public static EventRenderer forGroup(MachineView view, GroupState group) {
        return forGroup(view, group, new StoredTransforms());
    }

    /** The renderer reads from the view, which must stay open. */
    public static EventRenderer forGroup(MachineView view, GroupState group, StoredTransforms stored) {
        return forGroup(
                view, group, stored, ConsumerKind.ofConfig(group.config()).can(Ability.LEASE));
    }

    /** @param isFinal true if nothing adds the large values that an update lacks, so that a message must not hide their lack */
    public static EventRenderer forGroup(MachineView view, GroupState group, StoredTransforms stored, boolean isFinal) {
        Optional<Removals> removals = stored.removals(group);
        Optional<UnmatchedRows> unmatched = stored.unmatched(group);
        return new EventRenderer(
                view.stream(group.streamId()).orElseThrow().name(),
                group.name(),
                stored.bound(view, group),
                deadLetter -> stored.ofEarlierGroups(view, group, deadLetter),
                event -> removals.isEmpty()
                        ? event
                        : event.deadLetter().isPresent()
                                ? removals.get().redriven(event)
                                : removals.get().delivered(event),
                event -> unmatched.isEmpty()
                                || event.deadLetter()
                                        .filter(letter -> view.deadLetters().isOfAnotherGroup(letter, group))
                                        .isPresent()
                        ? event
                        : unmatched.get().hiddenIn(event),
                isFinal && !AcceptedRisks.of(group.config()).contains(Risk.MISSING_LARGE_VALUES));
    }

    /**
     * Returns the renderer for a sink that is a copy. A copy finds a row's former place by all its old values, and stores only the record or the
     * message, so only the message lacks those that its filter hides.
     */
    public static EventRenderer forCopy(MachineView view, GroupState group, StoredTransforms stored) {
        EventRenderer renderer = forGroup(view, group, stored, /* isFinal= */ false);
        renderer.isOfCopy = true;
        return renderer;
    }

    /** Throws {@link TransformFailed}. */
    public RenderedEvent render(LogBatch batch, long offset) {
        return render(new GroupEvent(batch, Math.toIntExact(offset - batch.baseOffset()), offset));
    }

    /** Throws {@link TransformFailed}. */
    public RenderedEvent render(GroupEvent selected) {
        return render(selected, null, null);
    }

    /**
     * @param shared what the reader knows from the events before, if it takes {@linkplain RenderedEvent#isAbbreviated abbreviated} ones
     * @param recent what other renderers have made; only used without a transform
     */
    @SuppressWarnings("ReferenceEquality") // It asks for the very same object.
    public RenderedEvent render(GroupEvent selected, @Nullable SharedMetadata shared, @Nullable RecentEvents recent) {
        GroupEvent whole = delivered.apply(selected);
        if (!isOfCopy) {
            return transformed(hidden.apply(whole), shared, recent);
        }
        RenderedEvent rendered = transformed(whole, shared, recent);
        GroupEvent shown = rendered.isShaped() ? hidden.apply(whole) : whole;
        return shown == whole
                ? rendered
                : rendered.withBody(transformed(shown, null, null).body());
    }

    private RenderedEvent transformed(
            GroupEvent event, @Nullable SharedMetadata shared, @Nullable RecentEvents recent) {
        EventSubject subject = subject(event);
        List<BoundTransform> earlier = event.deadLetter().map(ofEarlierGroups).orElse(List.of());
        ColumnRewriter columns = earlier.isEmpty() ? rewriter : rewriterOf(earlier, transforms);
        EventBody stored = storedBody(event.batch(), event.index());
        EventBody body = action(event) == Action.SCHEMA
                ? columns.rewriteSchemaChange(subject, stored)
                : columns.rewrite(subject, stored);
        ContextRule ofContext = earlier.isEmpty() ? contextRule : contextRule.and(written(earlier));
        EventBody shown = ofContext.rewrite(subject, body);
        byte[] context = ofContext.shown(storedContext(event.batch(), event.index()));
        SharedMetadata.Known known = shared == null || shaping.isShaped()
                ? SharedMetadata.Known.NOTHING
                : shared.advance(event, shown, context);
        Supplier<RenderedEvent> render = () -> known == SharedMetadata.Known.NOTHING
                ? whole(event, shown, context, body.hidesKey(), columns)
                : abbreviated(event, shown, known);
        return recent != null && transforms.isEmpty() ? recent.of(event, known, render) : render.get();
    }

    private RenderedEvent whole(
            GroupEvent event, EventBody shown, byte[] context, boolean hidesKey, ColumnRewriter columns) {
        EventSubject subject = subject(event);
        byte[] key = write(event, shown, Objects.requireNonNull(ACTIONS.get(action(event))));
        writeContext(context);
        byte[] json = out.raw(END).take();
        Optional<TableVersion> version = columns.shown(subject, event.version());
        // SQS delivers a message to a queue as it was sent.
        boolean isSent = subject.kind() == EventSubject.Type.MESSAGE && QueueConfig.isPrefix(subject.name());
        if (requiresValues && shaping.isShaped() && !isSent) {
            shaping.requireValues(json, context(event, version));
        }
        byte[] message = isSent || !shaping.isShaped() ? json : shaping.message(json, context(event, version));
        // An archive leaves a part of a hidden key in its events, but no columns of the key in their subject.
        boolean lacksKey = hidesKey
                || (subject.kind() == EventSubject.Type.TABLE
                        && subject.keyColumns().isEmpty());
        return rendered(event, json, lacksKey ? NOTHING : key, message, columns.rules(subject), version);
    }

    private RenderedEvent abbreviated(GroupEvent event, EventBody body, SharedMetadata.Known known) {
        out.ensure(body.to() - body.from() + ENVELOPE_BYTES);
        out.u8('[').u8('"').raw(Ulid.ascii(EventId.of(event))).u8('"');
        Json fragments = new Json(body.bytes(), body.from());
        fragments.fragment(COMMA, NULL);
        fragments.fragment(COMMA, EMPTY_OBJECT);
        fragments.fragment(COMMA, EMPTY_ARRAY);
        fragments.fragment(COMMA, NULL);
        if (known == SharedMetadata.Known.TABLE) {
            EventBatch.Columns columns = event.batch().columns();
            SourcePosition position = columns.position(event.index());
            CommitText commit =
                    commitText(position.commitLsn(), columns.commitMicros(event.index()), columns.xid(event.index()));
            out.raw(utf8(",\"" + action(event).word() + "\"," + position.ordinal()))
                    .raw(commit.listed);
        }
        byte[] json = out.u8(']').take();
        return rendered(event, json, NOTHING, json, List.of(), Optional.empty());
    }

    private MessageContext context(GroupEvent event, Optional<TableVersion> version) {
        return new MessageContext(
                group,
                event.batch().columns().position(event.index()).epoch(),
                version,
                ColumnNames.shown(version, event.batch()::names));
    }

    /** Returns whether the event cannot be rendered, because its message would hide that it lacks a value. */
    public boolean lacksValue(GroupEvent event) {
        try {
            render(event);
            return false;
        } catch (TransformFailed failed) {
            return failed.lacksValue();
        }
    }

    /** For a list, which shows a message without its event if the transform fails. */
    public RenderedEvent renderOrMetadata(GroupEvent event) {
        try {
            return render(event);
        } catch (TransformFailed failed) {
            return metadata(event);
        }
    }

    /** For a reader of a stream, which gets an item with the action {@code error} and no values if the transform fails. */
    public RenderedEvent renderOrError(GroupEvent event) {
        try {
            return render(event);
        } catch (TransformFailed failed) {
            return error(event, "TRANSFORM_FAILED", failed.reason());
        }
    }

    /** Returns the item that a reader of a stream gets in place of the event. It has neither values nor a key. */
    RenderedEvent error(GroupEvent event, String code, String detail) {
        write(event, NO_VALUES, ERROR_ACTION);
        String error = "},\"error\":{\"code\":" + quoted(code) + ",\"detail\":" + quoted(detail);
        byte[] json = out.raw(utf8(error)).raw(END).take();
        return rendered(event, json, NOTHING, json, List.of(), Optional.empty());
    }

    /** The columns that the earlier groups of a dead letter hide stay hidden. */
    private static ColumnRewriter rewriterOf(List<BoundTransform> earlier, List<BoundTransform> own) {
        List<StreamRules> steps = new ArrayList<>();
        earlier.forEach(one -> steps.add(one.rules()));
        own.forEach(one -> steps.add(one.rules()));
        return new ColumnRewriter(steps);
    }

    private static List<Transform> written(List<BoundTransform> bound) {
        return bound.isEmpty()
                ? List.of()
                : bound.stream().map(BoundTransform::transform).toList();
    }

    /** Only this package may have the values as they are stored. */
    static EventBody storedBody(LogBatch batch, int i) {
        EventBatch.Columns columns = batch.columns();
        return new EventBody(batch.decoded().bodies(), columns.bodyStart(i), columns.bodyStart(i + 1), false);
    }

    static byte[] storedContext(LogBatch batch, int i) {
        return batch.columns().contexts().length(i) == 0
                ? NOTHING
                : batch.decoded().context(i);
    }

    /** The context must be the last member of the metadata, because {@code TraceHeaders} looks for it there. */
    private void writeContext(byte[] context) {
        if (context.length > 0) {
            out.raw(context[0] == '{' ? CONTEXT : CONTEXT_ERROR).raw(context);
        }
    }

    /** Writes the event object up to the end of its metadata, which stays open. Returns the key. */
    private byte[] write(GroupEvent event, EventBody body, byte[] action) {
        int i = event.index();
        EventBatch.Columns columns = event.batch().columns();
        SourcePosition position = columns.position(i);
        long commitMicros = columns.commitMicros(i);
        CommitText commit = commitText(position.commitLsn(), commitMicros, columns.xid(i));

        out.ensure(body.to() - body.from() + columns.contexts().length(i) + ENVELOPE_BYTES);
        Json json = new Json(body.bytes(), body.from());
        out.raw(ID).raw(Ulid.ascii(EventId.of(event)));
        out.raw(OFFSET).raw(Offsets.ascii(event.shownOffset()));
        json.fragment(action, NULL);
        json.fragment(CHANGES, EMPTY_OBJECT);
        json.fragment(UNCHANGED, EMPTY_ARRAY);
        int keyStart = json.at + Integer.BYTES;
        json.fragment(subjectText(event.batch().header().database(), subject(event)), NULL);
        byte[] key = Arrays.copyOfRange(body.bytes(), keyStart, json.at);
        out.raw(commit.before).raw(utf8(Long.toString(position.ordinal()))).raw(commit.after);
        if (json.at < body.to()) {
            json.fragment(UNPARSED, EMPTY_ARRAY);
        }
        return key;
    }

    private static EventSubject subject(GroupEvent event) {
        return event.batch().header().subjects().get(event.batch().columns().subject(event.index()));
    }

    private static Action action(GroupEvent event) {
        return event.batch().columns().action(event.index());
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
            String lsnJson = "\"" + lsn + '"';
            String timeJson = '"' + Timestamps.format(micros) + '"';
            String xidJson = xid == 0 ? "null" : Integer.toUnsignedString(xid);
            known = new CommitText(
                    lsn.value(),
                    micros,
                    xid,
                    utf8(",\"commit_lsn\":" + lsnJson + ",\"commit_ordinal\":"),
                    utf8(",\"commit_timestamp\":" + timeJson + ",\"xid\":" + xidJson),
                    utf8("," + lsnJson + "," + timeJson + "," + xidJson));
            lastCommit = known;
        }
        return known;
    }

    /** The metadata without the JSON: nothing of the event's body is read. */
    public static RenderedEvent metadata(GroupEvent event) {
        return rendered(event, NOTHING, NOTHING, NOTHING, List.of(), Optional.empty());
    }

    private static RenderedEvent rendered(
            GroupEvent event,
            byte[] json,
            byte[] key,
            byte[] body,
            List<TableRules> rules,
            Optional<TableVersion> version) {
        LogBatch batch = event.batch();
        int i = event.index();
        EventBatch.Columns columns = batch.columns();
        EventSubject subject = subject(event);
        SourcePosition position = columns.position(i);
        boolean isTable = subject.kind() == EventSubject.Type.TABLE;
        return new RenderedEvent(
                event.shownOffset(),
                EventId.of(event),
                json,
                columns.action(i),
                isTable ? subject.schema() : "",
                isTable ? subject.name() : "",
                position.epoch(),
                position.commitLsn(),
                columns.commitMicros(i),
                key,
                body,
                rules,
                version);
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
