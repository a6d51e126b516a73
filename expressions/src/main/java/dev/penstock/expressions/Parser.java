package dev.penstock.expressions;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;

/** Reads an expression by recursive descent; the grammar is in docs/shape/filters.md#expressions. One use. */
final class Parser {

    static final int MAX_LIST = 1_000;

    private final SourceText source;
    private final Tokens tokens;
    private final Map<Fragment, MemberTree> members = new EnumMap<>(Fragment.class);
    private final Set<String> optional = new HashSet<>();
    private final Map<String, Part> columns = new LinkedHashMap<>();
    private final Paths paths;
    private final ValueSyntax values;
    private final SqlSyntax sql;
    private final Purpose purpose;
    private int slots;
    private List<String> lastJoined = List.of();

    Parser(String text, Purpose purpose) {
        this.source = new SourceText(text);
        this.tokens = new Tokens(source);
        this.paths = new Paths(source, purpose);
        this.values = new ValueSyntax(source, tokens, purpose);
        this.sql = new SqlSyntax(source, tokens, purpose);
        this.purpose = purpose;
    }

    /** A part with its place. */
    record Part(Expression expression, int from, int to) {}

    Expression condition() {
        return condition(whole());
    }

    Part whole() {
        if (tokens.current().type() == Token.Type.END) {
            throw tokens.refused(
                    purpose == Purpose.FILTER
                            ? "expected a condition such as record.amount > 100"
                            : "expected a value such as record.id");
        }
        Part whole = expression();
        if (tokens.current().type() != Token.Type.END) {
            String next = purpose == Purpose.FILTER ? "a comparison, && or ||" : "an operator such as +";
            throw tokens.refused(Hints.instead(tokens.current(), purpose, "expected " + next + ", or the end"));
        }
        if (purpose == Purpose.VALUE || values.isUsed()) {
            members.values().forEach(MemberTree::keepJson);
        }
        return whole;
    }

    Map<Fragment, MemberTree> members() {
        return members;
    }

    /** Columns that a row need not have: the expression asks whether it has them. */
    Set<String> optional() {
        return optional;
    }

    /** Returns the first place of each column that is not {@link #optional}. */
    Map<String, Part> requiredColumns() {
        Map<String, Part> required = new LinkedHashMap<>(columns);
        required.keySet().removeAll(optional);
        return required;
    }

    List<String> quotedNames() {
        return sql.quotedNames();
    }

    int slots() {
        return slots;
    }

    /** The texts of the operands of the {@code and} or {@code or} that was completed last. */
    List<String> lastJoined() {
        return lastJoined;
    }

    private Part expression() {
        return values.choice(this::or, this::condition);
    }

    private Part or() {
        return joined(Value.Bool.TRUE, "||", "or", this::and);
    }

    private Part and() {
        return joined(Value.Bool.FALSE, "&&", "and", this::not);
    }

    private Part joined(Value.Bool decisive, String sign, String word, Supplier<Part> next) {
        Part first = next.get();
        if (!tokens.isSign(sign) && !tokens.isWord(word)) {
            return first;
        }
        List<Expression> parts = new ArrayList<>();
        parts.add(condition(first));
        List<Part> places = new ArrayList<>(List.of(first));
        while (tokens.isSign(sign) || tokens.isWord(word)) {
            tokens.advance();
            Part part = next.get();
            parts.add(condition(part));
            places.add(part);
        }
        lastJoined = places.stream()
                .map(part -> source.text().substring(part.from(), part.to()))
                .toList();
        return new Part(new Expression.Joined(decisive, parts), first.from(), tokens.end());
    }

    private Part not() {
        if (!tokens.isWord("not")) {
            return comparison();
        }
        Token not = tokens.advance();
        Part of = tokens.nested(not, this::not);
        return new Part(new Expression.Not(condition(of)), not.from(), tokens.end());
    }

    private Part comparison() {
        Part left = values.sum(this::unary);
        if (Comparisons.opOf(tokens.current()).isPresent()) {
            Token sign = tokens.advance();
            Part right = values.sum(this::unary);
            return sql.comparison(left, sign, right);
        }
        if (sql.follows(left, "=") || sql.follows(left, "<>")) {
            return sql.equality(left, () -> values.sum(this::unary));
        }
        if (sql.follows(left, "is")) {
            return sql.is(left);
        }
        Token not = tokens.current();
        boolean negated = tokens.isWord("not");
        if (negated) {
            tokens.advance();
        }
        Part test;
        if (tokens.isWord("in")) {
            tokens.advance();
            test = in(left);
        } else if (tokens.isWord("like")) {
            tokens.advance();
            test = like(left);
        } else if (sql.follows(left, "between")) {
            test = sql.between(left, () -> values.sum(this::unary));
        } else if (negated) {
            throw source.refused(not.from(), tokens.current().to(), "expected 'not in' or 'not like'");
        } else {
            return left;
        }
        return negated ? new Part(new Expression.Not(test.expression()), test.from(), test.to()) : test;
    }

