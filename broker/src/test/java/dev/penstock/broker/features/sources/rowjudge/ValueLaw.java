package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.sources.rowjudge.Findings.Count;
import java.util.List;
import java.util.Map;

/**
 * Each value that a reader gets was the row's value at that commit, or is marked as absent. Nothing is absent if Postgres has sent the whole
 * old row. An excluded column never appears.
 */
record ValueLaw(Subject subject) {
    private static final int LARGE_CHARACTERS = 2_000;

    /** @param isRemoval whether it is a delete because of {@code remove_unmatched}, which needs only the key */
    void check(Delivery delivery, boolean isRemoval) {
        Change change = delivery.change();
        JsonNode event = delivery.event();
        checkSecret(change, event);
        compare(delivery, "value", delivery.record(), delivery.trueRow());
        compare(delivery, "old value", event.path("changes"), change.before());
        compare(delivery, "key", event.at("/metadata/key"), delivery.trueRow());
        delivery.trueRow().fieldNames().forEachRemaining(name -> {
            if (Column.named(name).filter(subject.history()::sends).isPresent()) {
                checkPresence(delivery, name, !isRemoval && subject.history().sendsWholeRows(change));
            }
        });
        if (event.has("metadata")
                && subject.history().table.key().isPrimary()
                && !event.at("/metadata/key").has("id")) {
            report("an event lacks its primary key", delivery, Violation.brief(event.path("metadata")));
        }
    }

    /** Takes any JSON that has left the node for this change. */
    void checkSecret(Change change, JsonNode json) {
        if (subject.history().hidesSecretAt(subject.ledger().offset(change))) {
            String text = json.toString();
            if (text.contains(Column.SECRET_PREFIX)
                    || text.contains('"' + Column.SECRET.firstName() + '"')
                    || text.contains('"' + Column.SECRET.secondName + '"')) {
                subject.report(Violation.Law.VALUES, "an excluded column appears", change, Violation.brief(json));
            }
        }
    }

    private void compare(Delivery delivery, String what, JsonNode got, JsonNode row) {
        for (Map.Entry<String, JsonNode> member : got.properties()) {
            String name = member.getKey();
            JsonNode value = member.getValue();
            if (!value.equals(row.path(name))) {
                report(
                        "the " + what + " " + fault(delivery, value),
                        delivery,
                        "%s is %s, and was %s"
                                .formatted(name, Violation.brief(value), Violation.brief(row.path(name))));
            }
        }
    }

    private String fault(Delivery delivery, JsonNode value) {
        if (value.isNull()) {
            return "is a false null";
        }
        boolean isNewer = subject.ledger().after(delivery.change()).stream()
                .anyMatch(later -> later.after().valueStream().anyMatch(value::equals));
        return isNewer ? "is newer than its event" : "is wrong";
    }

    private void checkPresence(Delivery delivery, String name, boolean isWhole) {
        Change change = delivery.change();
        boolean isChanged = !change.before().path(name).equals(change.after().path(name));
        JsonNode event = delivery.event();
        boolean isMarked = names(event.path("unchanged"), name) || names(event.at("/metadata/unread"), name);
        if (isMarked && isChanged) {
            report("a changed value is marked as unchanged", delivery, name);
        }
        if (!delivery.record().has(name)) {
            if (isWhole) {
                report("a value is absent in spite of FULL", delivery, name);
            } else if (delivery.isDelete() ? name.equals("id") : !isMarked && !isDroppedUnread(delivery, name)) {
                report("a value is absent without a mark", delivery, name + " in " + Violation.brief(event));
            }
        }
        boolean isNativeUpdate = delivery.action().equals("update") && event.has("metadata");
        if (isNativeUpdate && event.path("changes").has(name) && !isChanged) {
            report("changes has a column that is unchanged", delivery, name);
        } else if (isNativeUpdate
                && !event.path("changes").has(name)
                && !names(event.at("/metadata/changes_withheld"), name)
                && isChanged
                && (isWhole || name.equals("id"))) {
            report("changes lacks an old value that Postgres has sent", delivery, name);
        }
    }

    /** A bare row may leave out a large value that the source could not read because its column had been dropped by then. */
    private boolean isDroppedUnread(Delivery delivery, String name) {
        Change change = delivery.change();
        return names(subject.ledger().event(change).path("unchanged"), name)
                && subject.history().isDroppedAfter(Column.named(name).orElseThrow(), change);
    }

    private static boolean names(JsonNode list, String name) {
        return list.valueStream().anyMatch(one -> one.asText().equals(name));
    }

    /** Counts what an event of the stream contributes to the minimum counts. */
    void count(Delivery delivery) {
        Change change = delivery.change();
        Findings findings = subject.findings();
        if (subject.history().hidesSecretAt(subject.ledger().offset(change))) {
            findings.count(Count.EVENTS_WITHOUT_SECRET);
        }
        if (subject.history().sendsWholeRows(change)) {
            findings.count(Count.WHOLE_CHANGES);
        }
        for (Map.Entry<String, JsonNode> member : change.after().properties()) {
            JsonNode value = member.getValue();
            if (!change.isFull()
                    && Column.named(member.getKey())
                            .filter(Column.LARGE::contains)
                            .isPresent()
                    && value.equals(change.before().path(member.getKey()))
                    && value.toString().length() > LARGE_CHARACTERS) {
                countUnsent(change, member.getKey(), delivery.record().has(member.getKey()));
            }
        }
    }

    private void countUnsent(Change change, String name, boolean isPresent) {
        List<Change> later = subject.ledger().after(change);
        boolean lasts = !subject.history().isMigratedAfter(change)
                && later.stream()
                        .allMatch(one -> one.after()
                                        .path(name)
                                        .equals(change.after().path(name))
                                && one.after().path("id").equals(change.after().path("id")));
        subject.findings().count(Count.UNSENT_VALUES);
        if (isPresent) {
            subject.findings().count(Count.UNSENT_VALUES_PRESENT);
        }
        if (lasts) {
            subject.findings().count(Count.LASTING_VALUES);
        }
        if (lasts && isPresent) {
            subject.findings().count(Count.LASTING_VALUES_PRESENT);
        }
    }

    private void report(String kind, Delivery delivery, String found) {
        subject.report(Violation.Law.VALUES, kind, delivery.change(), found);
    }
}
