package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Passes a part of an event to a reader, and explains a failure in terms of the event. Immutable. */
record RowMapping(Event event, Part part) {

    enum Part {
        ROW,
        CHANGES,
        KEY,
        BODY
    }

    Object map(Function<JsonNode, Object> reader) {
        JsonNode columns = switch (part) {
            case ROW -> event.row();
            case CHANGES -> event.changes();
            case KEY -> event.key();
            case BODY -> event.body();
        };
        if (columns.isMissingNode()) {
            throw failure("the message is no native event; if the group has a format or a body, use body(Class)");
        }
        if (!columns.isObject()) {
            throw failure("the event has no such columns");
        }
        try {
            return reader.apply(columns);
        } catch (Misfit misfit) {
            String path = misfit.path();
            throw switch (misfit.reason()) {
                case Misfit.Unfit(String problem) -> failure((path.isEmpty() ? "it " : "'" + path + "' ") + problem);
                case Misfit.Absent absent -> failure(lacks(columns, path, absent));
                case Misfit.Thrown(RuntimeException exception) -> exception;
            };
        }
    }

    private String lacks(JsonNode columns, String path, Misfit.Absent absent) {
        String prefix = path.isEmpty() ? "" : path + ".";
        return absent.type().getSimpleName() + " needs '" + prefix + String.join("' or '" + prefix, absent.columns())
                + "', but " + (path.isEmpty() ? whyAbsent(columns, absent.columns()) : "the value lacks it")
                + "; a component that may be absent needs the type Column<T>";
    }

    private String whyAbsent(JsonNode columns, List<String> names) {
        if (part == Part.ROW && names.stream().anyMatch(event.omitted()::containsKey)) {
            return "its value is too large for an event";
        }
        if (part == Part.CHANGES) {
            return "only changed columns have an old value, and those outside the key only with REPLICA IDENTITY FULL";
        }
        for (JsonNode unchanged : event.json().path("unchanged")) {
            if (names.contains(unchanged.asText())) {
                return "Postgres does not send a large value that an update has left unchanged";
            }
        }
        List<String> present = new ArrayList<>();
        columns.fieldNames().forEachRemaining(present::add);
        return part == Part.ROW && event.action().equals("delete")
                ? "a delete has only the columns of the replica identity, " + present
                : "the columns are " + present;
    }

    private RowMappingException failure(String reason) {
        String table = event.table().isEmpty() ? "" : " of " + event.schema() + "." + event.table();
        String subject = event.isNative() ? event.action() + table + " at offset " + event.offset() : "message";
        return new RowMappingException(
                "cannot map the " + part.name().toLowerCase(Locale.ROOT) + " of the " + subject + ": " + reason);
    }
}
