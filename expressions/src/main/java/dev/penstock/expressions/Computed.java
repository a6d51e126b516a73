package dev.penstock.expressions;

import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.TextBuilder;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;

/** The parts of an expression that make a value from others. A failure of an operand is their failure. Immutable. */
sealed interface Computed extends Expression {

    List<Operand> operands();

    /** A part with its place in the text, for the reason of a failure. */
    record Operand(Expression expression, String place) {
        Value on(Evaluation evaluation) {
            evaluation.steps().take(1);
            return expression.on(evaluation);
        }

        Value failed(ExpressionFailed cause) {
            return new Value.Failed(place + ": " + cause.getMessage());
        }
    }

    /**
     * {@code a ? x : b ? y : z}. A condition that is null does not hold, as in SQL's CASE.
     *
     * @param operands each condition before its value, and at the end the value if none holds
     */
    record Choice(List<Operand> operands, ValueType kind) implements Computed {
        @Override
        public Value on(Evaluation evaluation) {
            return chosen(evaluation).on(evaluation);
        }

        @Override
        public Value orAbsent(Evaluation evaluation) {
            return chosen(evaluation).expression().orAbsent(evaluation);
        }

        Operand chosen(Evaluation evaluation) {
            for (int i = 0; i + 1 < operands.size(); i += 2) {
                Value truth = operands.get(i).on(evaluation);
                if (truth instanceof Value.Failed) {
                    return new Operand(new Literal(truth, kind), operands.get(i).place());
                }
                if (truth == Value.Bool.TRUE) {
                    return operands.get(i + 1);
                }
            }
            return operands.get(operands.size() - 1);
        }
    }

    /** The first operand that is neither null nor missing. */
    record Coalesce(List<Operand> operands, ValueType kind) implements Computed {
        @Override
        public Value on(Evaluation evaluation) {
            for (Operand operand : operands) {
                Value value = operand.on(evaluation);
                if (!value.isMissing()) {
                    return value;
                }
            }
            return Value.Missing.NULL;
        }
    }

    /** Parts that are null if one of their operands is, as in SQL. */
    sealed interface Strict extends Computed {

        /** @param values of the operands; none is missing or a failure */
        Value of(List<Value> values, Evaluation evaluation);

        @Override
        default Value on(Evaluation evaluation) {
            List<Value> values = new ArrayList<>(operands().size());
            boolean missing = false;
            for (Operand operand : operands()) {
                Value value = operand.on(evaluation);
                if (value instanceof Value.Failed) {
                    return value;
                }
                missing |= value.isMissing();
                values.add(TextRule.asArgument(operand.expression(), value, evaluation));
            }
            return missing ? Value.Missing.NULL : of(values, evaluation);
        }
    }

    /**
     * Operators of one precedence, from left to right.
     *
     * @param signs one character between each two operands
     */
    record Arithmetic(List<Operand> operands, String signs) implements Strict {
        @Override
        public Value of(List<Value> values, Evaluation evaluation) {
            BigDecimal result = BigDecimal.ZERO;
            for (int i = 0; i < values.size(); i++) {
                try {
                    BigDecimal number = Decimals.of(values.get(i), evaluation.steps());
                    result = i == 0
                            ? number
                            : Decimals.calculate(result, signs.charAt(i - 1), number, evaluation.steps());
                } catch (ExpressionFailed cause) {
                    return failed(i, values.get(i), cause);
                }
            }
            return Decimals.value(result);
        }

        private Value failed(int i, Value value, ExpressionFailed cause) {
            boolean meansJoining = signs.charAt(Math.max(0, i - 1)) == '+'
                    && value instanceof Value.Text
                    && Conversion.number(value) == null;
            return new Value.Failed(operands.get(i).place() + ": " + cause.getMessage()
                    + (meansJoining ? "; to join two members as text, write string(a) + b" : ""));
        }

        @Override
        public ValueType kind() {
            return ValueType.NUMBER;
        }
    }

    /** Text joined with {@code +}. */
    record Concatenation(List<Operand> operands) implements Strict {
        @Override
        public Value of(List<Value> values, Evaluation evaluation) {
            TextBuilder joined = new TextBuilder();
            for (int i = 0; i < values.size(); i++) {
                try {
                    String text = Output.text(values.get(i));
                    evaluation.requireRoom((long) joined.length() + text.length());
                    evaluation.steps().take(text.length());
                    joined.append(text);
                } catch (ExpressionFailed cause) {
                    return operands.get(i).failed(cause);
                }
            }
            return new Value.Text(joined.build());
        }

        @Override
        public ValueType kind() {
            return ValueType.TEXT;
        }
    }

    /** A function with its arguments. */
    record Call(BuiltIn.Body body, List<Operand> operands, ValueType kind, String place) implements Strict {
        @Override
        public Value of(List<Value> values, Evaluation evaluation) {
            try {
                return body.of(values, evaluation);
            } catch (ExpressionFailed cause) {
                return new Value.Failed(place + ": " + cause.getMessage());
            }
        }
    }

    /** {@code {"name": value}}. A member whose value is absent from the event is left out, so it never becomes null. */
    record ObjectOf(List<String> names, List<Operand> operands) implements Computed {
        @Override
        public Value on(Evaluation evaluation) {
            JsonOutput object = JsonOutput.object();
            for (int i = 0; i < names.size(); i++) {
                Value value = operands.get(i).expression().orAbsent(evaluation);
                if (value instanceof Value.Failed) {
                    return value;
                }
                try {
                    if (value != Value.Missing.ABSENT) {
                        object.put(names.get(i), Output.json(value, evaluation));
                    }
                    evaluation.requireRoom(object.size());
                } catch (ExpressionFailed cause) {
                    return operands.get(i).failed(cause);
                }
            }
            return new Value.Json(object.finish());
        }

        @Override
        public ValueType kind() {
            return ValueType.OBJECT;
        }
    }

    /** {@code [a, b]}. */
    record ListOf(List<Operand> operands) implements Computed {
        @Override
        public Value on(Evaluation evaluation) {
            JsonOutput list = JsonOutput.array();
            for (Operand operand : operands) {
                Value value = operand.on(evaluation);
                if (value instanceof Value.Failed) {
                    return value;
                }
                try {
                    list.add(Output.json(value, evaluation));
                    evaluation.requireRoom(list.size());
                } catch (ExpressionFailed cause) {
                    return operand.failed(cause);
                }
            }
            return new Value.Json(list.finish());
        }

        @Override
        public ValueType kind() {
            return ValueType.LIST;
        }
    }
}
