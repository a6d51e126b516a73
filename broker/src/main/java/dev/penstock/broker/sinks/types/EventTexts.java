package dev.penstock.broker.sinks.types;

import dev.penstock.broker.plan.filter.ExpressionFailed;
import dev.penstock.broker.plan.filter.ValueExpression;
import dev.penstock.broker.settings.Setting;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import java.util.function.Function;

/** Turns a setting that is an expression, such as a topic, into what a sink calls for each event. */
final class EventTexts {

    private EventTexts() {}

    /** The function throws {@link InvalidEventException} if the expression fails on an event. */
    static Function<SinkEvent, String> of(Setting<?> setting, String text) {
        ValueExpression expression = ValueExpression.compileText(text);
        return event -> {
            try {
                return expression.text(event.json());
            } catch (ExpressionFailed failed) {
                throw new InvalidEventException(setting.name() + ": " + failed.getMessage());
            }
        };
    }
}
