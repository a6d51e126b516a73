package dev.penstock.broker.features.sources.rowjudge;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A drawn reader. It accepts no risk.
 *
 * @param where the condition with the names that the columns have when the reader is created
 */
record Wish(
        Table table,
        Condition condition,
        String where,
        List<String> actions,
        Format format,
        boolean removesUnmatched,
        boolean isFromEarliest,
        Cure cure) {
    enum Format {
        NATIVE,
        ROW
    }

    /** What the user does if the reader is refused because it needs old values. */
    enum Cure {
        NONE,
        ROUTE,
        SQL
    }

    static Wish draw(Dice dice, Layout layout) {
        Condition condition = Condition.draw(dice);
        List<String> actions;
        if (condition.topic() == Condition.Topic.OLD_VALUES) {
            actions = List.of("update");
        } else {
            actions = dice.oneIn(4) ? List.of("insert", "update") : List.of("insert", "update", "delete");
        }
        return new Wish(
                layout.table,
                condition,
                condition.filterFor(layout),
                actions,
                dice.oneIn(3) ? Format.ROW : Format.NATIVE,
                actions.contains("delete") && !condition.equals(Condition.NONE) && dice.oneIn(2),
                !dice.oneIn(3),
                dice.oneOf(List.of(Cure.values())));
    }

    /** Returns whether its messages are enough to keep the rows that its condition selects. */
    boolean canKeepRows() {
        return format == Format.NATIVE && actions.contains("delete") && (where.isEmpty() || removesUnmatched);
    }

    Map<String, Object> filter() {
        Map<String, Object> filter = new LinkedHashMap<>();
        filter.put("tables", List.of(table.qualifiedName()));
        filter.put("actions", actions);
        if (!where.isEmpty()) {
            filter.put("where", where);
        }
        return filter;
    }

    Map<String, Object> request(String name, String stream) {
        Map<String, Object> request = new LinkedHashMap<>(Map.of("name", name, "stream", stream, "filter", filter()));
        request.put("start", isFromEarliest ? "earliest" : "latest");
        if (format == Format.ROW) {
            request.put("transform", Map.of("format", "row"));
        }
        if (removesUnmatched) {
            request.put("remove_unmatched", true);
        }
        return request;
    }

    @Override
    public String toString() {
        return "%s of %s%s%s, from the %s offset"
                .formatted(
                        format,
                        actions,
                        where.isEmpty() ? "" : " where " + where,
                        removesUnmatched ? ", with remove_unmatched" : "",
                        isFromEarliest ? "earliest" : "latest");
    }
}
