package dev.penstock.storage.model;

import java.util.List;
import java.util.Map;

/**
 * What the catalog of Postgres says about a source beside its publication. It is not stored.
 *
 * @param unnamedTables those that the publication lists by name, and that the source drops because its definition does not name them
 * @param excluded the present names and numbers of the excluded columns, in the tables that the definition names for them
 * @param unreadable by table, why the source cannot read the large values that an update has not changed
 */
public record CaptureFacts(List<String> unnamedTables, List<ExcludedColumn> excluded, Map<String, String> unreadable) {

    public static final CaptureFacts NONE = new CaptureFacts(List.of(), List.of(), Map.of());
}
