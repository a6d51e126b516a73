package dev.penstock.broker.features.sources.rowjudge;

import static dev.penstock.broker.features.sources.rowjudge.Column.AMOUNT;
import static dev.penstock.broker.features.sources.rowjudge.Column.BODY;
import static dev.penstock.broker.features.sources.rowjudge.Column.CODE;
import static dev.penstock.broker.features.sources.rowjudge.Column.DOC;
import static dev.penstock.broker.features.sources.rowjudge.Column.EMAIL;
import static dev.penstock.broker.features.sources.rowjudge.Column.TENANT;

import java.util.List;

/**
 * One condition in two languages. Both use the first names of the columns.
 *
 * @param sql reads the row as {@code r}, and the row before an update as {@code o}
 */
record Condition(Topic topic, String filter, String sql, List<Column> columns) {
    enum Topic {
        NOTHING,
        KEY,
        SMALL_VALUES,
        LARGE_VALUES,
        OLD_VALUES,
        CITEXT,
        CHAR
    }

    static final Condition NONE = new Condition(Topic.NOTHING, "", "true", List.of());

    private static final List<Condition> ALL = List.of(
            of(Topic.KEY, "record.id % 2 == 0", "r.id % 2 = 0"),
            of(Topic.SMALL_VALUES, "record.tenant == 'a'", "r.tenant = 'a'", TENANT),
            of(Topic.SMALL_VALUES, "record.tenant != 'a'", "r.tenant <> 'a'", TENANT),
            of(Topic.SMALL_VALUES, "record.amount > 40", "r.amount > 40", AMOUNT),
            of(Topic.SMALL_VALUES, "record.amount == null", "r.amount is null", AMOUNT),
            of(Topic.SMALL_VALUES, "not (record.amount < 50)", "not (r.amount < 50)", AMOUNT),
            of(Topic.SMALL_VALUES, "record.id < 3 or record.amount < 30", "r.id < 3 or r.amount < 30", AMOUNT),
            of(Topic.LARGE_VALUES, "record.body like 'a%'", "r.body like 'a%'", BODY),
            of(Topic.LARGE_VALUES, "record.body != null", "r.body is not null", BODY),
            of(Topic.LARGE_VALUES, "record.doc.owner == 'a'", "r.doc ->> 'owner' = 'a'", DOC),
            of(
                    Topic.LARGE_VALUES,
                    "record.tenant == 'b' and record.doc.owner != 'a'",
                    "r.tenant = 'b' and r.doc ->> 'owner' <> 'a'",
                    TENANT,
                    DOC),
            of(Topic.OLD_VALUES, "has(changes.amount)", "o.amount is distinct from r.amount", AMOUNT),
            of(Topic.OLD_VALUES, "changes.tenant == 'a'", "o.tenant = 'a' and r.tenant <> 'a'", TENANT),
            of(
                    Topic.OLD_VALUES,
                    "record.tenant == 'a' and not has(changes.body)",
                    "r.tenant = 'a' and o.body is not distinct from r.body",
                    TENANT,
                    BODY),
            of(Topic.CITEXT, "record.email == 'ann@example.com'", "r.email = 'ann@example.com'", EMAIL),
            of(Topic.CHAR, "record.code in ['ab', 'abcd']", "r.code in ('ab', 'abcd')", CODE));

    private static Condition of(Topic topic, String filter, String sql, Column... columns) {
        return new Condition(topic, filter, sql, List.of(columns));
    }

    static Condition draw(Dice dice) {
        return dice.oneIn(5) ? NONE : dice.oneOf(ALL);
    }

    /** Returns the filter with the names that the columns have now. */
    String filterFor(Layout layout) {
        String text = filter;
        for (Column column : columns) {
            text = text.replace("." + column.firstName(), "." + layout.name(column));
        }
        return text;
    }
}
