package dev.penstock.broker.features.archives.sql;

import dev.penstock.storage.model.TableVersion;
import java.util.List;

/**
 * The events that a name stands for within a range of an archive. Offsets are as clients know them.
 *
 * @param files the names of the files with the events, of which there is at least one
 * @param parts the partitions, or the tables that have had the name. The first one gives the columns their order.
 * @param lacks why the stream has not got all changes, in words that can follow "because"
 */
public record ArchivedTable(List<String> files, long first, long end, List<Part> parts, List<String> lacks) {

    /**
     * @param last its names say which column of the result a column of this table is
     * @param eras at least one, which can be empty
     */
    record Part(TableVersion last, List<Era> eras) {}

    /** The offsets between which the events with the name of a version have that version. */
    record Era(TableVersion version, long first, long end) {}
}
