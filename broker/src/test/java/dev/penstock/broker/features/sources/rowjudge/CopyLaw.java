package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.features.sources.rowjudge.Findings.Count;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * A consumer that keeps rows by {@code metadata.key}, and keeps a value that an update lacks, ends equal to the query. The exceptions are the
 * rows for which it has a dead letter, those that have not changed since its start, and the values that a migration has rewritten.
 */
record CopyLaw(Subject subject, Selection selection, Inbox inbox) {
    /** The law says nothing if rows have no key, or if a migration may have moved them into or out of the condition. */
    boolean applies() {
        Wish wish = selection.reader().wish;
        return wish.canKeepRows()
                && wish.condition().columns().stream().noneMatch(subject.history()::isRewritten)
                && subject.ledger().changesOf(wish.table()).stream()
                        .allMatch(change -> subject.ledger()
                                .event(change)
                                .at("/metadata/key")
                                .isObject());
    }

    void check(List<JsonNode> query) {
        Map<JsonNode, Map<Column, JsonNode>> kept = new HashMap<>();
        inbox.deliveries.forEach(delivery -> apply(delivery, kept));
        Set<JsonNode> exempt = idsWithDeadLetters();
        for (JsonNode row : query) {
            Change last = subject.ledger().writerOf(row).orElseThrow();
            Map<Column, JsonNode> copy =
                    kept.remove(subject.ledger().event(last).at("/metadata/key"));
            if (exempt.contains(row.path("id")) || !selection.concerns(last)) {
                continue;
            }
            if (copy == null) {
                subject.report(Violation.Law.COPIES, "the copy lacks a row", last, "no row with its key");
            } else {
                compare(row, copy, last);
            }
        }
        kept.forEach((key, copy) -> {
            if (!exempt.contains(key.path("id"))) {
                subject.report(
                        Violation.Law.COPIES,
                        "the copy keeps a row that the query lacks",
                        "  found:  the version " + copy.get(Column.VERSION) + " of " + key);
            }
        });
    }

    private static void apply(Delivery delivery, Map<JsonNode, Map<Column, JsonNode>> kept) {
        JsonNode key = delivery.event().at("/metadata/key");
        Map<Column, JsonNode> earlier =
                kept.remove(formerKey(key, delivery.event().path("changes")));
        if (!delivery.isDelete()) {
            Map<Column, JsonNode> row = new EnumMap<>(Column.class);
            if (earlier != null && delivery.action().equals("update")) {
                row.putAll(earlier);
            }
            row.putAll(byColumn(delivery.record()));
            kept.put(key, row);
        }
    }

    private static JsonNode formerKey(JsonNode key, JsonNode changes) {
        ObjectNode former = Api.JSON.createObjectNode();
        key.properties()
                .forEach(member -> former.set(
                        member.getKey(),
                        changes.has(member.getKey()) ? changes.get(member.getKey()) : member.getValue()));
        return former;
    }

    private static Map<Column, JsonNode> byColumn(JsonNode row) {
        Map<Column, JsonNode> values = new EnumMap<>(Column.class);
        row.properties()
                .forEach(member ->
                        Column.named(member.getKey()).ifPresent(column -> values.put(column, member.getValue())));
        return values;
    }

    private Set<JsonNode> idsWithDeadLetters() {
        Set<JsonNode> ids = new HashSet<>();
        for (Change change : subject.ledger().changes) {
            if (inbox.deadLetter(change).isPresent()) {
                ids.add(change.before().path("id"));
                ids.add(change.after().path("id"));
                subject.ledger()
                        .after(change)
                        .forEach(later -> ids.add(later.after().path("id")));
            }
        }
        return ids;
    }

    /** After a migration the source may be unable to read the large values of a row, which a consumer that is new to the row then lacks. */
    private void compare(JsonNode row, Map<Column, JsonNode> copy, Change last) {
        TableHistory history = subject.history();
        subject.findings().count(Count.COMPARED_ROWS);
        byColumn(row).forEach((column, value) -> {
            JsonNode got = copy.getOrDefault(column, Api.JSON.missingNode());
            boolean isExcused = !history.sends(column)
                    || history.isRewritten(column)
                    || (got.isMissingNode()
                            && (Column.LARGE.contains(column) || column == Column.SECRET)
                            && history.maySeemMigratedAfter(last));
            if (!isExcused && !got.equals(value)) {
                subject.report(
                        Violation.Law.COPIES,
                        got.isMissingNode() ? "the copy lacks a value" : "the copy has another value",
                        last,
                        "%s is %s, and %s in the query"
                                .formatted(column.firstName(), Violation.brief(got), Violation.brief(value)));
            }
        });
    }
}
