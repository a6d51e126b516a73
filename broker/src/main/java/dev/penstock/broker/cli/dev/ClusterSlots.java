package dev.penstock.broker.cli.dev;

/**
 * Finds the slots by which a cluster reads a database. A slot can have any name, and outlasts its cluster's downtime, so each one counts
 * unless it is known to belong to something else. Stateless.
 */
final class ClusterSlots {
    /** The {@code cluster_name} of the embedded Postgres of {@code penstock dev}, whose slot has the default name. */
    static final String EMBEDDED_SERVER = "penstock-dev";

    /** A source can be named so that its slot looks like that of a run, but only a run has a publication or a session of that name. */
    private static final String SLOTS = """
            select slot_name from pg_replication_slots s left join pg_stat_activity reader on reader.pid = s.active_pid
            where s.database = current_database() and plugin = 'pgoutput' and not temporary and slot_name <> '%s'
              and coalesce(reader.application_name like 'penstock:%%', %b)
              and not (slot_name ~ '^penstock_dev_[a-z0-9]+$' and (exists (select from pg_publication where pubname = slot_name)
                or exists (select from pg_stat_activity where application_name = slot_name)))
              and not (slot_name = 'penstock' and current_setting('cluster_name') = '%s')
            order by 1
            """;

    private ClusterSlots() {}

    /** Returns the query for the slots that a cluster reads now, or that nobody reads. */
    static String possible(String own) {
        return SLOTS.formatted(own, true, EMBEDDED_SERVER);
    }

    /** Returns the query for the slots that a cluster reads now. */
    static String active(String own) {
        return SLOTS.formatted(own, false, EMBEDDED_SERVER);
    }

    /** It has no statement that drops the slot, because a cluster that is only down would lose changes by it. */
    static String refusal(String slot) {
        return "use a database of your own for development and tests, such as an empty one with your migrations.\n"
                + "This one has the replication slot " + slot
                + ", so a cluster reads it, or may do so when it is up again."
                + " That cluster would deliver your test rows and jobs, and this node would get the real ones.\n"
                + "If the slot belongs to another program, start that one first. If its reader is gone for good, drop the slot.";
    }
}
