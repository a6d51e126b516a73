package dev.penstock.broker.features.groups.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.broker.engine.settings.GroupEnd;
import dev.penstock.broker.features.streams.api.FilterMembers;
import dev.penstock.broker.features.streams.api.KeyColumnsMember;
import dev.penstock.broker.features.streams.api.StartPositions;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.StartPosition;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/** The settings of a group, which every response about it has as unwrapped members. */
record GroupSetup(
        @Safe String name,
        @Safe String stream,

        @Safe
        @Doc("The name of the group as an SQS queue. An ordered group of changes also answers to it without `.fifo`.")
        String sqsQueue,

        @Safe @As(StartPositions.class) StartPosition start,
        @Safe @As(Codecs.Offset.class) long startOffset,

        @Safe @Doc("The offset before which the group ends, if it has an end.") @As(Codecs.Offset.class)
        Optional<Long> until,

        @JsonUnwrapped @As(Settings.class) Map<String, JsonNode> settings,
        @Safe @As(FilterMembers.class) EventFilter filter,
        @Safe GroupConfig.Ordering ordering,

        @Safe @Doc("True if the responses to its receives have `lanes`, as in each ordered group.")
        Optional<Boolean> lanes,

        @JsonUnwrapped KeyColumnsMember keyColumns,
        @Safe Optional<QueueSettings> queue,
        @Safe Instant createdAt,

        @Safe @Doc("The messages and dead letters of a webhook or a sink need the scope `admin`.")
        GroupDelivery delivery,

        @JsonUnwrapped KindMembers kind) {

    @Doc("The settings of a queue for messages of your own.")
    record QueueSettings(
            @Safe Duration delay,
            @Safe int maximumMessageSize,
            @Safe Duration messageRetention,
            @Safe boolean contentBasedDeduplication) {}

    static final class Settings extends SettingMembers.Shown {
        Settings() {
            super(GroupSettings.ALL, GroupSettings.shown(GroupConfig.defaults()).keySet());
        }
    }

    static GroupSetup of(GroupState group, String stream, Numbering numbering, ConsumerKind kind) {
        GroupConfig config = group.config();
        return new GroupSetup(
                group.name(),
                stream,
                GroupName.queueOf(group.name(), config.ordering() == GroupConfig.Ordering.KEY),
                group.requestedStart() instanceof StartPosition.AtOffset at
                        ? new StartPosition.AtOffset(numbering.shown(at.offset()))
                        : group.requestedStart(),
                numbering.shown(group.startOffset()),
                GroupEnd.of(config).map(end -> numbering.shown(end.offset())),
                GroupSettings.shown(config),
                config.filter(),
                config.ordering(),
                config.ordering() == GroupConfig.Ordering.KEY ? Optional.of(true) : Optional.empty(),
                KeyColumnsMember.of(config.keyColumns()),
                config.queue()
                        .map(queue -> new QueueSettings(
                                Duration.ofMillis(config.delayMillis()),
                                queue.maxMessageBytes(),
                                Duration.ofMillis(queue.periodMillis()),
                                queue.contentBasedDeduplication())),
                Instant.ofEpochMilli(group.createdWallMillis()),
                kind.delivery(),
                KindMembers.of(kind));
    }
}
