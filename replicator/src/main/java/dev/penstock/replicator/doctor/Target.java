package dev.penstock.replicator.doctor;

import dev.penstock.storage.model.TablePattern;
import java.util.List;

/**
 * Requested settings of a source.
 *
 * @param cluster cluster in application_name; empty to accept the reader of any cluster
 * @param tables names and patterns of the tables that are to be published; may be empty
 * @param walSenderTimeoutMillis value that Penstock sets on its replication connection
 * @param bigintsAsNumbers true if events have every bigint as a JSON number
 * @param acceptsDecodingBugs true if an old minor release is only a warning
 */
public record Target(
        String host,
        String user,
        String slot,
        String publication,
        List<String> tables,
        String cluster,
        long walSenderTimeoutMillis,
        boolean bigintsAsNumbers,
        boolean acceptsDecodingBugs) {

    /** Target whose events have bigints as JSON numbers, the default. */
    public Target(
            String host,
            String user,
            String slot,
            String publication,
            List<String> tables,
            String cluster,
            long walSenderTimeoutMillis) {
        this(host, user, slot, publication, tables, cluster, walSenderTimeoutMillis, true, false);
    }

    public Target {
        tables = tables.stream().map(TablePattern::normalized).toList();
    }

    /** True if the slot's reader belongs to this cluster. */
    boolean isOurs(String applicationName) {
        return applicationName.startsWith("penstock:" + (cluster.isEmpty() ? "" : cluster + ":"));
    }
}
