package dev.penstock.storage.model;

import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The stored form of the further settings of a group or a source: values by tag, as in Kafka's protocol. A node
 * keeps the fields that it does not know. The same type describes a change, in which
 * an empty value removes a field. Immutable.
 */
public final class TaggedFields {

    public static final TaggedFields NONE = new TaggedFields(new TreeMap<>());

    public static final int MAX_FIELDS = 64;

    /** Limit for all values together, so that a command with them fits into an entry of the Raft log. */
    public static final int MAX_BYTES = 131_072;

    private static final byte[] REMOVED = new byte[0];

    private final SortedMap<Integer, byte[]> values;

    private TaggedFields(SortedMap<Integer, byte[]> values) {
        this.values = values;
    }

    /** Takes over the arrays, which the caller must not change afterwards. */
    public static TaggedFields of(Map<Integer, byte[]> values) {
        TreeMap<Integer, byte[]> sorted = new TreeMap<>(values);
        if (!sorted.isEmpty() && sorted.firstKey() < 0) {
            throw new IllegalArgumentException("expected a tag of at least 0, but got " + sorted.firstKey());
        }
        return sorted.isEmpty() ? NONE : new TaggedFields(sorted);
    }

    public TaggedFields with(int tag, byte[] value) {
        TreeMap<Integer, byte[]> changed = new TreeMap<>(values);
        changed.put(tag, value.clone());
        return of(changed);
    }

    /** Returns this change with the removal of a field. */
    public TaggedFields removing(int tag) {
        return with(tag, REMOVED);
    }

    public boolean isEmpty() {
        return values.isEmpty();
    }

    public boolean has(int tag) {
        return values.getOrDefault(tag, REMOVED).length > 0;
    }

    /** Returns the tags in rising order. */
    public List<Integer> tags() {
        return List.copyOf(values.keySet());
    }

    /** Returns the value, or no bytes if the field is missing or is to be removed. */
    public byte[] get(int tag) {
        return values.getOrDefault(tag, REMOVED).clone();
    }

    /** Returns the fields after a change. Fields that the change does not name stay as they are. */
    public TaggedFields changedBy(TaggedFields change) {
        TreeMap<Integer, byte[]> changed = new TreeMap<>(values);
        changed.putAll(change.values);
        changed.values().removeIf(value -> value.length == 0);
        return of(changed);
    }

    /** Returns the change that has the effect of this one and then of the other. */
    public TaggedFields followedBy(TaggedFields change) {
        TreeMap<Integer, byte[]> both = new TreeMap<>(values);
        both.putAll(change.values);
        return of(both);
    }

    /** Returns the part of this change that has an effect on the given fields. */
    public TaggedFields differingFrom(TaggedFields present) {
        TreeMap<Integer, byte[]> differing = new TreeMap<>(values);
        differing.entrySet().removeIf(field -> Arrays.equals(field.getValue(), present.get(field.getKey())));
        return of(differing);
    }

    /** Returns why these fields cannot be stored, or null if they can. */
    public @Nullable String fault() {
        long bytes = values.values().stream().mapToLong(value -> value.length).sum();
        if (values.size() > MAX_FIELDS || bytes > MAX_BYTES) {
            return "expected at most " + MAX_FIELDS + " further settings of " + MAX_BYTES + " bytes together, but got "
                    + values.size() + " of " + bytes + " bytes";
        }
        return values.values().stream().anyMatch(value -> value.length == 0)
                ? "expected a value for each setting"
                : null;
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof TaggedFields that
                && values.keySet().equals(that.values.keySet())
                && values.entrySet().stream()
                        .allMatch(field -> Arrays.equals(field.getValue(), that.values.get(field.getKey())));
    }

    @Override
    public int hashCode() {
        return values.keySet().hashCode();
    }

    /** Names only the tags, because a value may be a secret. */
    @Override
    public String toString() {
        return "TaggedFields" + values.keySet();
    }
}
