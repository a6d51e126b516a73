package dev.penstock.broker.engine.resources;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.BooleanNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.Set;

/**
 * One resource of a file or of a cluster. Nobody changes its members.
 *
 * @param key its place in the file, such as {@code groups[0]}; empty for one of the cluster
 * @param members all members that have a value or a default, written so that equal values are equal JSON
 * @param secrets the names of the members that are never shown
 * @param named the names of the members that the file has, in contrast to defaults
 */
public record Resource(Kind kind, String key, ObjectNode members, Set<String> secrets, Set<String> named) {

    /** Stands for a secret that the cluster has, as in the responses about sinks. */
    public static final JsonNode STORED = BooleanNode.TRUE;

    public String name() {
        return text(kind.identifier());
    }

    /** Returns a text that no other resource of the same cluster has. */
    public String identity() {
        return identity(kind, name());
    }

    public static String identity(Kind kind, String name) {
        return (kind.isGroup() ? Kind.GROUP : kind).word() + " " + name;
    }

    /** Returns the empty text if the member is missing. */
    public String text(String member) {
        return members.path(member).asText("");
    }

    /** Returns the items of a list, and none if the member is missing. */
    public List<String> texts(String member) {
        return members.path(member).valueStream().map(JsonNode::asText).toList();
    }

    /** Returns the member with {@link #STORED} in place of each secret. */
    public JsonNode shown(String member) {
        JsonNode value = members.path(member);
        if (!secrets.contains(member) || value.isMissingNode()) {
            return value;
        }
        if (!value.isObject()) {
            return STORED;
        }
        ObjectNode names = members.objectNode();
        value.fieldNames().forEachRemaining(name -> names.set(name, STORED));
        return names;
    }

    public Resource with(ObjectNode otherMembers) {
        return new Resource(kind, key, otherMembers, secrets, named);
    }

    /** Returns this resource with those members of its export that a file has too, because they mean the same as the stored ones. */
    public Resource agreeingWith(Resource wanted, Resource exported) {
        ObjectNode agreed = members.deepCopy();
        exported.members.forEachEntry((name, value) -> {
            if (value.equals(wanted.members.get(name))) {
                agreed.set(name, value);
            }
        });
        return with(agreed);
    }

    public Problem problem(String member, String message) {
        return new Problem(key.isEmpty() || member.isEmpty() ? key : key + "." + member, message);
    }

    @Override
    public String toString() {
        return kind.word() + " " + name();
    }
}
