package dev.penstock.sinks.types.spi;

import dev.penstock.base.kinds.Ability;
import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Losses;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.WebhookState;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A sink as it is stored. The health of a webhook is in the row of its endpoint, and that of any other sink among the tagged
 * fields of its group.
 */
public record StoredSink(GroupState group, String stream, Optional<WebhookState> row) {

    /** Returns nothing for a group whose consumers pull its messages. */
    public static Optional<StoredSink> of(MachineView view, GroupState group) {
        if (ConsumerKind.of(view, group).can(Ability.RECEIVE)) {
            return Optional.empty();
        }
        return Optional.of(new StoredSink(
                group, view.stream(group.streamId()).map(StreamState::name).orElse(""), view.webhook(group)));
    }

    /** Returns a sink as it would be if it were created now. */
    public static StoredSink unsaved(String name, String stream, int streamId, GroupConfig config) {
        GroupState group = new GroupState(
                0,
                name,
                streamId,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                0,
                config,
                new StartPosition.Earliest(),
                false,
                0,
                Losses.NONE,
                0,
                0,
                0,
                true,
                true,
                false);
        return new StoredSink(group, stream, Optional.empty());
    }

    /** Returns all sinks, without reading the rows of other groups. */
    public static List<StoredSink> all(MachineView view) {
        return Stream.concat(
                        view.webhooks().stream().flatMap(row -> view.group(row.groupId()).stream()),
                        view.sinks().stream())
                .flatMap(group -> of(view, group).stream())
                .toList();
    }

    public String name() {
        return group.name();
    }

    public ConsumerKind kind() {
        return row.isPresent() ? ConsumerKind.WEBHOOK : ConsumerKind.ofConfig(group.config());
    }

    public String type() {
        return row.isPresent() ? ConsumerKind.WEBHOOK.word() : fields().type();
    }

    /** Returns the index of the last change in the Raft log, which also tells this sink from an earlier one with its name. */
    public long revision() {
        return Math.max(group.planVersion(), row.map(WebhookState::revision).orElse(0L));
    }

    /** Returns a value that stays equal for as long as the sink gets the same events, and writes them in the same way. */
    public List<Object> definition() {
        return definition(group, group.generation());
    }

    public static List<Object> definition(GroupState sink, long generation) {
        GroupConfig config = sink.config();
        return List.of(
                sink.id(),
                generation,
                config.filter(),
                config.mode(),
                ByteBuffer.wrap(config.settings().get(GroupConfig.TRANSFORM_TAG)),
                SinkFields.of(config).settings());
    }

    public SinkFields fields() {
        return SinkFields.of(group.config());
    }

    /** Returns why the cluster has paused the sink, or an empty failure if it has not. */
    public Failure disabled() {
        if (!group.paused()) {
            return Failure.NONE;
        }
        return PlainTexts.note(row.map(found -> found.webhook().disabled()).orElseGet(() -> fields().disabled()));
    }

    /** Returns 0 while the destination works. */
    public long failingSinceWallMillis() {
        return row.map(found -> found.webhook().failingSinceWallMillis())
                .orElseGet(() -> fields().failingSinceWallMillis());
    }
}
