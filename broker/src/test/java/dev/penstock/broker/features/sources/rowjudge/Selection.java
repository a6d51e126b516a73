package dev.penstock.broker.features.sources.rowjudge;

import java.util.Set;

/**
 * What SQL says that a reader is to get.
 *
 * @param matching the numbers of the changes for which its condition is true
 * @param matchingBefore those for whose old row it is true
 */
record Selection(Reader reader, Ledger ledger, Set<Long> matching, Set<Long> matchingBefore) {
    /** Returns whether the change has one of the reader's actions, and comes after its start. */
    boolean concerns(Change change) {
        return change.table().equals(reader.wish.table().name())
                && reader.wish.actions().contains(change.action())
                && reader.beginsBefore(change, ledger.offset(change));
    }

    boolean selects(Change change) {
        return concerns(change) && matching.contains(change.number());
    }

    /** Returns whether the reader may get a delete although its condition does not select the change. */
    boolean mayRemove(Change change) {
        return reader.wish.removesUnmatched()
                && concerns(change)
                && !change.before().isMissingNode()
                && !matching.contains(change.number());
    }

    boolean mustRemove(Change change) {
        return mayRemove(change) && matchingBefore.contains(change.number());
    }

    /** Returns whether the change may come as an insert, because a row without a primary key begins to match. */
    boolean mayEnter(Change change) {
        return reader.wish.removesUnmatched()
                && !reader.wish.table().key().isPrimary()
                && change.isUpdate()
                && !matchingBefore.contains(change.number());
    }
}
