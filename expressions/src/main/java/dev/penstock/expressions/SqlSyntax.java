package dev.penstock.expressions;

import dev.penstock.expressions.Parser.Part;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads the tests that a filter may write as SQL does: {@code =}, {@code <>}, {@code IS} and {@code BETWEEN}. One use. */
final class SqlSyntax {

    private final SourceText source;
    private final Tokens tokens;
    private final boolean allowed;
    private final Set<String> quotedNames = new LinkedHashSet<>();

    SqlSyntax(SourceText source, Tokens tokens, Purpose purpose) {
        this.source = source;
        this.tokens = tokens;
        this.allowed = purpose == Purpose.FILTER;
    }

    /** Returns whether the current token is this sign or keyword of SQL, and may follow the operand. */
    boolean follows(Part operand, String text) {
        if (!allowed || !(tokens.isSign(text) || tokens.isWord(text))) {
            return false;
        }
        refuseQuotedName(operand);
        return true;
    }

    void refuseQuotedName(Part operand) {
        quotedName(operand).ifPresent(name -> {
            throw source.refused(
                    operand.from(),
                    operand.to(),
                    "expected record[" + name + "] for a column, or single quotes for a text");
        });
    }

    /** Notes an operand that is tested against constants. The test is not refused, because a stored filter may have it. */
    void noteQuotedName(Part operand) {
        quotedName(operand).ifPresent(quotedNames::add);
    }

    List<String> quotedNames() {
        return List.copyOf(quotedNames);
    }

    /** In SQL a text in double quotes names a column. As a text it makes a test the same for all events. */
    private Optional<String> quotedName(Part operand) {
        return allowed
                        && operand.expression() instanceof Expression.Literal
                        && source.text().charAt(operand.from()) == '"'
                ? Optional.of(source.text().substring(operand.from(), operand.to()))
                : Optional.empty();
    }

    Part comparison(Part left, Token sign, Part right) {
        Comparisons comparisons = new Comparisons(source);
        if (!(right.expression() instanceof Expression.Literal)) {
            return comparisons.compared(left, sign, right);
        }
        noteQuotedName(left);
        try {
            return comparisons.compared(left, sign, right);
        } catch (ExpressionRefused refused) {
            refuseQuotedName(left);
            throw refused;
        }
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
