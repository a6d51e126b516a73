package dev.penstock.replicator.doctor;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.storage.model.TablePattern;
import java.util.List;

/**
 * Requested settings of a source.
 *
 * @param cluster cluster in application_name; empty to accept the reader of any cluster
 * @param tables names and patterns of the tables that are to be published; may be empty
 * @param walSenderTimeoutMillis value that Penstock sets on its replication connection
 */
public record Target(
        String host,
        String user,
        String slot,
        String publication,
        List<String> tables,
        String cluster,
        long walSenderTimeoutMillis,
        SettingValues options) {

    public Target {
        tables = tables.stream().map(TablePattern::normalized).toList();
    }

    /** True if the slot's reader belongs to this cluster. */
    boolean isOurs(String applicationName) {
        return applicationName.startsWith("penstock:" + (cluster.isEmpty() ? "" : cluster + ":"));
    }
}
