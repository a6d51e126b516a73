package dev.penstock.expressions.formats;

import dev.penstock.expressions.ExpressionFailed;
import dev.penstock.expressions.ExpressionRefused;
import dev.penstock.expressions.ValueExpression;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Action;
import java.util.Collection;
import java.util.Optional;

/** Makes the message that a reader gets of an event. Immutable, thread-safe and equal by value. */
public sealed interface MessageShape permits Format, MessageShape.Body {

    static MessageShape of(Format format) {
        return format;
    }

    /** Throws {@link ExpressionRefused}. */
    static MessageShape ofBody(String expression) {
        ValueExpression compiled = ValueExpression.compile(expression);
        return new Body(compiled, compiled.namesAction(Action.GAP.word()));
    }

    /**
     * Returns one JSON value in UTF-8, or throws {@link ExpressionFailed}.
     *
     * @param event the native JSON, after the rules for columns
     */
    byte[] message(byte[] event, MessageContext context);

    default byte[] message(byte[] event) {
        return message(event, MessageContext.NONE);
    }

    /** Returns whether the message would have this unchanged column, and cannot tell that the event lacks its value. */
    default boolean hidesLackOf(String column, MessageContext context) {
        return this == Format.ROW;
    }

    default boolean isNative() {
        return this == Format.NATIVE;
    }

    /** See {@link ValueExpression#unknownColumn}. */
    default Optional<ExpressionRefused> unknownColumn(Collection<String> known) {
        return Optional.empty();
    }

    /**
     * A message from an expression. Every reader gets gaps, whatever its filter, so an expression that does not expect them
     * would make a gap look like a change. Such a gap stays the native event.
     */
    record Body(ValueExpression expression, boolean expectsGaps) implements MessageShape {
        @Override
        public byte[] message(byte[] event, MessageContext context) {
            if (!expectsGaps && NativeEvent.isGap(event)) {
                return event;
            }
            byte[] message = expression.json(event, context.names());
            if (JsonSlice.of(message).isNull()) {
                throw new ExpressionFailed("expected a message, but the result is null");
            }
            return message;
        }

        @Override
        public boolean hidesLackOf(String column, MessageContext context) {
            return !expression.readsUnchanged()
                    && (expression.columns().stream()
                                    .map(context.names()::column)
                                    .anyMatch(column::equals)
                            || expression.copiesRow());
        }

        @Override
        public Optional<ExpressionRefused> unknownColumn(Collection<String> known) {
            return expression.unknownColumn(known);
        }
    }
}
