package dev.penstock.broker.http.audit;

/** The parts of the audit trail. Each has files and a queue of its own, so that its entries displace only each other. */
public enum AuditKind {
    /** A change by a key with the scope {@code admin}. */
    ADMINISTRATIVE("changes.jsonl"),
    /** A change by any other key. */
    CLIENT("clients.jsonl"),
    /** A new token for a browser, by any key: a web application makes one for each page. */
    TOKEN("tokens.jsonl"),
    DENIAL("denials.jsonl");

    private final String file;

    AuditKind(String file) {
        this.file = file;
    }

    String file() {
        return file;
    }
}