    private Part in(Part left) {
        if (tokens.current().type() == Token.Type.NAME) {
            Token start = tokens.current();
            Part array = operand();
            if (array.expression() instanceof Expression.Member member) {
                slots = Math.max(slots, paths.withElements(member, members, slots));
                return new Comparisons(source).inArray(left, member, array);
            }
            throw source.refused(start.from(), array.to(), "expected a list [ … ] or an array of the event after 'in'");
        }
        Token open = tokens.current();
        if (!open.isSign("[") && !sql.follows(left, "(")) {
            throw tokens.refused("expected a list such as ['new', 'paid'] after 'in'");
        }
        tokens.advance();
        List<Part> literals = new ArrayList<>();
        do {
            if (!literals.isEmpty()) {
                tokens.advance();
            }
            if (literals.size() == MAX_LIST) {
                throw tokens.refused("expected at most " + MAX_LIST + " values in a list");
            }
            literals.add(listed(open));
        } while (tokens.isSign(","));
        String close = open.isSign("[") ? "]" : ")";
        tokens.expect(close, "expected , or " + close + " after a value of the list");
        sql.noteQuotedName(left);
        return new Comparisons(source).in(left, literals, tokens.end());
    }

    private Part listed(Token open) {
        if (tokens.isSign("]") || tokens.isSign(")")) {
            throw source.refused(
                    open.from(), tokens.current().to(), "expected at least one value, and none missing, in a list");
        }
        Part value = operand();
        if (value.expression() instanceof Expression.Literal literal && literal.kind() != ValueType.NULL) {
            return value;
        }
        throw source.refused(
                value.from(),
                value.to(),
                "expected text, a number, true or false in a list; null is tested by == null");
    }

    private Part like(Part left) {
        Token pattern = tokens.current();
        if (pattern.type() != Token.Type.STRING) {
            throw source.refused(
                    pattern.from(), pattern.to(), "expected a pattern in quotes after 'like', such as 'A-%'");
        }
        tokens.advance();
        sql.noteQuotedName(left);
        new Comparisons(source).checkText(left);
        try {
            LikePattern compiled = new LikePattern(pattern.text());
            return new Part(
                    Expression.OfContext.deciding(new Expression.Like(left.expression(), compiled, place(left))),
                    left.from(),
                    pattern.to());
        } catch (IllegalArgumentException wrong) {
            throw source.refused(pattern.from(), pattern.to(), String.valueOf(wrong.getMessage()));
        }
    }

    private Part unary() {
        if (!tokens.isSign("!")) {
            return operand();
        }
        Token not = tokens.advance();
        Part of = tokens.nested(not, this::unary);
        return new Part(new Expression.Not(condition(of)), not.from(), tokens.end());
    }

    private Part operand() {
        Part part = primary();
        while (tokens.isSign(".")) {
            Token dot = tokens.advance();
            part = method(part, dot);
        }
        if (tokens.isSign("[")) {
            throw tokens.refused("expected [ only after record, changes or metadata.key");
        }
        return part;
    }

    private Part primary() {
        Token start = tokens.current();
        switch (start.type()) {
            case STRING -> {
                tokens.advance();
                if (start.isPattern()) {
                    throw source.refused(
                            start.from(), start.to(), "expected \\% and \\_ in the pattern of a like only");
                }
                return new Part(
                        new Expression.Literal(new Value.Text(start.text()), ValueType.TEXT),
                        start.from(),
                        tokens.end());
            }
            case NUMBER -> {
                tokens.advance();
                return number(start, start.text());
            }
            case NAME -> {
                return named(start);
            }
            case SIGN -> {
                if (start.isSign("(")) {
                    return group(start);
                }
                if (start.isSign("{")) {
                    return values.object(this::expression);
                }
                if (start.isSign("[")) {
                    return values.list(this::expression);
                }
                if (start.isSign("-")) {
                    return negative(tokens.advance());
                }
            }
            case END -> {}
        }
        throw source.refused(
                start.from(), start.to(), "expected record, changes, metadata, action, a value, a cast or (");
    }

    private Part negative(Token minus) {
        return tokens.current().type() == Token.Type.NUMBER
                ? number(minus, "-" + tokens.advance().text())
                : values.negated(minus, this::operand);
    }

    private Part number(Token start, String digits) {
        Numeral numeral = Numeral.parse(digits);
        if (numeral == null) {
            throw source.refused(start.from(), tokens.end(), "expected an exponent of at most 15 digits");
        }
        return new Part(
                new Expression.Literal(new Value.Numeric(numeral, digits), ValueType.NUMBER),
                start.from(),
                tokens.end());
    }

    private Part group(Token open) {
        tokens.advance();
        Part inner = tokens.nested(open, this::expression);
        if (!tokens.isSign(")")) {
            throw tokens.refused(Hints.instead(
                    tokens.current(), purpose, "expected ) for the ( at column " + source.column(open.from())));
        }
        tokens.advance();
        return new Part(inner.expression(), open.from(), tokens.end());
    }

