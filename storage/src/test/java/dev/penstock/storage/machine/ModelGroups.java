package dev.penstock.storage.machine;

import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.machine.Model.Ended;
import dev.penstock.storage.machine.Model.GroupModel;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.WebhookPart;
import dev.penstock.storage.model.WebhookTransport;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

/** Part of the {@link Model}: groups, created, deleted, moved, changed. */
final class ModelGroups {

    private final Model model;

    ModelGroups(Model model) {
        this.model = model;
    }

    Reply create(GroupCommand.CreateGroup c) {
        if (!c.name().matches("[A-Za-z0-9_-]{1,75}")
                || c.config().visibilityMillis() < 0
                || c.config().maxDeliveries() < 0
                || c.config().delayMillis() < 0
                || c.config().receiveWaitMillis() < 0) {
            return Model.no(Rejection.MALFORMED);
        }
        Source s = model.sources.all.get(c.streamId());
        if (s == null) {
            return Model.no(Rejection.UNKNOWN_STREAM);
        }
        for (GroupModel g : model.groups.values()) {
            if (g.name.equals(c.name())) {
                boolean same =
                        g.stream == c.streamId() && g.config.equals(c.config()) && sameRequest(g.requested, c.start());
                return same
                        ? new Reply.GroupCreated(g.id, g.generation, g.start, true)
                        : Model.no(Rejection.GROUP_EXISTS);
            }
        }
        long start = resolve(s, c.start());
        if (start < 0) {
            return Model.no(Rejection.OFFSET_OUT_OF_RANGE);
        }
        GroupModel g = new GroupModel();
        g.id = model.nextGroup++;
        g.deadLetters = new ModelGroupDeadLetters(g.id);
        g.name = c.name();
        g.stream = c.streamId();
        g.generation = model.index;
        g.planVersion = model.index;
        g.start = start;
        g.readPosition = start;
        g.config = c.config();
        g.requested = c.start();
        g.changed = model.envelope.wallMillis();
        model.updateOrder(g);
        model.groups.put(g.id, g);
        model.streamOfGroup.put(g.id, g.stream);
        return new Reply.GroupCreated(g.id, model.index, start, false);
    }

    Reply create(GroupCommand.CreateQueue c) {
        if (c.attributes().size() > 20 || c.attributes().containsKey("")) {
            return Model.no(Rejection.MALFORMED);
        }
        Reply reply = create(c.create());
        if (reply instanceof Reply.GroupCreated created) {
            GroupModel g = Objects.requireNonNull(model.groups.get(created.groupId()));
            if (created.existed()) {
                return c.attributes().isEmpty() || g.attributes.equals(c.attributes())
                        ? reply
                        : Model.no(Rejection.GROUP_EXISTS);
            }
            g.attributes.putAll(c.attributes());
        }
        return reply;
    }

    Reply update(GroupCommand.UpdateQueue c) {
        GroupModel g = model.groups.get(c.update().groupId());
        TreeMap<String, String> next = new TreeMap<>(g == null ? Map.of() : g.attributes);
        c.attributes().forEach((name, value) -> {
            if (value.isEmpty()) {
                next.remove(name);
            } else {
                next.put(name, value);
            }
        });
        Reply reply = update(c.update(), next.size() > 20 || next.containsKey(""));
        if (g != null && reply instanceof Reply.Done && !next.equals(g.attributes)) {
            g.attributes = next;
            g.changed = model.envelope.wallMillis();
        }
        return reply;
    }

    Reply create(GroupCommand.CreateWebhook c) {
        if (c.webhook().url().isEmpty()) {
            return Model.no(Rejection.MALFORMED);
        }
        Reply reply = create(c.create());
        if (reply instanceof Reply.GroupCreated created && !created.existed()) {
            Objects.requireNonNull(model.groups.get(created.groupId())).webhook =
                    Map.of(model.index, c.webhook().url());
        }
        return reply;
    }

    Reply update(GroupCommand.UpdateWebhook c) {
        if (c.webhook().url().isEmpty()) {
            return Model.no(Rejection.MALFORMED);
        }
        GroupModel g = model.groups.get(c.update().groupId());
        if (g == null || g.webhook.isEmpty()) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (!g.webhook.containsKey(c.revision()) || c.revision() == model.index) {
            return Model.no(Rejection.STALE_PLAN);
        }
        Reply reply = update(c.update());
        if (reply instanceof Reply.Done) {
            g.webhook = Map.of(model.index, c.webhook().url());
        }
        return reply;
    }

