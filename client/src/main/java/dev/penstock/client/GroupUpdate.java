package dev.penstock.client;

import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Change of a group. Settings that are not given stay the same. Immutable. */
public final class GroupUpdate {

    private final Map<String, Object> members;

    private GroupUpdate(Map<String, Object> members) {
        this.members = members;
    }

    public static GroupUpdate none() {
        return new GroupUpdate(Map.of());
    }

    public boolean isNone() {
        return members.isEmpty();
    }

    public GroupUpdate visibleAfter(Duration timeout) {
        return with("visibility_timeout", Json.duration(timeout));
    }

    /** Delivers the changes of each row in order from now on. The group keeps its messages. */
    public GroupUpdate inOrder() {
        return with("ordering", "key");
    }

    /** Says that a group without order is meant to have none. The order of a group cannot be switched off. */
    public GroupUpdate inAnyOrder() {
        return with("ordering", "none");
    }

    /** Sets the age at which a queue deletes a message that nobody has received; zero = never. */
    public GroupUpdate keepingMessagesFor(Duration retention) {
        return with("message_retention", retention.isZero() ? "" : Json.duration(retention));
    }

    /** Hides each event for this time before its first delivery; zero = no delay. */
    public GroupUpdate delayedBy(Duration delay) {
        return with("delay", Json.duration(delay));
    }

    /** @param times 0 = unlimited */
    public GroupUpdate atMostDelivered(int times) {
        return with("max_deliveries", times);
    }

    /** Delays a message after a failed delivery, at first by {@code first} and at most by {@code max}; a first of zero = off. */
    public GroupUpdate backingOff(Duration first, Duration max) {
        return with("backoff", Json.duration(first)).with("max_backoff", Json.duration(max));
    }

    /** Limits the rate of deliveries; 0 = unlimited. */
    public GroupUpdate atMostPerSecond(double messages) {
        return with("max_rate", messages);
    }

    /** Makes receives wait while this many messages are leased; 0 = unlimited. */
    public GroupUpdate atMostInFlight(int messages) {
        return with("max_in_flight", messages);
    }

    /** @param group group that receives the dead letters as messages; empty = they are kept */
    public GroupUpdate deadLettersTo(String group) {
        return with("dead_letter_group", group);
    }

    /** Delivers only the newest version of each row, and no deletes; or all changes. */
    public GroupUpdate ofNewestRows(boolean only) {
        return with("mode", only ? "rows" : "changes");
    }

    /** @param holds true if retention keeps the events that the group has not acknowledged */
    public GroupUpdate holdingTheLog(boolean holds) {
        return with("retention", holds ? "hold" : "trim");
    }

    /**
     * Sets the tables of the filter, and keeps its other parts.
     *
     * @param tables {@code schema.table} or a pattern such as {@code tenant_*.orders}; empty = all
     */
    public GroupUpdate ofTables(List<String> tables) {
        return withPartOfFilter("tables", List.copyOf(tables));
    }

    /**
     * Sets the actions of the filter, and keeps its other parts.
     *
     * @param actions such as insert; empty = all
     */
    public GroupUpdate ofActions(List<String> actions) {
        return withPartOfFilter("actions", List.copyOf(actions));
    }

    /**
     * Sets the condition of the filter, and keeps its other parts.
     *
     * @param where filter expression; empty = none
     */
    public GroupUpdate matching(String where) {
        return withPartOfFilter("where", where);
    }

    /**
     * Sets all three parts of the filter, so an empty one is removed.
     *
     * @param where filter expression; null = none
     */
    public GroupUpdate filteredBy(List<String> tables, List<String> actions, @Nullable String where) {
        return ofTables(tables).ofActions(actions).matching(where == null ? "" : where);
    }

    private GroupUpdate withPartOfFilter(String part, Object value) {
        Map<Object, Object> filter = new LinkedHashMap<>();
        if (members.get("filter") instanceof Map<?, ?> given) {
            filter.putAll(given);
        }
        filter.put(part, value);
        return with("filter", filter);
    }

    /**
     * Sets the parts of the transform that this one has, and keeps the others, such as the rules of other tables. {@link Transform#none}
     * removes the whole transform. It also applies to the messages that wait, and to dead letters.
     */
    public GroupUpdate transformedBy(Transform transform) {
        return with("transform", transform);
    }

    /**
     * Gives settings by their names in the HTTP API, including those for which this version has no method.
     *
     * @param settings values that Jackson can write, such as strings, numbers, lists and maps
     */
    public GroupUpdate withSettings(Map<String, ?> settings) {
        Map<String, Object> copy = new LinkedHashMap<>(members);
        copy.putAll(settings);
        return new GroupUpdate(copy);
    }

    private GroupUpdate with(String member, Object value) {
        Map<String, Object> copy = new LinkedHashMap<>(members);
        copy.put(member, value);
        return new GroupUpdate(copy);
    }

    /** Returns the members of the request, which the updates of sinks and webhooks take too. */
    public Map<String, Object> toJson() {
        return Collections.unmodifiableMap(members);
    }
}
