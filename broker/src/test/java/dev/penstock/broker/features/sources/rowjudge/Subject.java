package dev.penstock.broker.features.sources.rowjudge;

/** A reader of one table, or the stream itself, about which the laws report. */
record Subject(long seed, Findings findings, Ledger ledger, TableHistory history, String reader) {
    void report(Violation.Law law, String kind, Change change, String found) {
        report(law, kind, "  change: " + change + "\n  found:  " + found);
    }

    void report(Violation.Law law, String kind, String lines) {
        findings.add(new Violation(seed, law, kind, "  table:  " + history + "\n  reader: " + reader + "\n" + lines));
    }
}
