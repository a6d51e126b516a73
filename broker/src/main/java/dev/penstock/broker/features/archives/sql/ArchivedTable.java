package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.model.TableVersion;
import java.util.List;

/**
 * The events of one table within a range of an archive. Offsets are as clients know them.
 *
 * @param files the names of the files with the events, of which there is at least one
 * @param version has the columns of the result
 */
public record ArchivedTable(List<String> files, long first, long end, List<Era> eras, TableVersion version) {

    /** The offsets between which the table had one version. */
    record Era(TableVersion version, long first, long end) {}
}
