package dev.penstock.replicator.doctor;

import java.util.List;

/**
 * Remedy for a finding.
 *
 * @param text manual steps beside or instead of the SQL; may be empty
 * @param sql statements, to be run in this order
 * @param safe true if the statements only add something: they restart and drop nothing, and break no statement of the
 *     application
 * @param runnable true if the statements are complete and lose nothing of a source, so that Penstock runs them when a person asks
 *     for them. Safe statements are runnable
 */
public record Fix(String text, List<String> sql, boolean safe, boolean runnable) {

    /** Applies settings of ALTER SYSTEM that need no restart. */
    static final String RELOAD = "SELECT pg_reload_conf()";

    static final Fix NONE = new Fix("", List.of(), false);

    public Fix {
        sql = List.copyOf(sql);
    }

    public Fix(String text, List<String> sql, boolean safe) {
        this(text, sql, safe, safe);
    }

    /** Fix that has a price, such as more WAL, which its text names. */
    static Fix onRequest(String text, List<String> sql) {
        return new Fix(text, sql, false, true);
    }

    static Fix safe(String... sql) {
        return new Fix("", List.of(sql), true);
    }

    /** Fix that a person has to decide on. */
    static Fix byHand(String text, String... sql) {
        return new Fix(text, List.of(sql), false);
    }
}
