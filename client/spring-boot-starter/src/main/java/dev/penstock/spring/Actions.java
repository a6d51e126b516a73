package dev.penstock.spring;

import dev.penstock.client.Event;
import dev.penstock.client.GroupInfo;
import dev.penstock.client.MessageHandler;
import dev.penstock.client.Reject;
import dev.penstock.client.RowMappingException;
import java.util.List;
import java.util.Optional;

/**
 * The actions that a listener takes. Immutable.
 *
 * @param taken empty if it takes everything, which includes the messages of a format and actions that this version does not know
 * @param areNamed whether the annotation has named them
 */
record Actions(List<String> taken, boolean areNamed) {

    private static final String GAP = "gap";
    private static final List<String> ALL =
            List.of("insert", "update", "read", "delete", "truncate", "message", "schema", GAP);
    private static final List<String> WITH_NEW_ROW = List.of("insert", "update", "read");
    private static final List<String> WITHOUT_ROW = List.of("truncate", "schema", GAP);

    /**
     * Throws {@link IllegalArgumentException} if a method with such parameters cannot take the named actions.
     *
     * @param takesEvent whether the method can see the action
     */
    static Actions of(List<String> named, boolean takesRow, boolean takesEvent) {
        List<String> taken = named.isEmpty() && takesRow
                ? WITH_NEW_ROW
                : named.stream().distinct().toList();
        for (String action : taken) {
            if (!ALL.contains(action)) {
                throw new IllegalArgumentException("expected actions among " + ALL + ", but got '" + action + "'");
            }
            if (takesRow && WITHOUT_ROW.contains(action)) {
                throw new IllegalArgumentException("expected no parameter for the row, because a " + action
                        + " has none; take only the Event, and map its row where it has one");
            }
        }
        if (takesRow && !takesEvent && taken.size() > 1 && !WITH_NEW_ROW.containsAll(taken)) {
            throw new IllegalArgumentException(
                    "expected a parameter for the Event too, because a row alone does not tell the actions " + taken
                            + " apart");
        }
        return new Actions(taken, !named.isEmpty());
    }

    /** Says why a listener cannot consume the group, and what helps. */
    Optional<String> mismatch(GroupInfo group) {
        if (taken.isEmpty()) {
            return Optional.empty();
        }
        if (group.transform().isShaped()) {
            return Optional.of(
                    "needs native events, but the group has a format or a body; take only the Event, name no actions,"
                            + " and read event.body()");
        }
        List<String> others = deliveredBy(group).stream()
                .filter(action -> !action.equals(GAP) && !taken.contains(action))
                .toList();
        if (others.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of(
                "takes the actions " + taken + ", but the group also delivers " + others
                        + "; name only the former as the actions in the filter of the group, or handle the latter and name them in the annotation");
    }

    /** Returns the named actions that the group does not deliver. They are no reason to refuse it, because a listener must take an action first. */
    List<String> missingIn(GroupInfo group) {
        List<String> delivered = deliveredBy(group);
        return taken.stream()
                .filter(action -> areNamed && !action.equals(GAP) && !delivered.contains(action))
                .toList();
    }

    /** Returns a handler that rejects what no further delivery can help, because that would block the later changes of its row. */
    MessageHandler guarding(String listener, MessageHandler handler) {
        return message -> {
            Optional<String> refusal = refusal(message.event());
            if (refusal.isPresent()) {
                throw new Reject(listener + " " + refusal.get());
            }
            try {
                handler.handle(message);
            } catch (RowMappingException e) {
                if (!message.event().action().equals("delete")) {
                    throw e;
                }
                throw new Reject(
                        listener + " cannot map a delete, which by default has only the key: " + e.getMessage(), e);
            }
        };
    }

    /** Says why the listener does not get the event. Every group gets gaps, and a filter can change while its consumer runs. */
    Optional<String> refusal(Event event) {
        if (taken.isEmpty() || taken.contains(event.action())) {
            return Optional.empty();
        }
        if (event.action().equals(GAP)) {
            return Optional.of(
                    "has missed changes, because the stream has a gap; make up for them, and then purge this dead letter");
        }
        // In the message of a format, the member can be a column.
        String seen = ALL.contains(event.action()) ? "the action " + event.action() : "none of them";
        return Optional.of("takes the actions " + taken + ", but the event has " + seen);
    }

    private static List<String> deliveredBy(GroupInfo group) {
        if (group.json().path("kind").asText().equals("queue")) {
            return List.of("message");
        }
        if (!group.actions().isEmpty()) {
            return group.actions();
        }
        List<String> tables = group.tables();
        if (!tables.isEmpty() && tables.stream().allMatch(table -> table.startsWith("timers."))) {
            return List.of("insert");
        }
        boolean hasDeletes = !group.mode().equals("rows");
        return ALL.stream()
                .filter(action -> switch (action) {
                    case "delete", "truncate" -> hasDeletes;
                    case "message" -> tables.isEmpty();
                    default -> WITH_NEW_ROW.contains(action);
                })
                .toList();
    }
}
