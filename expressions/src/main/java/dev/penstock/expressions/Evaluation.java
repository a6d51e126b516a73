package dev.penstock.expressions;

import dev.penstock.base.alerts.UnsentValue;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.json.MalformedJsonException;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** One expression on one event: reads fragments when first asked, counts the work. One use, one thread. */
final class Evaluation {

    /** No result is larger than the largest event. */
    static final int MAX_OUTPUT_BYTES = 16 << 20;

    /** Responses and batches are limited by the stored size of their events, so a result must stay near that size. */
    static final int OUTPUT_BYTES_PER_EVENT_BYTE = 4;

    /** Room for the literals of the longest expression. */
    static final int OUTPUT_BYTES_OF_ANY_EVENT = 32 << 10;

    private final EventValues event;
    private final Map<Fragment, MemberTree> trees;
    private final Value[] slots;
    private final Steps steps = new Steps();
    private boolean needsSameTypes;
    private boolean needsOldValues;
    private int fragmentsRead;
    private long bytesRead;
    private @Nullable List<String> unchanged;
    private @Nullable Omissions omissions;

    Evaluation(EventAt event, Map<Fragment, MemberTree> trees, int slotCount) {
        this(new EventValues.Stored(event), trees, slotCount);
    }

    Evaluation(EventValues event, Map<Fragment, MemberTree> trees, int slotCount) {
        this.event = event;
        this.trees = trees;
        this.slots = FragmentReader.slots(slotCount);
    }

    /** Lets every comparison of different types fail. */
    Evaluation withSameTypes() {
        needsSameTypes = true;
        return this;
    }

    /** @param needed true if an old value that Postgres has not sent is unknown, and false if it is missing */
    Evaluation needingOldValues(boolean needed) {
        needsOldValues = needed;
        return this;
    }

    boolean needsSameTypes() {
        return needsSameTypes;
    }

    EventValues event() {
        return event;
    }

    Steps steps() {
        return steps;
    }

    long cost() {
        return bytesRead + steps.taken();
    }

    /** Returns whether the result is a part of a message, and not the verdict of a filter. */
    boolean makesMessage() {
        return event instanceof EventValues.Delivered;
    }

    /** Throws {@link ExpressionFailed} if a result of this many characters or bytes is too large. */
    void requireRoom(long size) {
        long limit = Math.min(
                MAX_OUTPUT_BYTES, OUTPUT_BYTES_OF_ANY_EVENT + (long) OUTPUT_BYTES_PER_EVENT_BYTE * event.bytes());
        if (size > limit) {
            throw new ExpressionFailed("expected a result of at most " + limit + " bytes; the limit is 32 KiB more"
                    + " than four times the event, and 16 MiB at most");
        }
    }

    Value member(Fragment fragment, int slot) {
        int bit = 1 << fragment.place();
        if ((fragmentsRead & bit) == 0) {
            fragmentsRead |= bit;
            read(fragment);
        }
        return slots[slot];
    }

    private void read(Fragment fragment) {
        MemberTree tree = trees.get(fragment);
        JsonSlice json = event.fragment(fragment);
        if (tree == null) {
            return;
        }
        if (json.length() == 0) {
            // The fragment's default: an empty object for changes, else null.
            if (fragment == Fragment.CHANGES && tree.slot() >= 0) {
                slots[tree.slot()] = Value.Structure.OBJECT;
            }
            return;
        }
        bytesRead += json.length();
        try {
            FragmentReader.read(json, tree, slots);
            if (fragment == Fragment.RECORD || fragment == Fragment.CHANGES || fragment == Fragment.KEY) {
                readRenamed(json, tree);
            }
        } catch (MalformedJsonException notJson) {
            for (int slot : tree.slots()) {
                slots[slot] = new Value.Failed(ExpressionFailed.UNREADABLE);
            }
        }
    }

    private void readRenamed(JsonSlice json, MemberTree tree) {
        for (Map.Entry<String, MemberTree> member : tree.names().entrySet()) {
            String column = column(member.getKey());
            if (!column.equals(member.getKey())) {
                bytesRead += json.length();
                FragmentReader.read(json, member.getValue().under(column), slots);
            }
        }
    }

    ComparedType typeOf(Expression operand) {
        return ComparedType.of(operand, event.names());
    }

    /** Returns what the event calls a column that the expression names. */
    String column(String name) {
        return event.names().column(name);
    }

    /** Whether the row's value of this column did not change and is not in the event (TOAST). */
    boolean isUnchanged(String column) {
        List<String> names = unchanged;
        if (names == null) {
            JsonSlice json = event.fragment(Fragment.UNCHANGED);
            try {
                names = lacking(json.texts());
            } catch (MalformedJsonException notJson) {
                names = List.of();
            }
            unchanged = names;
            bytesRead += json.length();
        }
        return names.contains(column(column));
    }

    /**
     * Returns whether an absent member is unknown, because Postgres has not sent the old value of its column.
     *
     * @param isNested whether the member lies within the column, which the event may then have
     */
    boolean lacksOldValue(Fragment fragment, String name, boolean isNested) {
        return needsOldValues
                && event instanceof EventValues.Stored(EventAt stored)
                && stored.mayLackOldValue(fragment, name)
                && !(isNested && has(fragment, column(name)));
    }

    private boolean has(Fragment fragment, String column) {
        JsonSlice json = event.fragment(fragment);
        bytesRead += json.length();
        return json.members().containsKey(column);
    }

    /** Returns the failure of a member whose value Postgres has not sent. */
    Value unsent(String place, String name, boolean isOld) {
        UnsentValue value = new UnsentValue(
                TableName.text(text(MetadataMember.SCHEMA), text(MetadataMember.TABLE)), column(name), isOld);
        String cause = isOld
                ? "Postgres has not sent the old value of " + value.column()
                : "the update did not change this large value";
        return new Value.Failed(
                place + ": " + cause + ", so the event does not have it; "
                        + (makesMessage() ? "test for it with has(), or " : "") + "run "
                        + value.cure(text(MetadataMember.STREAM)) + ", so that later events have it",
                Optional.of(value));
    }

    private String text(MetadataMember member) {
        return event.metadata(member) instanceof Value.Text(String text) ? text : "";
    }

    private List<String> lacking(List<String> columns) {
        Set<String> present = columns.isEmpty()
                ? Set.of()
                : event.fragment(Fragment.RECORD).members().keySet();
        return columns.stream().filter(column -> !present.contains(column)).toList();
    }

    /** Returns the columns of a fragment whose values are too large for the event. */
    Set<String> omitted(Fragment fragment) {
        if (fragment != Fragment.RECORD && fragment != Fragment.CHANGES) {
            return Set.of();
        }
        Omissions known = omissions;
        if (known == null) {
            try {
                known = event.omissions();
            } catch (MalformedJsonException notJson) {
                known = Omissions.NONE;
            }
            omissions = known;
        }
        return (fragment == Fragment.RECORD ? known.record() : known.changes()).keySet();
    }
}
