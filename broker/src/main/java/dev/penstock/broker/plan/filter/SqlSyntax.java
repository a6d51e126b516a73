package dev.penstock.broker.plan.filter;

import dev.penstock.broker.plan.filter.Parser.Part;
import java.util.List;
import java.util.function.Supplier;

/** Reads the tests that a filter may write as SQL does: {@code =}, {@code <>}, {@code IS} and {@code BETWEEN}. One use. */
final class SqlSyntax {

    private final SourceText source;
    private final Tokens tokens;
    private final boolean allowed;
    private boolean used;

    SqlSyntax(SourceText source, Tokens tokens, Purpose purpose) {
        this.source = source;
        this.tokens = tokens;
        this.allowed = purpose == Purpose.FILTER;
    }

    boolean isUsed() {
        return used;
    }

    /** Returns whether the current token is this sign or keyword of SQL, and may follow the operand. */
    boolean follows(Part operand, String text) {
        if (!allowed || !(tokens.isSign(text) || tokens.isWord(text))) {
            return false;
        }
        // In SQL this names a column. As a text it would make the test the same for all events.
        if (operand.expression() instanceof Expression.Literal && source.text().charAt(operand.from()) == '"') {
            throw source.refused(
                    operand.from(),
                    operand.to(),
                    "expected record[" + source.text().substring(operand.from(), operand.to())
                            + "] for a column, or single quotes for a text");
        }
        used = true;
        return true;
    }

    Part equality(Part left, Supplier<Part> operand) {
        Token sign = tokens.advance();
        return compared(left, sign.isSign("=") ? Op.EQUAL : Op.NOT_EQUAL, sign, operand.get());
    }

    Part is(Part left) {
        Token is = tokens.advance();
        boolean negated = tokens.isWord("not");
        if (negated) {
            tokens.advance();
        }
        if (tokens.isWord("null")) {
            return new Part(
                    new Expression.NullTest(left.expression(), !negated),
                    left.from(),
                    tokens.advance().to());
        }
        if (!tokens.isWord("true") && !tokens.isWord("false")) {
            throw tokens.refused("expected NULL, TRUE or FALSE after IS");
        }
        Token word = tokens.advance();
        Part value = new Part(
                new Expression.Literal(Value.Bool.of(word.isWord("true")), ValueType.BOOL), word.from(), word.to());
        Expression differs = either(
                new Expression.NullTest(left.expression(), true),
                compared(left, Op.NOT_EQUAL, is, value).expression());
        return new Part(negated ? differs : new Expression.Not(differs), left.from(), word.to());
    }

    Part between(Part left, Supplier<Part> operand) {
        Token between = tokens.advance();
        Part below = compared(left, Op.LESS, between, operand.get());
        if (!tokens.isWord("and")) {
            throw tokens.refused("expected AND and the upper bound after BETWEEN");
        }
        tokens.advance();
        Part above = compared(left, Op.GREATER, between, operand.get());
        return new Part(new Expression.Not(either(below.expression(), above.expression())), left.from(), above.to());
    }

    private Part compared(Part left, Op op, Token at, Part right) {
        return new Comparisons(source)
                .compared(left, new Token(Token.Type.SIGN, op.sign(), false, at.from(), at.to()), right);
    }

    private static Expression either(Expression one, Expression other) {
        return new Expression.Joined(Value.Bool.TRUE, List.of(one, other));
    }
}
