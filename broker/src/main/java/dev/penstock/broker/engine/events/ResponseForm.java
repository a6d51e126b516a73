package dev.penstock.broker.engine.events;

/** The forms of docs/internals/compact-form.md. */
public enum ResponseForm {
    PLAIN,
    /** Has the receipts of runs, and shortens the rows of one transaction. */
    COMPACT,
    /** Also shortens a row of another transaction, and allows larger receives. */
    COMPACT_2;
}
