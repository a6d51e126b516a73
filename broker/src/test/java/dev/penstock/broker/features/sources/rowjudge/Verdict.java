package dev.penstock.broker.features.sources.rowjudge;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Optional;

/** Holds the laws against the record of the trigger, when the source and all readers have finished. */
record Verdict(long seed, Findings findings, Database database, Ledger ledger) {
    void judgeStream(TableHistory history) {
        ValueLaw values = new ValueLaw(new Subject(seed, findings, ledger, history, "the stream itself"));
        for (Change change : ledger.changesOf(history.table)) {
            Delivery delivery = new Delivery(change, ledger.event(change));
            values.check(delivery, false);
            values.count(delivery);
        }
    }

    void judgePartner(Reader partner, TableHistory history) {
        RecipientLaw.checkPartner(
                new Subject(seed, findings, ledger, history, "a group that includes the key"), partner.messages);
    }

    void judge(Reader reader, Optional<Page> page, TableHistory history) throws SQLException, IOException {
        Wish wish = reader.wish;
        Subject subject = new Subject(seed, findings, ledger, history, reader.toString());
        Selection selection = new Selection(
                reader,
                ledger,
                database.selected(wish.table(), wish.condition()),
                database.selectedBefore(wish.table(), wish.condition()));
        Inbox inbox = new Inbox(selection);

        ValueLaw values = new ValueLaw(subject);
        inbox.deliveries.forEach(
                delivery -> values.check(delivery, delivery.isDelete() && selection.mayRemove(delivery.change())));
        for (Change change : ledger.changes) {
            inbox.deadLetter(change).ifPresent(letter -> values.checkSecret(change, letter));
        }
        new SelectionLaw(subject, selection, inbox).check();
        RecipientLaw recipients = new RecipientLaw(subject, selection);
        recipients.check(inbox);
        page.ifPresent(recipients::check);
        CopyLaw copies = new CopyLaw(subject, selection, inbox);
        if (copies.applies()) {
            copies.check(database.rows(wish.table(), wish.condition()));
        }
    }
}
