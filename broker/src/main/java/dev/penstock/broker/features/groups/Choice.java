package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.broker.engine.planning.OrderSwitch;
import dev.penstock.broker.features.sources.OldSources;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A value that was once the default of a consumer, and whose stored form does not show whether a user has chosen it. A consumer of one of the
 * {@link OldSources} therefore has a field with the names of its choices.
 */
public enum Choice {
    ORDERING,
    MESSAGE_RETENTION,
    MAX_DELIVERIES;

    private static final int TAG = 64;
    private static final long FORMER_RETENTION_MILLIS = TimeUnit.DAYS.toMillis(4);
    private static final int FORMER_MAX_DELIVERIES = 10;

    /** Returns the member of a request or of a resource file. It is stored. */
    public String member() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** Returns whether the consumer has the former default, and nobody has chosen it. */
    public boolean isOpenIn(GroupConfig config) {
        return hasFormerValue(config) && !isIn(config.settings());
    }

    /** Returns the change with the note that its request names this member. {@link GroupWriter} decides whether that is stored. */
    public GroupChange namedBy(GroupChange change) {
        return change.withSettings(
                change.settings().followedBy(field(one -> one == this || one.isIn(change.settings()))));
    }

    private boolean hasFormerValue(GroupConfig config) {
        return switch (this) {
            case ORDERING ->
                ConsumerKind.ofConfig(config) == ConsumerKind.GROUP
                        && OrderSwitch.wanted(config) == GroupConfig.Ordering.NONE;
            case MESSAGE_RETENTION ->
                config.queue()
                        .filter(queue -> queue.retentionMillis() == FORMER_RETENTION_MILLIS)
                        .isPresent();
            case MAX_DELIVERIES ->
                ConsumerKind.ofConfig(config) == ConsumerKind.SINK && config.maxDeliveries() == FORMER_MAX_DELIVERIES;
        };
    }

    private boolean isIn(TaggedFields fields) {
        return List.of(new String(fields.get(TAG), StandardCharsets.UTF_8).split(",", -1))
                .contains(member());
    }

    /** Returns the field of a new consumer, which has each of its values by choice. */
    static TaggedFields ofCreation(GroupConfig config) {
        return field(one -> one.hasFormerValue(config));
    }

    /** Returns the field after a change. A value is chosen if the change names it or brings it. */
    static TaggedFields ofChange(GroupConfig before, GroupChange change) {
        GroupConfig after = change.applyTo(before);
        return field(one -> one.hasFormerValue(after)
                && (!one.isOpenIn(before)
                        || one.isIn(change.settings())
                        || (one == MAX_DELIVERIES && change.maxDeliveries().isPresent())));
    }

    /** Returns the field of this configuration, as a change. */
    static TaggedFields fieldOf(GroupConfig config) {
        return TaggedFields.NONE.with(TAG, config.settings().get(TAG));
    }

    private static TaggedFields field(Predicate<Choice> isChosen) {
        String names = Stream.of(values()).filter(isChosen).map(Choice::member).collect(Collectors.joining(","));
        return TaggedFields.NONE.with(TAG, names.getBytes(StandardCharsets.UTF_8));
    }
}
