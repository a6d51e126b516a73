package dev.penstock.broker.features.streams.api;

import static com.fasterxml.jackson.annotation.JsonInclude.Include.NON_EMPTY;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.text.TypedTable;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.Codec;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Like;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.RecordReader;
import dev.penstock.broker.http.bind.RecordWriter;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.Schemas;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import java.io.IOException;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/** The codec of a filter, and its form in a query. */
public final class FilterMembers implements Codec<EventFilter> {

    private static final int MAX_ENTRIES = 1_000;

    /** Two names of 63 bytes, even if all of these are double quotes. */
    private static final int MAX_TABLE_CHARACTERS = 260;

    @Doc("Selects events. A member that is missing does not narrow the selection.")
    public record Filter(
            @Safe
            @Doc(
                    "Each is `schema.table` or a pattern such as `tenant_*.orders`. A name with a dot or a `*` needs double quotes.")
            @JsonInclude(NON_EMPTY)
            @Range(max = MAX_ENTRIES)
            List<String> tables,

            @Safe @Like(Action.class) @JsonInclude(NON_EMPTY) @Range(max = MAX_ENTRIES)
            List<String> actions,

            @Doc("An expression over the values of the event, of at most 4,096 characters.")
            Optional<String> where) {}

    @Override
    public ObjectNode schema(Schemas schemas) {
        return schemas.of(Filter.class);
    }

    @Override
    public EventFilter read(JsonNode json, String name) {
        Filter filter = RecordReader.read(Filter.class, json, name);
        return checked(filter.tables(), filter.actions(), filter.where().orElse(""));
    }

    @Override
    public void write(EventFilter filter, JsonGenerator out) throws IOException {
        Optional<String> where = Optional.of(filter.where()).filter(text -> !text.isEmpty());
        RecordWriter.write(out, new Filter(filter.tables(), filter.actions(), where));
    }

    /** A filter as unwrapped parameters of a query. */
    record InQuery(
            @Doc("Tables or patterns, separated by commas.") Optional<String> tables,
            @Doc("Actions, separated by commas.") Optional<String> actions,

            @Doc("An expression, as in the filter of a group.")
            Optional<String> where) {

        EventFilter filter() {
            return checked(
                    tables.map(TypedTable::parted).orElse(List.of()),
                    actions.map(TypedTable::parted).orElse(List.of()),
                    where.orElse(""));
        }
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
