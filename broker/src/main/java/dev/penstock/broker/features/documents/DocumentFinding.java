package dev.penstock.broker.features.documents;

import dev.penstock.broker.http.bind.Doc;
import java.util.List;

/** Something that the database lacks for a tree of tables. */
public record DocumentFinding(
        Check check,

        @Doc("A definition with a finding that fails is refused.")
        Status status,

        @Doc("What was found and why it matters, for people.")
        String text,

        @Doc("The statements that fix it, if there are any.")
        List<String> sql) {

    public enum Check {
        TABLE,
        PUBLICATION,
        PRIVILEGE,
        ROW_SECURITY,
        INDEX,
        REPLICA_IDENTITY,
        QUERY,
        TIME_ZONE,
        LOCAL_TIME,
        KEY_SPELLING
    }

    public enum Status {
        FAIL,
        WARN
    }

    static DocumentFinding failure(Check check, String text, String... sql) {
        return new DocumentFinding(check, Status.FAIL, text, List.of(sql));
    }

    boolean fails() {
        return status == Status.FAIL;
    }

    String sentence() {
        return sql.isEmpty() ? text : text + ". Run: " + String.join("; ", sql);
    }
}