    Reply create(GroupCommand.CreateGroupWithParts c) {
        if (c.tags().containsKey("") || isMalformed(c.parts())) {
            return Model.no(Rejection.MALFORMED);
        }
        Reply reply = create(new GroupCommand.CreateQueue(c.create(), c.parts().attributes()));
        if (reply instanceof Reply.GroupCreated created && !created.existed()) {
            GroupModel g = Objects.requireNonNull(model.groups.get(created.groupId()));
            g.tags.putAll(c.tags());
            c.parts().webhook().ifPresent(endpoint -> store(g, endpoint));
        }
        return reply;
    }

    Reply update(GroupCommand.UpdateGroupWithParts c) {
        if (isMalformed(c.parts())) {
            return Model.no(Rejection.MALFORMED);
        }
        GroupModel g = model.groups.get(c.update().groupId());
        WebhookPart endpoint = c.parts().webhook().orElse(null);
        if (endpoint != null && (g == null || g.webhook.isEmpty())) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (endpoint != null && (!g.webhook.containsKey(endpoint.revision()) || endpoint.revision() == model.index)) {
            return Model.no(Rejection.STALE_PLAN);
        }
        Reply reply = update(new GroupCommand.UpdateQueue(c.update(), c.parts().attributes()));
        if (endpoint != null && reply instanceof Reply.Done) {
            store(g, endpoint);
        }
        return reply;
    }

    private void store(GroupModel g, WebhookPart endpoint) {
        g.webhook = Map.of(model.index, endpoint.webhook().url());
        g.transport = endpoint.transport().orElse(g.transport);
    }

    private static boolean isMalformed(GroupParts parts) {
        return parts.webhook()
                .filter(endpoint -> endpoint.webhook().url().isEmpty()
                        || endpoint.transport().orElse(WebhookTransport.NONE).longTimeoutMillis() < 0)
                .isPresent();
    }

    /** The simulation uses the tags 0 to 3. */
    static TaggedFields changed(TaggedFields before, TaggedFields change) {
        Map<Integer, byte[]> after = new HashMap<>();
        for (int tag = 0; tag <= GroupConfig.SINK_TAG; tag++) {
            byte[] value = (change.tags().contains(tag) ? change : before).get(tag);
            if (value.length > 0) {
                after.put(tag, value);
            }
        }
        return TaggedFields.of(after);
    }

    private static long resolve(Source s, StartPosition position) {
        if (position instanceof StartPosition.Earliest) {
            return s.earliest;
        }
        long offset = s.end;
        if (position instanceof StartPosition.AtOffset at) {
            offset = at.offset();
        } else if (position instanceof StartPosition.AtTime at) {
            offset = at.offset();
        } else if (position instanceof StartPosition.AtLsn at) {
            offset = at.offset();
        }
        return offset >= s.earliest && offset <= s.end ? offset : -1;
    }

    /** True for equal requests, though a time or an LSN may resolve to another offset now. */
    private static boolean sameRequest(StartPosition first, StartPosition second) {
        if (first instanceof StartPosition.AtTime one && second instanceof StartPosition.AtTime other) {
            return one.micros() == other.micros();
        }
        if (first instanceof StartPosition.AtLsn one && second instanceof StartPosition.AtLsn other) {
            return one.lsn().equals(other.lsn());
        }
        return first.equals(second);
    }

    Reply delete(GroupCommand.DeleteGroup c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        end(g);
        if (!g.deadLetters.kept.isEmpty()) {
            model.ended.put(new Ended(g.id, 0), g.deadLetters.asMessages());
        }
        model.groups.remove(g.id);
        return new Reply.Done();
    }

