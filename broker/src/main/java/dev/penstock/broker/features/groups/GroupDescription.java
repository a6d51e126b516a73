package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Numbering;
import java.util.OptionalLong;
import java.util.SortedMap;

/**
 * @param attributes queue attributes that are stored as they were set
 * @param backlog events that the filter wants and that were never delivered; an estimate far from the stream's end
 * @param isBacklogKnown if false, the backlog is a guess above 0, and the age is an upper bound
 * @param delayedBacklog of these, those whose delay is not over
 * @param oldestUnsettledMillis age in the log of the oldest event that the group wants and has not acknowledged; 0 if
 *     there is none
 * @param filterFailures events on which the filter has failed at this node
 * @param oldestDeadLetterWallMillis when the deliveries of the oldest dead letter were exhausted; empty if there is
 *     none
 * @param replayed the unsettled messages of a running replay
 */
public record GroupDescription(
        long logIndex,
        GroupState group,
        SortedMap<String, String> attributes,
        String stream,
        Numbering numbering,
        ConsumerKind kind,
        long lowWatermark,
        long backlog,
        boolean isBacklogKnown,
        long delayedBacklog,
        long replayed,
        long oldestUnsettledMillis,
        long filterFailures,
        OptionalLong oldestDeadLetterWallMillis) {}
