package dev.penstock.broker.features.sources.judge;

import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/** What a reader asks for. */
record Wish(Kind kind, List<String> actions, Condition condition, String mode, boolean isOrdered, Audience audience) {
    static final List<String> ALL = List.of("read", "insert", "update", "delete");

    enum Kind {
        GROUP,
        WEBHOOK,
        MIRROR,
        DOCUMENTS,
        TIMER
    }

    enum Audience {
        SHARED,
        EXCLUSIVE,
        PACED
    }

    /** A state only changes from open to paid, so the SQL finds at the end the rows that the filter has selected all the time. */
    enum Condition {
        NONE("", "true"),
        CONSTANT("record.kind == 1", "kind = 1"),
        NEW_VALUE("record.state == `open`", "state = 'open'"),
        OLD_VALUE("action != `update` or changes.state == `open`", "true"),
        CHANGED("not has(changes.v)", "true");

        final String filter;
        final String sql;

        Condition(String filter, String sql) {
            this.filter = filter;
            this.sql = sql;
        }
    }

    static Wish of(Kind kind, List<String> actions) {
        return new Wish(kind, actions, Condition.NONE, "changes", true, Audience.EXCLUSIVE);
    }

    static Wish draw(Kind kind, SplittableRandom random) {
        if (kind == Kind.TIMER) {
            return of(kind, List.of("insert"));
        }
        if (kind == Kind.MIRROR || random.nextInt(5) == 0) {
            return of(kind, ALL);
        }
        List<String> actions = Stream.concat(
                        Stream.of("read"), ALL.stream().skip(1).filter(any -> random.nextBoolean()))
                .toList();
        return new Wish(
                kind,
                actions,
                Story.pick(random, List.of(Condition.values())),
                !actions.contains("delete") && random.nextBoolean() ? "rows" : "changes",
                random.nextBoolean(),
                Story.pick(random, List.of(Audience.values())));
    }

    boolean takes(String action) {
        return actions.contains(action);
    }

    boolean getsEachUpdate() {
        return takes("update") && condition != Condition.OLD_VALUE && condition != Condition.CHANGED;
    }
}
