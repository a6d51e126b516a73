package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.KeyColumnsMember;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import java.util.Optional;
import java.util.Set;

/** The unwrapped members that the creation of a group, a webhook or a sink has beside its name and its settings. */
public record NewConsumer(
        @Doc("By default, the stream of the default source.") @As(GroupNames.OfStream.class)
        Optional<String> stream,

        @Doc("Where it begins when it is created.") @Default("latest") @As(StartPositions.class)
        StartPosition start,

        @Doc(
                "With `key`, a change of a row is delivered after the earlier ones were acknowledged. That is the default, except for a queue, an archive and a stream of Prisma Pulse.")
        Optional<Ordering> ordering,

        @JsonUnwrapped KeyColumnsMember keyColumns,

        @Doc(
                "The events that it gets. A webhook or a sink must name `tables`, unless its only action is `message`. `*.*` stands for all tables, also later ones, and is the only filter of an archive.")
        @As(FilterMembers.class)
        Optional<EventFilter> filter,

        @Doc("Delivers the existing rows of its tables, as events with the action `read`. No other consumer gets them.")
        @Default("false")
        boolean backfill,

        @Doc("Another name for `backfill`.") @Default("false")
        boolean exclusiveBackfill,

        @Doc(
                "Like `backfill`, but a group or webhook gets rows only as quickly as it takes them, so that new changes do not wait behind them.")
        @Default("false")
        boolean pacedBackfill) {

    public GroupBackfill.Wanted wantedBackfill() {
        if (pacedBackfill) {
            return GroupBackfill.Wanted.PACED;
        }
        return backfill || exclusiveBackfill ? GroupBackfill.Wanted.FULL_SPEED : GroupBackfill.Wanted.NONE;
    }

    /** Returns the ordering of a new consumer of changes that names none. The suffix of a standard queue stands for {@code none}. */
    public static Ordering usualOrdering(String name) {
        return GroupName.hasSuffix(name) && !GroupName.isFifo(name) ? Ordering.NONE : Ordering.KEY;
    }

    /**
     * @param known the group if it exists, so that a repeated request has the same result
     * @param usual the ordering of a new consumer if the request names none
     */
    public GroupConfig config(
            SettingValues settings, SettingCodec codec, String name, Optional<GroupState> known, Ordering usual) {
        GroupChange change = GroupMembers.change(settings, filter, codec, name, known);
        Optional<GroupConfig> before = known.map(GroupState::config);
        return change.applyTo(new GroupConfig.Builder()
                .ordering(ordering.or(() -> before.map(GroupConfig::ordering)).orElse(usual))
                .keyColumns(keyColumns.stored(
                        before.map(config -> config.keyColumns().keySet()).orElse(Set.of())))
                .build());
    }
}
