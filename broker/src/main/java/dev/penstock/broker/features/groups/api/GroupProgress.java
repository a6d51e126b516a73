package dev.penstock.broker.features.groups.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import dev.penstock.broker.engine.delivery.Activities;
import dev.penstock.broker.engine.delivery.GroupActivity;
import dev.penstock.broker.engine.delivery.GroupLimit;
import dev.penstock.broker.engine.delivery.MessageCounts;
import dev.penstock.broker.features.groups.GroupDescription;
import dev.penstock.broker.features.groups.stats.Sampler;
import dev.penstock.broker.features.sources.warnings.GroupNeeds;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.expressions.settings.DeliveryLimits;
import dev.penstock.storage.model.GroupState;
import java.math.BigDecimal;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import org.jspecify.annotations.Nullable;

/** The positions of a group and the counts of its messages, as unwrapped members of its description. */
record GroupProgress(
        @Safe @Doc("The attributes of SQS that are stored as they were set, such as Policy.") @JsonInclude(NON_EMPTY)
        Map<String, String> queueAttributes,

        @Safe @Doc("The low watermark. The group needs no event below it any more.") @As(Codecs.Offset.class)
        long floor,

        @Safe
        @Doc("The read position. The group has applied its filter to all events below it.")
        @As(Codecs.Offset.class)
        long scan,

        @Safe @Doc("The events for the group that were never delivered. It is an estimate if there are many.")
        long backlog,

        @Safe
        @Doc(
                "True while too little of the stream has been counted, and otherwise not present. `backlog` is then a guess of at least 1, and `oldest_unsettled_age` is an upper bound.")
        Optional<Boolean> backlogUnknown,

        @Safe @Doc("The messages that are leased.") long inFlight,

        @Safe @Doc("The messages that were released with a delay.")
        long delayed,

        @Safe @Doc("The messages that were released or whose lease has ended.")
        long ready,

        @Safe
        @Doc(
                "The rows whose messages wait for an earlier one. A table that waits as a whole, as behind a truncate, counts as one.")
        long parked,

        @Safe @Doc("The messages that have failed for the last time and are not yet stored as dead letters.")
        long dying,

        @Safe @Doc("How many of these messages were dead letters before.")
        long redriven,

        @Safe long deadLetters,

        @Safe @Doc("When the dead letter with the lowest number failed for the last time.") @Nullable
        Instant oldestDeadLetter,

        @Safe @Doc("An upper bound of the messages that retention deleted before the group had acknowledged them.")
        long lostAtMost,

        @Safe @Nullable Instant lastLostAt,

        @Safe
        @Doc("The events on which the filter has failed under this leader, plus one for each of `missing_columns`.")
        long filterFailures,

        @Safe @Doc("The age of the oldest unacknowledged message, in seconds.")
        BigDecimal oldestUnsettledAge,

        @Safe Activity activity) {

    @Doc("What the present leader has counted, from `since` on.")
    record Activity(
            @Safe Instant since,

            @Safe @Doc("All deliveries, including the repeated ones.")
            long delivered,

            @Safe long acknowledged,
            @Safe long redelivered,
            @Safe long dead,

            @Safe @Doc("In the last step of five seconds. It is null until the leader has measured one.") @Nullable
            BigDecimal acknowledgedPerSecond,

            @Safe @Nullable Instant lastReceiveAt,
            @Safe long waitingReceives,

            @Safe @Doc("The setting that delays messages, if it has made a receive wait in the last half minute.")
            Optional<GroupLimit> limitedBy) {

        static Activity of(GroupDescription described, Activities activities, Sampler sampler) {
            GroupState state = described.group();
            String group = state.name();
            boolean holdsBack = described.backlog() + state.ready() + state.blocked() > 0
                    && DeliveryLimits.of(state.config()).limitsGrants();
            GroupActivity activity = activities.of(group);
            MessageCounts counts = activity.counts();
            return new Activity(
                    Instant.ofEpochMilli(activities.sinceWallMillis()),
                    counts.delivered(),
                    counts.acknowledged(),
                    counts.redelivered(),
                    counts.dead(),
                    StatsApi.figure(sampler.acknowledgedPerSecond(group).orElse(Float.NaN)),
                    timeOrNull(activity.lastReceiveWallMillis()),
                    activity.waitingReceives(),
                    activities.limitOf(group).filter(limit -> holdsBack));
        }
    }

    static GroupProgress of(GroupDescription described, GroupNeeds missing, Activity activity) {
        GroupState group = described.group();
        // The stored positions pass the events after the group's end, which it never gets.
        long end = group.config().endOffset();
        OptionalLong oldest = described.oldestDeadLetterWallMillis();
        return new GroupProgress(
                described.attributes(),
                described.numbering().shown(Math.min(described.lowWatermark(), end)),
                described.numbering().shown(Math.min(group.readPosition(), end)),
                described.backlog(),
                described.isBacklogKnown() ? Optional.empty() : Optional.of(true),
                group.leased(),
                group.delayed(),
                group.ready(),
                group.blocked(),
                group.exhausted(),
                group.redriven() - described.replayed(),
                group.deadLetters(),
                oldest.isPresent() ? Instant.ofEpochMilli(oldest.getAsLong()) : null,
                group.losses().atMost(),
                timeOrNull(group.losses().lastWallMillis()),
                // A column that is gone fails the filter too, though no event shows it.
                described.filterFailures() + missing.columns().size(),
                BigDecimal.valueOf(described.oldestUnsettledMillis(), 3),
                activity);
    }

    private static @Nullable Instant timeOrNull(long wallMillis) {
        return wallMillis == 0 ? null : Instant.ofEpochMilli(wallMillis);
    }
}
