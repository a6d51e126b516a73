package dev.penstock.broker.engine.planning;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.EventShape;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.Where;
import dev.penstock.expressions.lineage.ColumnNames;
import dev.penstock.expressions.lineage.StreamNames;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.sinks.types.settings.MigrationField;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.SendOptions;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * A group's filter, compiled. Evaluated on the leader by the planner, never in apply. Immutable.
 *
 * <p>The contract: a {@code tables} filter matches row events and truncates of these tables; a logical message reaches a
 * group only if it has no tables filter or names the action; a gap passes every filter but one of timers alone, which miss nothing by it. Of what is left the expression
 * decides; an event on which it fails matches. In
 * mode rows no deletion and no truncate is wanted. Messages to queues are their queues' own: a group over changes gets them only
 * if it names the action. A queue that is sent to gets the messages of its own name, and gaps. The rows of
 * a backfill for one group match only the filter {@linkplain #of of} that group, and in a filled stream that of a copy. A schema event needs its action named, and
 * passes every expression. A derived table needs its name in {@code tables}. Nothing matches from the end of a group on.
 */
public final class GroupFilter {

    /** Actions that leave no row to deliver. */
    private static final Set<Action> NO_ROWS = Set.of(Action.DELETE, Action.TRUNCATE);

    /** Limits for evaluating a batch by values outside of a plan: some 20 events. */
    private static final int MAX_LOOKED_AT = 200;

    private static final long LOOK_BUDGET = 4 << 10;

    private static final FilterResult MATCHES = new FilterResult(FilterResult.Verdict.MATCHES, "", 0);

    private final FilterNames names;
    private final Set<Action> actions;
    private final boolean namesMessages;
    private final boolean namesSchema;
    private final boolean isCopy;

    private final @Nullable Where where;
    private final @Nullable Removals removals;

    /** The text of {@link #where}, and what else its verdicts depend on; empty without it. */
    private final String expression;

    private final @Nullable GroupState queue;

    /** 0 if the filter belongs to no group. */
    private final int groupId;

    private final long endOffset;

    private final Discards discards;

    /** True for an archive, which gets every event of the log. */
    private final boolean selectsAll;

    private GroupFilter(
            FilterNames names,
            Set<Action> actions,
            boolean namesMessages,
            boolean namesSchema,
            boolean isCopy,
            @Nullable Where where,
            String expression,
            @Nullable GroupState queue,
            int groupId,
            boolean selectsAll) {
        this.selectsAll = selectsAll;
        this.groupId = groupId;
        this.names = names;
        this.actions = actions;
        this.namesMessages = namesMessages;
        this.namesSchema = namesSchema;
        this.isCopy = isCopy;
        this.where = where;
        this.expression = expression;
        this.queue = queue;
        this.removals = null;
        this.endOffset = Long.MAX_VALUE;
        this.discards = Discards.NONE;
    }

    private GroupFilter(
            GroupFilter plain,
            FilterNames names,
            String expression,
            @Nullable Removals removals,
            long endOffset,
            Discards discards) {
        this.discards = discards;
        this.endOffset = endOffset;
        this.selectsAll = plain.selectsAll;
        this.groupId = plain.groupId;
        this.names = names;
        this.actions = plain.actions;
        this.namesMessages = plain.namesMessages;
        this.namesSchema = plain.namesSchema;
        this.isCopy = plain.isCopy;
        this.where = plain.where;
        this.expression = expression;
        this.queue = plain.queue;
        this.removals = removals;
    }

    /** The filter of a group as it is. Throws as {@link #compile} does. */
    public static GroupFilter of(GroupState group) {
        return switch (ConsumerKind.ofConfig(group.config())) {
            case ARCHIVE ->
                new GroupFilter(
                        new FilterNames(EventFilter.ALL),
                        EnumSet.allOf(Action.class),
                        true,
                        true,
                        false,
                        null,
                        "",
                        null,
                        group.id(),
                        true);
            case QUEUE ->
                new GroupFilter(
                        new FilterNames(EventFilter.ALL),
                        EnumSet.of(Action.MESSAGE),
                        true,
                        false,
                        false,
                        null,
                        "",
                        group,
                        group.id(),
                        false);
            case GROUP, PULSE, WEBHOOK, SINK ->
                compile(group.config(), group.id())
                        .followingTables(group.followsTables())
                        .withRemovalsAndEndOf(group);
        };
    }

    private GroupFilter withRemovalsAndEndOf(GroupState group) {
        Removals found = where == null ? null : Removals.of(group, where);
        return new GroupFilter(
                this,
                names,
                found == null ? expression : expression + found.verdictKey(),
                found,
                group.config().endOffset(),
                Discards.of(group));
    }

    /** Present if the filter also selects the events with which rows leave it. Only the filter {@linkplain #of of} a group can. */
    public Optional<Removals> removals() {
        return Optional.ofNullable(removals);
    }

    /** Empty if a newer version made the filter and this node cannot read it. */
    public static Optional<GroupFilter> ifReadable(GroupState group) {
        try {
            return Optional.of(of(group));
        } catch (IllegalArgumentException unreadable) {
            return Optional.empty();
        }
    }

    /** Throws {@link IllegalArgumentException} saying which part cannot be understood; of an expression, where in it. */
    public static GroupFilter compile(GroupConfig config) {
        if (GroupSettings.REMOVE_UNMATCHED.in(config.settings()).orElse(false) && !RemovalField.takesDeletes(config)) {
            throw new IllegalArgumentException(
                    "expected the mode changes and the action delete with remove_unmatched, because a removal is a delete");
        }
        return compile(config, 0);
    }

    private static GroupFilter compile(GroupConfig config, int groupId) {
        return compile(
                ReaderFilter.of(config),
                config.mode(),
                groupId,
                MigrationField.of(config).isPresent());
    }

    /** Compiles a filter for choosing among messages that a group has got. Without actions and an expression it selects schema events too. */
    public static GroupFilter amongDelivered(EventFilter filter) {
        return compile(
                        ReaderFilter.of(filter),
                        GroupConfig.Mode.CHANGES,
                        0,
                        filter.actions().isEmpty() && filter.where().isEmpty())
                .narrowing();
    }

    /** Compiles a filter for the mode changes. */
    public static GroupFilter compile(EventFilter filter) {
        return compile(ReaderFilter.of(filter));
    }

    public static GroupFilter compile(ReaderFilter filter) {
        return compile(filter, GroupConfig.Mode.CHANGES, 0, false);
    }

    private static GroupFilter compile(
            ReaderFilter ofReader, GroupConfig.Mode mode, int groupId, boolean followsMigrations) {
        EventFilter filter = ofReader.filter();
        FilterNames names = new FilterNames(filter);
        Set<Action> actions = EnumSet.noneOf(Action.class);
        for (String word : filter.actions()) {
            actions.add(actionOf(word));
        }
        boolean namesMessages = actions.contains(Action.MESSAGE);
        boolean namesSchema = actions.contains(Action.SCHEMA);
        if (mode == GroupConfig.Mode.ROWS && !Collections.disjoint(actions, NO_ROWS)) {
            throw new IllegalArgumentException(
                    "expected no action delete or truncate in mode rows, which delivers rows as"
                            + " they are now; the mode changes has them");
        }
        if (actions.isEmpty()) {
            actions = EnumSet.complementOf(EnumSet.of(Action.SCHEMA));
            if (mode == GroupConfig.Mode.ROWS) {
                actions.removeAll(NO_ROWS);
            }
        }
        if (followsMigrations) {
            actions.add(Action.SCHEMA);
        }
        Where where =
                filter.where().isEmpty() ? null : Where.compile(filter.where(), ofReader.acceptsMissingOldValues());
        return new GroupFilter(
                names,
                actions,
                namesMessages,
                namesSchema,
                followsMigrations && groupId != 0,
                where,
                filter.where() + (ofReader.acceptsMissingOldValues() ? "\1" : ""),
                null,
                groupId,
                false);
    }

    /** Returns this filter for choosing among the events that another one has selected. */
    public GroupFilter narrowing() {
        return with(names.narrowing());
    }

    /** @param follows false for a filter that selects events only by the name of their own table */
    public GroupFilter followingTables(boolean follows) {
        return with(names.following(follows));
    }

    public boolean followsTables() {
        return names.followsTables();
    }

    /** Returns this filter for questions about the present tables, which go by their names. It is not for events. */
    public GroupFilter today(StreamNames stream, Predicate<TableName> isPublished) {
        return with(names.in(stream, isPublished));
    }

    /** The same, for a caller that asks only about tables that it knows. */
    public GroupFilter today(StreamTables stream) {
        return today(StreamNames.of(stream), table -> true);
    }

    private GroupFilter with(FilterNames other) {
        return new GroupFilter(this, other, expression, removals, endOffset, discards);
    }

    /** Returns this filter with another end. */
    public GroupFilter until(long offset) {
        return new GroupFilter(this, names, expression, removals, offset, discards);
    }

    /** Returns the events that only an operator's request keeps from the group. */
    public Discards discards() {
        return discards;
    }

    /** Returns this filter for a replay or a seek, which bring discarded events again. */
    public GroupFilter withoutDiscards() {
        return new GroupFilter(this, names, expression, removals, endOffset, Discards.NONE);
    }

    /** See {@link GroupConfig#endOffset}. */
    public long endOffset() {
        return endOffset;
    }

    public TableFilter tables() {
        return names.tables();
    }

    /** Returns what a table calls a column {@link #today} that the expression names. Other names are returned as they are. */
    public String columnIn(TableName table, String name) {
        return columns().contains(name) ? namesIn(table).column(name) : name;
    }

    public ColumnNames namesIn(TableName table) {
        return names.today().columns(table);
    }

    private static Action actionOf(String word) {
        for (Action action : Action.values()) {
            if (action.word().equals(word)) {
                return action;
            }
        }
        throw new IllegalArgumentException(
                "expected an action (insert, update, delete, truncate, read, message, schema), but got '" + word + "'");
    }

    /** Whether each of the batch's subjects can match at all, by number. */
    public boolean[] subjects(LogBatch batch) {
        return subjects(batch.header(), batch.names(), batch.baseOffset());
    }

    public boolean[] subjects(BatchHeader header, StreamNames stream, long baseOffset) {
        List<EventSubject> subjects = header.subjects();
        boolean[] wanted = new boolean[subjects.size()];
        for (int i = 0; i < wanted.length; i++) {
            wanted[i] = selectsAll
                    || (baseOffset < endOffset
                            && isRecipient(header, subjects.get(i))
                            && wants(subjects.get(i), stream, baseOffset, baseOffset + header.eventCount()));
        }
        return wanted;
    }

    /** A filled stream can have no backfill of its own, so a copy takes the archived ones. A row with a key can come twice without harm. */
    private boolean isRecipient(BatchHeader header, EventSubject subject) {
        return header.groupId() == 0
                || header.groupId() == groupId
                || (header.groupId() == BatchHeader.ARCHIVED_GROUP
                        && isCopy
                        && !subject.keyColumns().isEmpty());
    }

    /** Whether the batch has events that match, or it would take long to find out. */
    public boolean mayMatch(LogBatch batch) {
        if (batch.size() > MAX_LOOKED_AT) {
            return true;
        }
        boolean[] wanted = subjects(batch);
        ValueFilter values = new ValueFilter(this, LOOK_BUDGET);
        for (int i = 0; i < batch.size(); i++) {
            if (wanted[batch.columns().subject(i)]
                    && wants(batch, i)
                    && (values.isSpent() || values.matches(batch, i))) {
                return true;
            }
        }
        return false;
    }

    /** How many events from one offset to another match; both lie in the batch. */
    public long count(LogBatch batch, long from, long to) {
        boolean[] wanted = subjects(batch);
        long count = 0;
        for (long offset = UnorderedGrantPlanner.any(wanted) ? from : to; offset < to; offset++) {
            if (matches(wanted, batch, Math.toIntExact(offset - batch.baseOffset()))) {
                count++;
            }
        }
        return count;
    }

    /** @param wanted the batch's {@link #subjects} */
    public boolean matches(boolean[] wanted, LogBatch batch, int i) {
        return wanted[batch.columns().subject(i)]
                && wants(batch, i)
                && (where == null
                        ? !discards.has(batch, i)
                        : new ValueFilter(this, ValueFilter.BUDGET).matches(batch, i));
    }

    /**
     * Returns whether the table of a message that the group already has is still selected. Any name that the table has had counts, because a
     * dead letter is stored at another offset. The filter of a queue never changes.
     */
    boolean namesTable(LogBatch batch, int i) {
        return selectsAll
                || queue != null
                || wants(batch.header().subjects().get(batch.columns().subject(i)), batch.names(), 0, Long.MAX_VALUE);
    }

    boolean namesTableAndAction(LogBatch batch, int i) {
        return namesTable(batch, i) && (queue != null || wants(batch.columns().action(i)) || beginsBackfill(batch, i));
    }

    /** Returns whether an event of the subject could match at any offset. */
    public boolean mayWant(EventSubject subject, StreamNames stream) {
        return selectsAll || wants(subject, stream, 0, Long.MAX_VALUE);
    }

    /** Whether an event of the subject can match at all, at one of these offsets. */
    boolean wants(EventSubject subject, StreamNames stream, long from, long to) {
        return switch (subject.kind()) {
            case TABLE -> queue == null && (names.wants(subject, stream, from, to) || wantsFormerName(subject));
            case MESSAGE -> queue == null ? wantsPrefix(subject.name()) : isOwn(queue, subject.name());
            case SOURCE -> !names.selectsOnlyTimers(stream);
        };
    }

    private boolean wantsFormerName(EventSubject table) {
        return namesSchema && table.formerName().filter(tables()::wants).isPresent();
    }

    private boolean wantsPrefix(String prefix) {
        return namesMessages || (!names.isGiven() && !QueueConfig.isPrefix(prefix));
    }

    private static boolean isOwn(GroupState queue, String prefix) {
        return QueueConfig.isPrefixOf(prefix, queue.name(), queue.config().ordering() == GroupConfig.Ordering.KEY);
    }

    /** Whether an event of a matching subject is wanted by its index. A queue does not want duplicates. */
    public boolean wants(LogBatch batch, int i) {
        return (wants(batch.columns().action(i)) || (groupId != 0 && beginsBackfill(batch, i)))
                && (queue == null || !batch.isDuplicate(i))
                && batch.baseOffset() + i < endOffset;
    }

    /**
     * Whether all events have the same delay, so that they become available in order. In other queues each message may
     * have its own.
     */
    public boolean hasSingleDelay() {
        return queue == null || queue.config().ordering() == GroupConfig.Ordering.KEY;
    }

    /**
     * Log time from which the event may be delivered: its append plus the delay of its sender, or else of its group, less the outages since. In
     * an ordered queue all have the same delay, or a message would overtake an earlier one of its group.
     *
     * @param groupDelayMillis of the group as it is now: it may change while the filter stays
     */
    public long dueMillis(MachineView view, LogBatch batch, int i, long groupDelayMillis) {
        long delayMillis = delayMillis(batch, i, groupDelayMillis);
        return delayMillis == 0
                ? 0
                : Math.max(0, batch.stampMillis() + delayMillis - view.outages().millisAfter(batch.logIndex()));
    }

    /** Returns the delay of the event's sender, or else of its group. */
    public long delayMillis(LogBatch batch, int i, long groupDelayMillis) {
        SendOptions options =
                hasSingleDelay() ? SendOptions.NONE : batch.columns().messages().of(i);
        return options.hasDelay() ? options.delaySeconds() * 1_000L : groupDelayMillis;
    }

    public boolean wants(Action action) {
        return action == Action.GAP || actions.contains(action);
    }

    /** Whether events are evaluated by their values too. */
    public boolean evaluatesValues() {
        return where != null;
    }

    /** False if the filter selects no event of this shape, whatever its values. */
    public boolean mayMatch(EventShape shape) {
        boolean ofSubject = shape.table().map(tables()::wants).orElseGet(() -> namesMessages || !names.isGiven());
        return ofSubject && wants(shape.action()) && (where == null || where.mayBeTrue(shape));
    }

    public Optional<Where> where() {
        return Optional.ofNullable(where);
    }

    /** Columns that the expression asks for. */
    public Set<String> columns() {
        return where == null ? Set.of() : where.columns();
    }

    /** Columns whose old values the expression asks for. */
    public Set<String> oldValues() {
        return where == null ? Set.of() : where.oldValues();
    }

    /** Filters with the same expression evaluate values alike. */
    String expression() {
        return expression;
    }

    /** Evaluates the values of an event whose subject and action match. Gaps and changes of tables have none. */
    public FilterResult evaluate(LogBatch batch, int i) {
        if (where == null
                || beginsBackfill(batch, i)
                || batch.columns().action(i) == Action.GAP
                || batch.columns().action(i) == Action.SCHEMA) {
            return MATCHES;
        }
        FilterResult result = where.evaluate(batch.valuesAt(i));
        return removals != null
                        && (result.verdict() == FilterResult.Verdict.DOES_NOT_MATCH
                                || result.unsent().isPresent())
                ? removals.reconsider(batch, i, result)
                : result;
    }

    /** The backfill of a table without a key begins with a truncate, without which its group would have the rows twice. */
    private static boolean beginsBackfill(LogBatch batch, int i) {
        return batch.columns().action(i) == Action.TRUNCATE && batch.header().groupId() != 0;
    }
}
