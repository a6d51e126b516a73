package dev.penstock.broker.features.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Says what a change does beyond storing its values. Stateless. */
public final class Effects {

    private Effects() {}

    public static List<String> of(Change change) {
        return switch (change.action()) {
            case CREATE -> ofCreation(change.resource());
            case UPDATE ->
                change.members().stream()
                        .map(member -> ofUpdate(change.resource(), member))
                        .filter(effect -> !effect.isEmpty())
                        .distinct()
                        .toList();
            case REPLACE ->
                Stream.concat(
                                Stream.of(ofDeletion(change.before().orElseThrow())),
                                ofCreation(change.resource()).stream())
                        .toList();
            case DELETE -> List.of(ofDeletion(change.resource()));
        };
    }

    private static List<String> ofCreation(Resource resource) {
        List<String> effects = new ArrayList<>();
        ObjectNode members = resource.members();
        if (resource.kind() == Kind.SOURCE) {
            effects.add("Postgres retains WAL for the slot " + resource.text("slot") + " until Penstock has read it.");
        }
        if (members.has("start")) {
            effects.add(
                    switch (resource.text("start")) {
                        case "latest" -> "It gets the events that are stored after its creation.";
                        case "earliest" -> "It begins with the oldest stored event.";
                        default -> "It begins at " + members.path("start") + ".";
                    });
        }
        if (members.path("exclusive_backfill").asBoolean()) {
            effects.add("It alone gets the existing rows of its tables.");
        } else if (members.path("backfill").asBoolean()) {
            effects.add("It gets the existing rows of its tables, and so does every other group that selects them.");
        }
        if (resource.kind() == Kind.WEBHOOK && !members.has("secret")) {
            effects.add("It gets a random signing secret that is not shown. Supply 'secret' to verify signatures.");
        }
        return effects;
    }

    private static String ofUpdate(Resource resource, String member) {
        return switch (resource.kind()) {
            case SOURCE ->
                member.equals("tables")
                        ? "New tables are added to the publication. A table that is not listed stays in it."
                        : "The source connects again, and continues at its position.";
            case STREAM ->
                resource.members().path(member).has("time")
                                || resource.members().path(member).has("bytes")
                        ? "Events beyond these limits are deleted, even if a group has not acknowledged them."
                        : "";
            case KEY ->
                member.equals("secret")
                        ? "The present secret stays valid for 12 hours."
                        : "The scopes apply at once, and the secret from before an earlier rotation stops working.";
            default ->
                switch (member) {
                    case "filter" ->
                        "It keeps its position, so it does not get earlier events that only the new filter selects.";
                    case "secret" -> "Requests are also signed with the present secret for 24 hours.";
                    case "message_retention" -> "Messages that are older than this leave the queue.";
                    default -> "";
                };
        };
    }

    private static String ofDeletion(Resource resource) {
        return switch (resource.kind()) {
            case SOURCE ->
                "Its stream stays. The slot " + resource.text("slot")
                        + " stays too, and retains WAL until you drop it.";
            case KEY -> "The key is revoked, and its id cannot be used again.";
            default ->
                "The " + resource.kind().word()
                        + " loses its position, its unacknowledged messages and its dead letters.";
        };
    }
}
