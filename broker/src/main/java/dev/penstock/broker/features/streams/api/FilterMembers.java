package dev.penstock.broker.features.streams.api;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.JsonMembers;
import dev.penstock.broker.http.Request;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;

/** The member {@code filter} of a body. */
public final class FilterMembers {

    private static final int MAX_ENTRIES = 1_000;

    /** Two names of 63 bytes, even if all of these are double quotes. */
    private static final int MAX_TABLE_CHARACTERS = 260;

    private FilterMembers() {}

    public static EventFilter of(JsonMembers body) {
        JsonMembers filter = body.object("filter").orElse(null);
        if (filter == null) {
            return EventFilter.ALL;
        }
        EventFilter found = checked(
                filter.texts("tables", MAX_ENTRIES),
                filter.texts("actions", MAX_ENTRIES),
                filter.text("where").orElse(""));
        filter.end();
        return found;
    }

    /** Reads it from a query, where commas separate tables and actions. */
    static EventFilter of(Request request) {
        return checked(
                request.query("tables").map(FilterMembers::parted).orElse(List.of()),
                request.query("actions").map(FilterMembers::parted).orElse(List.of()),
                request.query("where").orElse(""));
    }

    /** Compiles a filter, or refuses the request with the fault of its expression. */
    public static GroupFilter compiled(EventFilter filter) {
        return compiled(new GroupConfig.Builder().filter(filter).build());
    }

    static GroupFilter compiled(GroupConfig config) {
        try {
            return GroupFilter.compile(config);
        } catch (IllegalArgumentException wrong) {
            throw HttpFailure.invalid(String.valueOf(wrong.getMessage()));
        }
    }

    private static EventFilter checked(List<String> tables, List<String> actions, String where) {
        checkTables(tables);
        actions.forEach(FilterMembers::checkAction);
        return new EventFilter(tables, actions, where);
    }

    /** Splits at commas outside of quoted names. */
    private static List<String> parted(String text) {
        List<String> parts = new ArrayList<>();
        boolean quoted = false;
        int from = 0;
        for (int i = 0; i < text.length(); i++) {
            quoted ^= text.charAt(i) == '"';
            if (text.charAt(i) == ',' && !quoted) {
                parts.add(text.substring(from, i));
                from = i + 1;
            }
        }
        parts.add(text.substring(from));
        return parts;
    }

    private static void checkTables(List<String> tables) {
        for (String table : tables) {
            try {
                if (table.length() <= MAX_TABLE_CHARACTERS && !new TableFilter(List.of(table)).isEmpty()) {
                    continue;
                }
            } catch (IllegalArgumentException e) {
                // as one that is too long
            }
            throw HttpFailure.invalid("expected schema.* or " + TableName.RULE
                    + "; or another pattern, such as tenant_*.orders; in 'filter.tables', but got '"
                    + HttpFailure.shown(table) + "'");
        }
    }

    private static void checkAction(String word) {
        boolean known =
                Arrays.stream(Action.values()).anyMatch(action -> action.word().equals(word));
        if (!known) {
            throw HttpFailure.invalid("expected one of "
                    + Arrays.stream(Action.values()).map(Action::word).collect(Collectors.joining(", "))
                    + " in 'filter.actions', but got '" + HttpFailure.shown(word) + "'");
        }
    }
}