    private Part named(Token start) {
        if (start.isWord("true") || start.isWord("false")) {
            tokens.advance();
            Value.Bool value = Value.Bool.of(start.isWord("true"));
            return new Part(new Expression.Literal(value, ValueType.BOOL), start.from(), tokens.end());
        }
        if (start.isWord("null")) {
            tokens.advance();
            return new Part(new Expression.Literal(Value.Missing.NULL, ValueType.NULL), start.from(), tokens.end());
        }
        tokens.advance();
        if (tokens.isSign("(")) {
            return call(start);
        }
        return path(start);
    }

    private Part call(Token name) {
        Optional<BuiltIn> function = BuiltIn.named(name.text());
        if (function.isPresent()) {
            return values.call(function.get(), name, this::expression);
        }
        Token open = tokens.advance();
        boolean has = name.text().equals("has");
        Cast cast = has ? Cast.BOOL : paths.cast(name);
        Part argument = tokens.nested(name, this::expression);
        tokens.expect(")", "expected ) for the ( at column " + source.column(open.from()));
        if (has) {
            if (argument.expression() instanceof Expression.Member member
                    && (!member.path().isEmpty() || member.fragment().isOfContext())) {
                member.column().ifPresent(optional::add);
                return new Part(new Expression.Has(member), name.from(), tokens.end());
            }
            throw source.refused(argument.from(), argument.to(), "expected a member such as has(record.note)");
        }
        if (!paths.canCast(cast, argument.expression().kind())) {
            throw source.refused(
                    argument.from(),
                    argument.to(),
                    "expected " + cast.wanted() + ", but this is "
                            + argument.expression().kind().words());
        }
        return new Part(new Expression.CastTo(cast, argument.expression(), place(argument)), name.from(), tokens.end());
    }

    /** Members as far as they go; a name with ( behind it is a method of what stands before. */
    private Part path(Token root) {
        List<MemberTree.Step> steps = new ArrayList<>();
        Token dot = tokens.current();
        while (tokens.isSign(".") || tokens.isSign("[")) {
            if (steps.size() == Paths.MAX_STEPS) {
                throw tokens.refused("expected at most " + Paths.MAX_STEPS + " steps in a path");
            }
            dot = tokens.advance();
            if (dot.isSign("[")) {
                steps.add(paths.bracketed(tokens.current()));
                tokens.advance();
                tokens.expect("]", "expected ] after the name or number");
                continue;
            }
            Token name = tokens.current();
            if (name.type() != Token.Type.NAME) {
                throw source.refused(name.from(), name.to(), Hints.afterDot(name, source));
            }
            tokens.advance();
            if (tokens.isSign("(")) {
                Part of = resolved(root, steps, dot.from());
                return method(of, name, dot);
            }
            steps.add(new MemberTree.Step.Name(name.text()));
        }
        return resolved(root, steps, tokens.end());
    }

    private Part resolved(Token root, List<MemberTree.Step> steps, int to) {
        Expression expression = paths.resolve(root, steps, to, members, slots);
        Part part = new Part(expression, root.from(), to);
        if ((expression instanceof Expression.CastTo cast ? cast.of() : expression)
                instanceof Expression.Member member) {
            slots = Math.max(slots, member.slot() + 1);
            member.rowColumn().ifPresent(column -> columns.putIfAbsent(column, part));
        }
        return part;
    }

    private Part method(Part of, Token dot) {
        Token name = tokens.current();
        if (name.type() != Token.Type.NAME) {
            throw source.refused(dot.from(), Math.max(dot.to(), name.to()), "expected a method after the dot");
        }
        tokens.advance();
        return method(of, name, dot);
    }

    private Part method(Part of, Token name, Token dot) {
        if (!tokens.isSign("(")) {
            throw source.refused(dot.from(), name.to(), "expected a method with ( ): only members of an event go on");
        }
        TextMethod method = paths.method(name);
        new Comparisons(source).checkText(of);
        tokens.advance();
        Part argument = tokens.nested(name, this::expression);
        new Comparisons(source).checkText(argument);
        tokens.expect(")", "expected ) after the text of " + name.text());
        Expression test = Expression.OfContext.deciding(
                new Expression.TextTest(method, of.expression(), argument.expression(), place(of), place(argument)));
        return new Part(test, of.from(), tokens.end());
    }

    private Expression condition(Part part) {
        sql.refuseQuotedName(part);
        Expression expression = part.expression();
        return switch (expression.kind()) {
            case BOOL -> expression;
            case ANY -> Expression.OfContext.deciding(new Expression.Truth(expression, place(part)));
            default ->
                throw source.refused(
                        part.from(),
                        part.to(),
                        "expected a condition, but this is " + expression.kind().words());
        };
    }

    private String place(Part part) {
        return source.place(part.from(), part.to());
    }
}
