package dev.penstock.storage.model;

import java.util.ArrayList;
import java.util.List;

/**
 * What the cluster knows about the values of a source that do not fit into an event.
 *
 * @param omitsByDefault true for a source that was created at {@link Feature#LARGE_VALUES} or later. Any other stops at such a value, unless its
 *     setting says otherwise
 * @param hasNewDefaults true for a source that was created at {@link Feature#WHOLE_ROWS} or later. The source of the nodes' configuration
 *     has no stored settings, so this decides about those that the configuration leaves out
 * @param recent the columns of which a value was left out, the newest last
 */
public record LargeValues(boolean omitsByDefault, boolean hasNewDefaults, List<Omitted> recent) {

    /** The limit of {@link #recent}. */
    public static final int MAX_COLUMNS = 20;

    public static final LargeValues OF_OLD_SOURCE = new LargeValues(false, false, List.of());
    public static final LargeValues OF_NEW_SOURCE = new LargeValues(true, false, List.of());

    /**
     * The last value of a column that was left out.
     *
     * @param table is empty for a logical message
     */
    public record Omitted(String table, String column, long bytes, long wallMillis) {}

    public LargeValues {
        recent = List.copyOf(recent);
    }

    public LargeValues withNewDefaults() {
        return new LargeValues(omitsByDefault, true, recent);
    }

    public LargeValues with(Omitted newest) {
        List<Omitted> all = new ArrayList<>(recent);
        all.removeIf(one -> one.table.equals(newest.table) && one.column.equals(newest.column));
        all.add(newest);
        return new LargeValues(
                omitsByDefault, hasNewDefaults, all.subList(Math.max(0, all.size() - MAX_COLUMNS), all.size()));
    }
}