    Reply seek(GroupCommand.SeekGroup c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation() || g.generation == model.index) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        long to = resolve(model.sources.all.getOrDefault(g.stream, new Source()), c.to());
        if (to < 0) {
            return Model.no(Rejection.OFFSET_OUT_OF_RANGE);
        }
        end(g);
        long from = g.readPosition;
        g.messages = new HashMap<>();
        g.blocked = new HashMap<>();
        g.generation = model.index;
        g.start = to;
        g.readPosition = to;
        return new Reply.SeekDone(model.index, from, to);
    }

    Reply order(GroupCommand.OrderGroup c) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        if (g.planVersion != c.planVersion() || g.planVersion == model.index) {
            return Model.no(Rejection.STALE_PLAN);
        }
        if (g.ordered() || g.config.isSink() || c.offsets().length != c.orders().size()) {
            return Model.no(Rejection.MALFORMED);
        }
        Map<Long, KeyOrder> keys = new HashMap<>();
        for (int i = 0; i < c.offsets().length; i++) {
            keys.put(c.offsets()[i], c.orders().get(i));
        }
        keys.keySet().retainAll(g.messages.keySet());
        boolean lacksOne = g.messages.keySet().stream()
                .anyMatch(offset -> !RedrivenOffset.isRedriven(offset) && !keys.containsKey(offset));
        boolean isStuck = keys.entrySet().stream()
                .anyMatch(barrier -> barrier.getValue().isBarrier()
                        && keys.entrySet().stream()
                                .anyMatch(later -> later.getKey() > barrier.getKey()
                                        && later.getValue().subject()
                                                == barrier.getValue().subject()));
        if (lacksOne || isStuck) {
            return Model.no(Rejection.NOT_AVAILABLE);
        }
        keys.forEach((offset, order) -> Objects.requireNonNull(g.messages.get(offset)).order = order);
        g.config = g.config.ordered();
        g.ordersMoves = true;
        g.planVersion = model.index;
        g.changed = model.envelope.wallMillis();
        return new Reply.Done();
    }

    Reply update(GroupCommand.UpdateGroup c) {
        return update(c, false);
    }

    private Reply update(GroupCommand.UpdateGroup c, boolean wrongAttributes) {
        GroupModel g = model.groups.get(c.groupId());
        if (g == null) {
            return Model.no(Rejection.UNKNOWN_GROUP);
        }
        if (g.generation != c.generation()) {
            return Model.no(Rejection.STALE_GENERATION);
        }
        GroupConfig was = g.config;
        GroupConfig next = new GroupConfig(
                c.change().visibilityMillis().orElse(was.visibilityMillis()),
                c.change().maxDeliveries().orElse(was.maxDeliveries()),
                was.ordering(),
                c.change().mode().orElse(was.mode()),
                c.change().filter().orElse(was.filter()),
                c.change().delayMillis().orElse(was.delayMillis()),
                c.change().receiveWaitMillis().orElse(was.receiveWaitMillis()),
                c.change().hold().orElse(was.hold()),
                c.change().queue().or(was::queue),
                c.change().deadLetterGroup().orElse(was.deadLetterGroup()),
                was.keyColumns(),
                changed(was.settings(), c.change().settings()));
        boolean paused = c.change().paused().orElse(g.paused);
        boolean others = next.mode() != was.mode()
                || !next.filter().equals(was.filter())
                || !next.settings().equals(was.settings())
                || paused != g.paused;
        if (g.planVersion != c.planVersion() || (others && g.planVersion == model.index)) {
            return Model.no(Rejection.STALE_PLAN);
        }
        TreeMap<String, String> tags = new TreeMap<>(g.tags);
        tags.keySet().removeAll(Set.copyOf(c.change().removedTags()));
        tags.putAll(c.change().tags());
        if (next.visibilityMillis() < 0
                || next.maxDeliveries() < 0
                || next.delayMillis() < 0
                || next.receiveWaitMillis() < 0
                || tags.size() > 50
                || tags.containsKey("")
                || wrongAttributes) {
            return Model.no(Rejection.MALFORMED);
        }
        if (others || !next.equals(was) || !tags.equals(g.tags)) {
            g.changed = model.envelope.wallMillis();
        }
        g.config = next;
        g.paused = paused;
        g.tags = tags;
        g.planVersion = others ? model.index : g.planVersion;
        return new Reply.Done();
    }

    private void end(GroupModel g) {
        if (!g.messages.isEmpty() || !g.blocked.isEmpty()) {
            model.ended.put(new Ended(g.id, g.generation), g.messages);
            model.endedBlocked.put(new Ended(g.id, g.generation), g.blocked.size());
        }
    }
}
