package dev.penstock.expressions.transforms;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.TransactionContext;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * What a reader gets of a {@link TransactionContext}. Immutable, and equal by value.
 *
 * @param members those that {@link Kind#ONLY} shows
 */
public record ContextRule(Kind kind, Set<String> members) {

    public enum Kind {
        /** The transform has no rule. A token then hides the context, and other readers get it. A new consumer with an {@code include} is given a rule. */
        UNSTATED,
        ALL,
        ONLY
    }

    public static final ContextRule UNSTATED = new ContextRule(Kind.UNSTATED, Set.of());
    static final ContextRule HIDDEN = new ContextRule(Kind.ONLY, Set.of());

    private static final int MAX_MEMBERS = 100;

    public ContextRule {
        members = Set.copyOf(members);
    }

    /** Throws {@link IllegalArgumentException} with a message for the user. */
    static ContextRule read(JsonNode json, String name) {
        if (json.isMissingNode() || json.isNull()) {
            return UNSTATED;
        }
        if (json.isBoolean()) {
            return json.booleanValue() ? new ContextRule(Kind.ALL, Set.of()) : HIDDEN;
        }
        if (!json.isArray() || json.size() > MAX_MEMBERS || !json.valueStream().allMatch(JsonNode::isTextual)) {
            throw new IllegalArgumentException("expected true, false, or the names of at most " + MAX_MEMBERS
                    + " members to show, such as [\"traceparent\"], for '" + name + "'");
        }
        return new ContextRule(
                Kind.ONLY, json.valueStream().map(JsonNode::textValue).collect(Collectors.toSet()));
    }

    JsonNode written() {
        ArrayNode names = JsonNodeFactory.instance.arrayNode();
        members.stream().sorted().forEach(names::add);
        return names.isEmpty() ? BooleanNode.valueOf(!hides()) : names;
    }

    boolean isStated() {
        return kind != Kind.UNSTATED;
    }

    /** Returns whether it hides the context or a part of it. */
    public boolean hides() {
        return kind == Kind.ONLY;
    }

    /** Returns the rule that shows only what this rule and all these transforms show. */
    public ContextRule and(List<Transform> transforms) {
        ContextRule all = this;
        for (Transform transform : transforms) {
            all = all.and(transform.context());
        }
        return all;
    }

    private ContextRule and(ContextRule other) {
        if (!hides() || !other.hides()) {
            return hides() ? this : other;
        }
        return new ContextRule(
                Kind.ONLY, members.stream().filter(other.members::contains).collect(Collectors.toSet()));
    }

    /** Takes and returns the stored form of a context. The result is empty if nothing is left to show. */
    public byte[] shown(byte[] context) {
        if (!hides()) {
            return context;
        }
        if (members.isEmpty()) {
            return ChangeEvent.ABSENT;
        }
        if (!JsonSlice.of(context).isObject()) {
            return context;
        }
        Map<String, JsonSlice> shown = JsonSlice.of(context).members();
        shown.keySet().retainAll(members);
        return shown.isEmpty() ? ChangeEvent.ABSENT : JsonOutput.object(shown).bytes();
    }

    /** Returns whether the subject's events are logical messages whose content is a context that this rule hides. */
    public boolean masks(EventSubject subject) {
        return hides() && subject.kind() == EventSubject.Type.MESSAGE && TransactionContext.isPrefix(subject.name());
    }

    /** Returns the body itself unless the rule {@linkplain #masks masks} its content. */
    public EventBody rewrite(EventSubject subject, EventBody body) {
        if (!masks(subject)) {
            return body;
        }
        int length = ByteBuffer.wrap(body.bytes()).getInt(body.from());
        Map<String, JsonSlice> record = new JsonSlice(body.bytes(), body.from() + Integer.BYTES, length).members();
        record.put("content", JsonOutput.quoted(TableRules.MASK));
        record.remove("encoding");
        byte[] masked = JsonOutput.object(record).bytes();
        // The other fragments of a message are empty.
        ByteBuffer fragments = ByteBuffer.allocate(masked.length + EventBatch.FRAGMENTS * Integer.BYTES);
        return new EventBody(fragments.putInt(masked.length).put(masked).array(), 0, fragments.capacity(), false);
    }
}
