package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.sources.rowjudge.Findings.Count;

/**
 * A reader gets just the changes that its condition selects in SQL, as messages or as dead letters. With {@code remove_unmatched} it also gets
 * a delete for each row that leaves, and may get one for a row that it never had. A dead letter needs a value that the event lacks.
 */
record SelectionLaw(Subject subject, Selection selection, Inbox inbox) {
    void check() {
        inbox.withoutChange.forEach(message -> subject.report(
                Violation.Law.SELECTION, "a message has no change", "  found:  " + Violation.brief(message)));
        inbox.deliveries.forEach(this::checkDelivery);
        for (Change change : subject.ledger().changes) {
            inbox.deadLetter(change).ifPresent(letter -> checkDeadLetter(change, letter));
            if (inbox.has(change)) {
                continue;
            }
            if (selection.mustRemove(change)) {
                report("a row leaves without a delete", change, "no message and no dead letter");
            } else if (selection.selects(change) && mayPassOver(change)) {
                subject.findings().count(Count.PASSED_OVER_UPDATES);
            } else if (selection.selects(change)) {
                report("a selected " + change.action() + " is missed", change, "no message and no dead letter");
            }
        }
    }

    private void checkDelivery(Delivery delivery) {
        Change change = delivery.change();
        if (!selection.selects(change)) {
            if (!delivery.isDelete() || !selection.mayRemove(change)) {
                report(
                        "an unselected " + change.action() + " is delivered",
                        change,
                        Violation.brief(delivery.record()));
            }
        } else if (delivery.action().equals(change.action())
                || (delivery.action().equals("insert") && selection.mayEnter(change))) {
            subject.findings().count(Count.DELIVERED_CHANGES);
        } else {
            report(
                    "a selected " + change.action() + " comes as " + delivery.action(),
                    change,
                    Violation.brief(delivery.record()));
        }
    }

    private void checkDeadLetter(Change change, JsonNode letter) {
        subject.findings().count(Count.DEAD_LETTERS);
        Wish wish = selection.reader().wish;
        boolean needsNoValue = wish.where().isEmpty() && wish.format() == Wish.Format.NATIVE;
        boolean hasAllValues =
                change.before().isMissingNode() || subject.history().sendsWholeRows(change);
        if (!selection.concerns(change)
                || needsNoValue
                || (hasAllValues && !subject.history().mayHaveDoubts())) {
            report(
                    "a dead letter has no cause",
                    change,
                    letter.path("reason").asText() + ": "
                            + letter.path("last_error").asText());
        }
    }

    /** A bare row cannot say that it lacks a value, so its reader may get only a later change of the row. */
    private boolean mayPassOver(Change change) {
        return selection.reader().wish.format() == Wish.Format.ROW
                && change.isUpdate()
                && !subject.ledger().event(change).at("/metadata/unread").isEmpty()
                && subject.ledger().after(change).stream().anyMatch(inbox::has);
    }

    private void report(String kind, Change change, String found) {
        Condition.Topic topic = selection.reader().wish.condition().topic();
        subject.report(Violation.Law.SELECTION, kind + ", with a condition on " + topic, change, found);
    }
}
