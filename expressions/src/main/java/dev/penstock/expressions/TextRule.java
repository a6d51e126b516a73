package dev.penstock.expressions;

/** How Postgres compares two texts of which at least one comes from a column. A literal has the type of the other operand. Immutable. */
record TextRule(ComparedType left, ComparedType right) {

    static TextRule of(Expression left, Expression right, Evaluation evaluation) {
        ComparedType type = evaluation.typeOf(left);
        return new TextRule(type, right instanceof Expression.Literal ? type : evaluation.typeOf(right));
    }

    /** Texts that read as the same number, time or uuid are still different values of a column of text. */
    Comparison comparison(Op op, Comparison byValues) {
        return op.isEquality() && left.isText() && right.isText() ? Comparison.OF_TEXTS : byValues;
    }

    Value left(Value value, Steps steps) {
        return compared(left, value, steps);
    }

    Value right(Value value, Steps steps) {
        return compared(right, value, steps);
    }

    /** Postgres compares a citext with another type of text as two texts. */
    private Value compared(ComparedType type, Value value, Steps steps) {
        if (type == ComparedType.CASELESS && left == right && value instanceof Value.Text(String text)) {
            return new Value.Text(lowerCase(text, steps));
        }
        return type == ComparedType.PADDED ? unpadded(value) : value;
    }

    static String lowerCase(String text, Steps steps) {
        steps.take(text.length());
        return Texts.mapped(text, Character::toLowerCase);
    }

    /** Returns the value of an operand as a function for text gets it, for which a char(n) loses its padding. */
    static Value asArgument(Expression operand, Value value, Evaluation evaluation) {
        return value instanceof Value.Text(String text)
                        && text.endsWith(" ")
                        && evaluation.typeOf(operand) == ComparedType.PADDED
                ? unpadded(value)
                : value;
    }

    private static Value unpadded(Value value) {
        if (!(value instanceof Value.Text(String text))) {
            return value;
        }
        int end = text.length();
        while (end > 0 && text.charAt(end - 1) == ' ') {
            end--;
        }
        return new Value.Text(text.substring(0, end));
    }
}
