package dev.penstock.broker.features.groups.inspect;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.expressions.FilterResult;
import dev.penstock.expressions.Where;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BatchHeader;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.TableName;
import java.util.Optional;

/**
 * Why a group does not select an event.
 *
 * @param detail whole sentences without values of the row, and without the expression
 * @param condition the part of the expression that is not true
 */
public record Mismatch(Kind kind, String detail, Optional<String> condition) {

    /** The rule that keeps the event out. */
    public enum Kind {
        TABLE,
        ACTION,
        WHERE,
        MODE,
        QUEUE,
        DUPLICATE,
        BACKFILL,
        END
    }

    private Mismatch(Kind kind, String detail) {
        this(kind, detail, Optional.empty());
    }

    /** Empty if the filter selects the event. The filter decides, and this class only names the rule. */
    static Optional<Mismatch> of(GroupState group, GroupFilter filter, LogBatch batch, int i) {
        if (batch.baseOffset() + i >= filter.endOffset()) {
            return Optional.of(new Mismatch(Kind.END, "The group ends before this event."));
        }
        int subject = batch.columns().subject(i);
        if (!filter.subjects(batch)[subject]) {
            return Optional.of(
                    ofSubject(group, batch.header(), batch.header().subjects().get(subject)));
        }
        Action action = batch.columns().action(i);
        if (!filter.wants(action)) {
            return Optional.of(ofAction(group.config(), action));
        }
        if (!filter.wants(batch, i)) {
            return Optional.of(new Mismatch(
                    Kind.DUPLICATE, "The message is a duplicate of one that was sent to the queue shortly before."));
        }
        if (filter.evaluate(batch, i).verdict() != FilterResult.Verdict.DOES_NOT_MATCH) {
            return Optional.empty();
        }

        return filter.where().map(where -> ofValues(where.unmet(batch.valuesAt(i)), action));
    }

    private static Mismatch ofSubject(GroupState group, BatchHeader header, EventSubject subject) {
        if (header.groupId() != 0 && header.groupId() != group.id()) {
            return new Mismatch(Kind.BACKFILL, "The row belongs to a backfill for another group.");
        }
        if (group.config().queue().isPresent()) {
            return new Mismatch(Kind.QUEUE, "The group is a queue, which gets only the messages that are sent to it.");
        }
        if (subject.kind() == EventSubject.Type.TABLE) {
            return new Mismatch(
                    Kind.TABLE,
                    "The group's filter does not " + (subject.derived() ? "name the derived" : "select the") + " table "
                            + TableName.text(subject.schema(), subject.name()) + ".");
        }
        return QueueConfig.isPrefix(subject.name())
                ? new Mismatch(
                        Kind.QUEUE,
                        "The event is a message to a queue, and the group's filter does not name the action message.")
                : new Mismatch(
                        Kind.ACTION,
                        "The event is a logical message, and the group's filter names tables, but not the action message.");
    }

    private static Mismatch ofAction(GroupConfig config, Action action) {
        if (action == Action.SCHEMA) {
            return new Mismatch(
                    Kind.ACTION,
                    "The event is a change of a table, and the group's filter does not name the action schema.");
        }
        boolean leavesNoRow = action == Action.DELETE || action == Action.TRUNCATE;
        return config.mode() == GroupConfig.Mode.ROWS && leavesNoRow
                ? new Mismatch(Kind.MODE, "The group has the mode rows, which delivers no deletes and truncates.")
                : new Mismatch(
                        Kind.ACTION,
                        "The group's filter selects "
                                + String.join(", ", config.filter().actions()) + ", but the action is " + action.word()
                                + ".");
    }

    private static Mismatch ofValues(Where.Unmet unmet, Action action) {
        String detail = unmet.isNull()
                ? "A condition of the group's filter is not true, because it reads a value that is null or missing in this event."
                        + (action == Action.DELETE
                                ? " A delete has only the columns of the table's replica identity."
                                : "")
                : "A condition of the group's filter is false for this event.";
        return new Mismatch(Kind.WHERE, detail, Optional.of(unmet.condition()));
    }
}
