package dev.penstock.storage.model;

import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Change of a group; empty members stay as they are. The ordering has a command of its own, because unsettled
 * messages are stored with their keys.
 *
 * @param filter replaces the whole filter
 * @param queue replaces the settings of a message queue; other groups have none
 * @param tags added tags, or new values
 * @param removedTags removed before {@code tags} are added
 * @param settings further settings that change; an empty value removes one
 */
public record GroupChange(
        OptionalLong visibilityMillis,
        OptionalInt maxDeliveries,
        Optional<GroupConfig.Mode> mode,
        Optional<EventFilter> filter,
        OptionalLong delayMillis,
        OptionalLong receiveWaitMillis,
        Optional<Boolean> paused,
        Optional<Boolean> hold,
        Optional<String> deadLetterGroup,
        SortedMap<String, String> tags,
        List<String> removedTags,
        Optional<QueueConfig> queue,
        TaggedFields settings) {

    /** Limit of SQS, per group. */
    public static final int MAX_TAGS = 50;

    public GroupChange {
        tags = Collections.unmodifiableSortedMap(new TreeMap<>(tags));
        removedTags = List.copyOf(removedTags);
    }

    public GroupConfig applyTo(GroupConfig config) {
        return new GroupConfig(
                visibilityMillis.orElse(config.visibilityMillis()),
                maxDeliveries.orElse(config.maxDeliveries()),
                config.ordering(),
                mode.orElse(config.mode()),
                filter.orElse(config.filter()),
                delayMillis.orElse(config.delayMillis()),
                receiveWaitMillis.orElse(config.receiveWaitMillis()),
                hold.orElse(config.hold()),
                queue.or(config::queue),
                deadLetterGroup.orElse(config.deadLetterGroup()),
                config.keyColumns(),
                config.settings().changedBy(settings));
    }

    public GroupChange withFilter(EventFilter replaced) {
        return with(Optional.of(replaced), queue, settings);
    }

    public GroupChange withQueue(QueueConfig replaced) {
        return with(filter, Optional.of(replaced), settings);
    }

    public GroupChange withSettings(TaggedFields replaced) {
        return with(filter, queue, replaced);
    }

    private GroupChange with(
            Optional<EventFilter> newFilter, Optional<QueueConfig> newQueue, TaggedFields newSettings) {
        return new GroupChange(
                visibilityMillis,
                maxDeliveries,
                mode,
                newFilter,
                delayMillis,
                receiveWaitMillis,
                paused,
                hold,
                deadLetterGroup,
                tags,
                removedTags,
                newQueue,
                newSettings);
    }

    public SortedMap<String, String> applyTo(Map<String, String> before) {
        TreeMap<String, String> after = new TreeMap<>(before);
        removedTags.forEach(after::remove);
        after.putAll(tags);
        return after;
    }

    public static final class Builder {
        private OptionalLong visibilityMillis = OptionalLong.empty();
        private OptionalInt maxDeliveries = OptionalInt.empty();
        private Optional<GroupConfig.Mode> mode = Optional.empty();
        private Optional<EventFilter> filter = Optional.empty();
        private OptionalLong delayMillis = OptionalLong.empty();
        private OptionalLong receiveWaitMillis = OptionalLong.empty();
        private Optional<Boolean> paused = Optional.empty();
        private Optional<Boolean> hold = Optional.empty();
        private Optional<String> deadLetterGroup = Optional.empty();
        private Map<String, String> tags = Map.of();
        private List<String> removedTags = List.of();
        private Optional<QueueConfig> queue = Optional.empty();

        public Builder visibilityMillis(long millis) {
            visibilityMillis = OptionalLong.of(millis);
            return this;
        }

        public Builder maxDeliveries(int deliveries) {
            maxDeliveries = OptionalInt.of(deliveries);
            return this;
        }

        public Builder mode(GroupConfig.Mode newMode) {
            mode = Optional.of(newMode);
            return this;
        }

        public Builder filter(EventFilter newFilter) {
            filter = Optional.of(newFilter);
            return this;
        }

        public Builder delayMillis(long millis) {
            delayMillis = OptionalLong.of(millis);
            return this;
        }

        public Builder receiveWaitMillis(long millis) {
            receiveWaitMillis = OptionalLong.of(millis);
            return this;
        }

        public Builder paused(boolean isPaused) {
            paused = Optional.of(isPaused);
            return this;
        }

        public Builder hold(boolean holds) {
            hold = Optional.of(holds);
            return this;
        }

        /** @param name name of the group; empty = none */
        public Builder deadLetterGroup(String name) {
            deadLetterGroup = Optional.of(name);
            return this;
        }

        public Builder tags(Map<String, String> added) {
            tags = Map.copyOf(added);
            return this;
        }

        public Builder removedTags(List<String> names) {
            removedTags = List.copyOf(names);
            return this;
        }

        public Builder queue(QueueConfig settings) {
            queue = Optional.of(settings);
            return this;
        }

        public GroupChange build() {
            return new GroupChange(
                    visibilityMillis,
                    maxDeliveries,
                    mode,
                    filter,
                    delayMillis,
                    receiveWaitMillis,
                    paused,
                    hold,
                    deadLetterGroup,
                    new TreeMap<>(tags),
                    removedTags,
                    queue,
                    TaggedFields.NONE);
        }
    }
}
