package dev.penstock.client;

import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Settings of a new group. The server has a default for each of them. Immutable. */
public final class GroupSpec {

    private final Map<String, Object> members;
    private final Map<String, Object> filter;

    private GroupSpec(Map<String, Object> members, Map<String, Object> filter) {
        this.members = members;
        this.filter = filter;
    }

    /** Group with the server's defaults: gets all new events of the default stream. */
    public static GroupSpec named(String name) {
        return new GroupSpec(Map.of("name", name), Map.of());
    }

    public GroupSpec on(String stream) {
        return with("stream", stream);
    }

    public GroupSpec from(StartAt position) {
        return with("start", position.toJson());
    }

    /** Delivers only the events before this position. The group has then {@linkplain GroupInfo#state finished}. */
    public GroupSpec until(StartAt position) {
        return with("until", position.toJson());
    }

    public GroupSpec visibleAfter(Duration timeout) {
        return with("visibility_timeout", Json.duration(timeout));
    }

    /** Hides each event for this time before its first delivery. */
    public GroupSpec delayedBy(Duration delay) {
        return with("delay", Json.duration(delay));
    }

    public GroupSpec atMostDelivered(int times) {
        return with("max_deliveries", times);
    }

    /** Delays a message after a failed delivery, at first by {@code first} and at most by {@code max}; a first of zero = off. */
    public GroupSpec backingOff(Duration first, Duration max) {
        return with("backoff", Json.duration(first)).with("max_backoff", Json.duration(max));
    }

    /** Limits the rate of deliveries; 0 = unlimited. */
    public GroupSpec atMostPerSecond(double messages) {
        return with("max_rate", messages);
    }

    /** Makes receives wait while this many messages are leased; 0 = unlimited. */
    public GroupSpec atMostInFlight(int messages) {
        return with("max_in_flight", messages);
    }

    /** @param group group that receives the dead letters as messages; by default they are kept */
    public GroupSpec deadLettersTo(String group) {
        return with("dead_letter_group", group);
    }

    /** Delivers the changes of each row in order. That is the default of a new group, but this also refuses an existing one without an order. */
    public GroupSpec inOrder() {
        return with("ordering", "key");
    }

    /** Delivers a change without waiting for the earlier ones of its row, so an old state of a row can come after a newer one. */
    public GroupSpec inAnyOrder() {
        return with("ordering", "none");
    }

    /**
     * Delivers changes with the same values in these columns in order, such as all orders of a customer.
     *
     * @param table {@code schema.table}; other tables are ordered by row
     */
    public GroupSpec inOrderOf(String table, List<String> columns) {
        Map<String, Object> tables = new LinkedHashMap<>();
        if (members.get("key_columns") instanceof Map<?, ?> before) {
            before.forEach((name, of) -> tables.put(String.valueOf(name), of));
        }
        tables.put(table, List.copyOf(columns));
        return inOrder().with("key_columns", tables);
    }

    /** Delivers only the newest version of each row, and no deletes or truncates. */
    public GroupSpec ofNewestRows() {
        return with("mode", "rows");
    }

    /** Makes retention keep the events that this group has not acknowledged, up to the stream's limit for that. */
    public GroupSpec holdingTheLog() {
        return with("retention", "hold");
    }

    /**
     * Also delivers the existing rows of the selected tables, as events with the action read: starts a backfill of each
     * table. No other group, webhook or live stream gets them.
     */
    public GroupSpec withExistingRows() {
        return with("backfill", true);
    }

    /** The same as {@link #withExistingRows}. */
    public GroupSpec withExistingRowsExclusively() {
        return with("exclusive_backfill", true);
    }

    /** Like {@link #withExistingRows}, but the rows come only as quickly as the group takes them, so new changes do not wait. */
    public GroupSpec withExistingRowsPaced() {
        return with("paced_backfill", true);
    }

    /** @param names {@code schema.table} or a pattern such as {@code tenant_*.orders}; empty = all */
    public GroupSpec ofTables(List<String> names) {
        return withFilter("tables", List.copyOf(names));
    }

    /** @param names such as insert; empty = all */
    public GroupSpec ofActions(List<String> names) {
        return withFilter("actions", List.copyOf(names));
    }

    /** Delivers only events for which this filter is true, such as {@code record.amount > 100}. */
    public GroupSpec matching(String expression) {
        return withFilter("where", expression);
    }

    public GroupSpec transformedBy(Transform transform) {
        return with("transform", transform);
    }

    /** Accepts the present causes of these limitations, such as {@code missing_old_values}. The node refuses a group with any other. */
    public GroupSpec accepting(String... risks) {
        return with("accept", List.of(risks));
    }

    /** Makes it the group of the stream of this name in Prisma Pulse's client. It must select exactly one table. */
    public GroupSpec forPulse() {
        return with("delivery", "pulse");
    }

    /** Adds the settings of a change. */
    public GroupSpec with(GroupUpdate settings) {
        Map<String, Object> all = new LinkedHashMap<>(members);
        all.putAll(settings.toJson());
        return new GroupSpec(all, filter);
    }

    private GroupSpec with(String member, Object value) {
        return new GroupSpec(added(members, member, value), filter);
    }

    private GroupSpec withFilter(String part, Object value) {
        return new GroupSpec(members, added(filter, part, value));
    }

    private static Map<String, Object> added(Map<String, Object> to, String name, Object value) {
        Map<String, Object> copy = new LinkedHashMap<>(to);
        copy.put(name, value);
        return copy;
    }

    @Nullable
    Object stream() {
        return members.get("stream");
    }

    Map<String, Object> filter() {
        return filter;
    }

    Map<String, Object> toJson() {
        return filter.isEmpty() ? members : added(members, "filter", filter);
    }

    /** Filter as JSON, without empty members. */
    static Map<String, Object> filter(List<String> tables, List<String> actions, @Nullable String where) {
        Map<String, Object> filter = new LinkedHashMap<>();
        if (!tables.isEmpty()) {
            filter.put("tables", tables);
        }
        if (!actions.isEmpty()) {
            filter.put("actions", actions);
        }
        if (where != null && !where.isEmpty()) {
            filter.put("where", where);
        }
        return filter;
    }
}
