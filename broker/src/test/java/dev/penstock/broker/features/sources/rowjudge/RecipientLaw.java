package dev.penstock.broker.features.sources.rowjudge;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.broker.features.sources.rowjudge.Findings.Count;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * A reader sees nothing beside its filter. It gets no event of a table that it did not name, and no existing row that it did not ask for. Of
 * an old row that it did not select, it gets only the columns of its condition. Its consumer sees no event that the filter could not decide.
 * A token begins at its creation, and a page that renews it misses nothing. Who includes some columns gets no context.
 */
record RecipientLaw(Subject subject, Selection selection) {

    void check(Inbox inbox) {
        inbox.deliveries.stream()
                .filter(delivery -> delivery.event().has("metadata"))
                .forEach(this::checkEvent);
        inbox.withoutChange.stream().filter(message -> message.has("metadata")).forEach(this::checkAsked);
        for (JsonNode letter : selection.reader().listedByConsumer) {
            if (letter.path("reason").asText().equals("filter_failed")) {
                subject.findings().count(Count.UNDECIDED_LETTERS);
                if (letter.has("event")) {
                    report("a consumer sees an undecided event", letter);
                }
            }
        }
    }

    void check(Page page) {
        Set<Long> got = new HashSet<>();
        for (JsonNode event : page.events) {
            subject.findings().count(Count.EVENTS_OF_TOKENS);
            Optional<Change> change = subject.ledger().atOffsetOf(event);
            if (change.isEmpty() || !selection.matching().contains(change.get().number())) {
                report("a token shows an unselected event", event);
            } else if (change.get().number() <= page.lastChangeBefore) {
                report("a token shows a change from before its creation", event);
            } else {
                got.add(change.get().number());
                checkEvent(new Delivery(change.get(), event));
            }
        }
        for (Change change : subject.ledger().changesOf(wish().table())) {
            if (!selection.matching().contains(change.number())
                    || !wish().actions().contains(change.action())) {
                continue;
            }
            if (change.number() <= page.lastChangeBefore) {
                subject.findings().count(Count.CHANGES_BEFORE_TOKENS);
            } else if (!got.contains(change.number()) && isDecidable(change)) {
                subject.report(Violation.Law.RECIPIENTS, "a page misses a change", change, "no event");
            }
        }
    }

    /** A token withholds what it cannot decide, and all events in which a migration has moved a column of its condition. */
    private boolean isDecidable(Change change) {
        return wish().where().isEmpty()
                || (change.before().isMissingNode()
                        && wish().condition().columns().isEmpty());
    }

    /** Takes the messages of a group that has named a table and included its key, and has asked for nothing else. */
    static void checkPartner(Subject subject, List<JsonNode> messages) {
        for (JsonNode event : messages) {
            subject.findings().count(Count.EVENTS_WITHOUT_CONTEXT);
            checkAsked(subject, event);
            if (event.toString().contains(Database.STAFF)) {
                report(subject, "a reader of some columns gets the context", event);
            }
        }
    }

    private void checkEvent(Delivery delivery) {
        checkAsked(delivery.event());
        // Without the whole old row an event has only the old key, by which a reader finds a row that it may have.
        if (delivery.action().equals("update")
                && wish().condition().topic() != Condition.Topic.OLD_VALUES
                && subject.history().sendsWholeRows(delivery.change())) {
            checkOldValues(delivery);
        }
    }

    private void checkOldValues(Delivery delivery) {
        JsonNode event = delivery.event();
        boolean withholds = event.path("metadata").has("changes_withheld");
        boolean isSure = !subject.history().mayHaveDoubts();
        if (selection.matchingBefore().contains(delivery.change().number())) {
            if (withholds && isSure) {
                report("the old values of a selected row are withheld", event);
            }
            return;
        }
        if (withholds) {
            subject.findings().count(Count.ENTERED_ROWS);
        }
        event.path("changes").fieldNames().forEachRemaining(name -> {
            boolean isNamed = name.equals("id")
                    ? wish().where().contains("record.id") || !isSure
                    : Column.named(name)
                            .filter(wish().condition().columns()::contains)
                            .isPresent();
            if (!isNamed) {
                report("an old value of an unselected row is shown", event);
            }
        });
    }

    private void checkAsked(JsonNode event) {
        checkAsked(subject, event);
    }

    /** The name of a partition begins with that of its table. */
    private static void checkAsked(Subject subject, JsonNode event) {
        if (!event.at("/metadata/table")
                .asText()
                .startsWith(subject.history().table.name())) {
            report(subject, "a reader gets a table that it did not name", event);
        }
        if (event.path("action").asText().equals("read")) {
            report(subject, "a reader gets a row that it did not ask for", event);
        }
    }

    private Wish wish() {
        return selection.reader().wish;
    }

    private void report(String kind, JsonNode found) {
        report(subject, kind, found);
    }

    private static void report(Subject subject, String kind, JsonNode found) {
        subject.report(Violation.Law.RECIPIENTS, kind, "  found:  " + Violation.brief(found));
    }
}
