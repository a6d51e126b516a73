package dev.penstock.broker.engine.planning;

/**
 * Keeps what a document had before an event from a token that begins at a time. The event has the time at which it was built, so the change
 * behind it may be older than the token. Stateless.
 */
public final class FormerDocuments {

    private FormerDocuments() {}

    /** Returns an update without its old values, and a delete with only its key. */
    public static GroupEvent hiddenIn(GroupEvent event) {
        return switch (event.batch().columns().action(event.index())) {
            case UPDATE -> {
                ChangedRow row = new ChangedRow(event.batch(), event.index());
                yield row.changedColumns().isEmpty() ? event : event.replacedBy(row.withholding(row.changedColumns()));
            }
            case DELETE -> {
                ChangedRow row = new ChangedRow(event.batch(), event.index());
                yield event.replacedBy(row.asDelete(row::identifies));
            }
            default -> event;
        };
    }
}
