package dev.penstock.storage.model;

import java.util.List;

/**
 * Settings of a source that an operator adds while the cluster runs. The machine reads only database, slot and
 * publication: they identify the source and never change once it was connected.
 *
 * @param url address and role, never with a password
 * @param tables {@code schema.table} each, to create a missing publication from
 * @param numeric form of numeric values; below feature level 5 also that of bigint values, if it was chosen
 * @param passwordFile name of a file that each node has; may be empty
 * @param password encrypted by the proposing node; may be empty
 */
public record SourceSetup(
        String url,
        String database,
        String slot,
        String publication,
        List<String> tables,
        String numeric,
        String passwordFile,
        byte[] password) {

    public SourceSetup {
        tables = List.copyOf(tables);
    }

    @Override
    public String toString() {
        return "SourceSetup[" + url + ", slot " + slot + ", publication " + publication + "]";
    }
}
