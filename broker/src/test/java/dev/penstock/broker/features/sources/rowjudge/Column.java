package dev.penstock.broker.features.sources.rowjudge;

import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** The columns that a table can have. A migration renames a column only to its second name, so each name means one column. */
enum Column {
    ID("int", "id"),
    /** Each version of a row has its own number, which links the changes of a row and identifies a message of the format row. */
    VERSION("int", "version"),
    TENANT("text", "customer"),
    AMOUNT("int", "total"),
    EMAIL("citext", "address"),
    CODE("char(4)", "label"),
    BODY("text", "story"),
    DOC("jsonb", "details"),
    /** No condition reads it, so it can be dropped and added again. */
    MEMO("text", "remark"),
    /** Only a migration adds it. */
    EXTRA("text", "bonus"),
    SECRET("text", "pin"),
    GENERATED("int", "generated");

    /** Each value of {@link #SECRET} begins with this, so that it is found under any name. */
    static final String SECRET_PREFIX = "confidential-";

    static final List<Column> LARGE = List.of(BODY, DOC, MEMO);

    final String type;
    final String secondName;

    Column(String type, String secondName) {
        this.type = type;
        this.secondName = secondName;
    }

    static Optional<Column> named(String name) {
        return Arrays.stream(values())
                .filter(column -> column.firstName().equals(name) || column.secondName.equals(name))
                .findFirst();
    }

    String firstName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns an expression for a new value. */
    String drawValue(Dice dice) {
        String letter = dice.oneOf(List.of("'a'", "'b'"));
        return switch (this) {
            case ID, GENERATED -> throw new IllegalArgumentException(this + " has no drawn values");
            case VERSION -> "nextval('judge.numbers')";
            case TENANT -> letter;
            case AMOUNT -> dice.oneIn(6) ? "null" : String.valueOf(dice.below(100));
            case EMAIL -> dice.oneOf(List.of("'ann@example.com'", "'Ann@Example.com'", "'bob@example.com'", "null"));
            case CODE -> dice.oneOf(List.of("'ab'", "'abcd'", "'x'", "null"));
            case BODY, MEMO -> drawText(dice, letter);
            case DOC ->
                dice.oneIn(8)
                        ? "null"
                        : "jsonb_build_object('owner', %s, 'text', %s)".formatted(letter, drawText(dice, letter));
            case EXTRA -> "'extra-' || nextval('judge.numbers')";
            case SECRET ->
                (dice.oneIn(4) ? "judge.large('%s')" : "'%s' || nextval('judge.numbers')").formatted(SECRET_PREFIX);
        };
    }

    private static String drawText(Dice dice, String letter) {
        return switch (dice.below(6)) {
            case 0 -> "null";
            case 1 -> letter + " || nextval('judge.numbers')";
            default -> "judge.large(" + letter + ")";
        };
    }
}
