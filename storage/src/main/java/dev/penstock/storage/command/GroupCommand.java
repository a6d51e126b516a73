package dev.penstock.storage.command;

import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookPart;
import java.util.List;
import java.util.SortedMap;

/** Commands that create, change, seek and delete groups. */
public sealed interface GroupCommand extends Command {

    /**
     * Creates a group. Returns an existing group with the same configuration and start; refused if they differ.
     * Repeated: returns the existing group.
     */
    record CreateGroup(String name, int streamId, StartPosition start, GroupConfig config) implements GroupCommand {}

    /** Creates a group with attributes of a queue. Repeated: returns the existing group. */
    record CreateQueue(CreateGroup create, SortedMap<String, String> attributes) implements GroupCommand {}

    /**
     * Creates a group with an endpoint to which its messages are sent. An existing group stays as it is.
     * Repeated: returns the existing group.
     */
    record CreateWebhook(CreateGroup create, Webhook webhook) implements GroupCommand {}

    /**
     * Creates a group with any combination of further settings, tags and parts. Returns an existing group with the same
     * configuration and start, and with the same attributes if any are given; that group gets no tags and no endpoint.
     * Repeated: returns the existing group.
     */
    record CreateGroupWithParts(CreateGroup create, SortedMap<String, String> tags, GroupParts parts)
            implements GroupCommand {

        /** Returns the command of the lowest feature level that has this effect. */
        public GroupCommand simplest() {
            if (!create.config().settings().isEmpty() || !tags.isEmpty() || needsLevelFive(parts)) {
                return this;
            }
            if (parts.webhook().isPresent()) {
                return new CreateWebhook(create, parts.webhook().get().webhook());
            }
            return parts.attributes().isEmpty() ? create : new CreateQueue(create, parts.attributes());
        }
    }

    /** Deletes a group with its dead letters. Repeated: refused as an unknown group, which means done. */
    record DeleteGroup(int groupId, long generation) implements GroupCommand {}

    /** Replaces a record of a sink that still has this revision. Repeated: refused. */
    record RecordSink(int groupId, SinkRecord.Kind kind, long revision, byte[] value) implements GroupCommand {}

    /**
     * Seeks the group, which begins a new generation: old receipts and old rows are void.
     * Repeated: refused, because the generation has changed. Only the client repeats it, after a look at the group.
     */
    record SeekGroup(int groupId, long generation, StartPosition to) implements GroupCommand {}

    /** Seeks the group, and changes further settings if that succeeds. Repeated: refused, as the seek is. */
    record SeekWithSettings(SeekGroup seek, TaggedFields settings) implements GroupCommand {}

    /**
     * Makes an unordered group ordered, and gives its unsettled messages their keys. It is refused if it lacks a message whose event is in the
     * log, and ignores those that are settled by now. Repeated: refused, because the plan version has changed.
     *
     * @param offsets rising
     * @param orders one for each offset
     */
    record OrderGroup(int groupId, long generation, long planVersion, long[] offsets, List<KeyOrder> orders)
            implements GroupCommand {

        /** A group with more unsettled messages must settle some first. */
        public static final int MAX_MESSAGES = 10_000;

        public OrderGroup {
            orders = List.copyOf(orders);
        }
    }

    /**
     * Changes a group's configuration, pause or tags, each independently of the others. A change that plans depend on
     * changes the plan version, and applies from the read position on. Refused for another generation or plan version.
     * Repeated: sets the same values, or is refused for a changed version and proposed with the new one.
     */
    record UpdateGroup(int groupId, long generation, long planVersion, GroupChange change) implements GroupCommand {}

    /**
     * Updates a group and the named attributes of its queue; an empty value removes an attribute.
     * Repeated: sets the same values, or is refused for a changed version and proposed with the new one.
     */
    record UpdateQueue(UpdateGroup update, SortedMap<String, String> attributes) implements GroupCommand {}

    /**
     * Updates a group and replaces its endpoint. Refused for another revision, or for a group without an endpoint.
     * Repeated: refused, because the revision has changed.
     */
    record UpdateWebhook(UpdateGroup update, long revision, Webhook webhook) implements GroupCommand {}

    /**
     * Updates a group with any combination of further settings and parts, as a whole or not at all. Refused like
     * {@link UpdateGroup}, and with an endpoint like {@link UpdateWebhook}. Changed settings change the plan version.
     * Repeated: sets the same values, or is refused for a changed version or revision.
     */
    record UpdateGroupWithParts(UpdateGroup update, GroupParts parts) implements GroupCommand {

        /** Returns the command of the lowest feature level that has this effect. */
        public GroupCommand simplest() {
            if (!update.change().settings().isEmpty() || needsLevelFive(parts)) {
                return this;
            }
            if (parts.webhook().isPresent()) {
                WebhookPart endpoint = parts.webhook().get();
                return new UpdateWebhook(update, endpoint.revision(), endpoint.webhook());
            }
            return parts.attributes().isEmpty() ? update : new UpdateQueue(update, parts.attributes());
        }
    }

    private static boolean needsLevelFive(GroupParts parts) {
        return parts.webhook()
                .filter(endpoint ->
                        endpoint.transport().isPresent() || !parts.attributes().isEmpty())
                .isPresent();
    }
}
