package dev.penstock.expressions.transforms;

import dev.penstock.expressions.ExpressionFailed;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.formats.MessageContext;
import dev.penstock.expressions.formats.MessageShape;
import dev.penstock.storage.json.MalformedJsonException;
import dev.penstock.storage.json.UnreadValues;

/**
 * What a reader gets of each event: first the rules for columns are applied, then the shape makes a message of the result.
 * {@link TransformJson} reads and writes one. Immutable, thread-safe, and equal by value.
 *
 * @param allowsUnknown whether it may name tables and columns that look like typing errors
 */
public record Transform(ColumnRules columns, MessageShape shape, boolean allowsUnknown, ContextRule context) {

    public static final Transform NONE = new Transform(ColumnRules.NONE, Format.NATIVE, false);

    public Transform {
        columns = columns.allowingUnknown(allowsUnknown);
    }

    public Transform(ColumnRules columns, MessageShape shape, boolean allowsUnknown) {
        this(columns, shape, allowsUnknown, ContextRule.UNSTATED);
    }

    public boolean isNone() {
        return columns.rules().isEmpty() && !isShaped() && !context.isStated();
    }

    /** Returns this transform as a token applies it. A context often names a person, so a browser gets it only on request. */
    public Transform ofToken() {
        return context.isStated() ? this : withoutContext();
    }

    /** Returns whether it names the columns to show, and does not say what to show of the context. A body names all that it shows. */
    public boolean leavesContextOpen() {
        return !context.isStated()
                && !hasBody()
                && columns.rules().stream().anyMatch(rule -> rule.kind() == ColumnRules.Kind.INCLUDE);
    }

    public Transform withoutContext() {
        return new Transform(columns, shape, allowsUnknown, ContextRule.HIDDEN);
    }

    /** Returns whether its messages differ in form from native events. */
    public boolean isShaped() {
        return !shape.isNative();
    }

    /** Returns whether an expression builds its messages, which may then lack any value of the event. */
    public boolean hasBody() {
        return shape instanceof MessageShape.Body;
    }

    /** Returns the part that goes with a dead letter into another group. */
    public Transform onlyHiding() {
        return new Transform(columns.withoutRenaming(), Format.NATIVE, allowsUnknown, context);
    }

    /**
     * Returns one JSON value, or throws {@link TransformFailed}.
     *
     * @param event the native JSON, after the rules for columns
     */
    public byte[] message(byte[] event, MessageContext context) {
        try {
            return shape.message(event, context);
        } catch (ExpressionFailed | MalformedJsonException failed) {
            throw new TransformFailed((hasBody() ? "body: " : "format: ") + failed.getMessage());
        }
    }

    /** Throws {@link TransformFailed} if a reader of the message would take a value for null that the source could not read. */
    public void requireValues(byte[] event, MessageContext context) {
        for (String column : UnreadValues.in(event)) {
            if (shape.hidesLackOf(column, context)) {
                throw new TransformFailed(
                        (hasBody() ? "body" : "format")
                                + ": the source could not read the unchanged value of '"
                                + column
                                + "', for example because a later change had replaced it, its row was over its budget or its table was unreadable,"
                                + " and the message cannot say so;"
                                + " accept missing_large_values to get such messages without the value",
                        true);
            }
        }
    }
}
