package dev.penstock.sinks.search;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns an event into changes of documents. It is a pure function. */
record EventChanges(SearchSettings.Mapping mapping, Names names) {

    /** Stands for an unchanged value while the body is built. No text of Postgres has the character zero. */
    private static final String MARK = "\0unchanged\0";

    /** Throws {@link InvalidEventException} if the event cannot become a document. */
    List<Change> of(SinkEvent event) {
        return switch (event.action()) {
            case INSERT, UPDATE, READ -> written(event, parse(event.json()));
            case DELETE -> List.of(new Change.Delete(event.offset(), address(event)));
            case TRUNCATE ->
                mapping.truncate()
                        ? List.of(new Change.Truncate(event.offset(), new Address(index(event), "")))
                        : List.of();
            case MESSAGE, GAP -> List.of();
        };
    }

    private List<Change> written(SinkEvent event, JsonNode json) {
        Address address = address(event);
        Address former = json.path("changes").isEmpty() ? address : formerAddress(event, json, address);
        JsonNode document = mapping.body().isPresent() ? parse(event.body()) : json.path("record");
        if (!(document instanceof ObjectNode object)) {
            throw new InvalidEventException("expected the body to be a JSON object, because it becomes a document");
        }
        Change write = new Change.Write(event.offset(), address, object, missing(event, json), former);
        return former.equals(address) ? List.of(write) : List.of(write, new Change.Delete(event.offset(), former));
    }

    private Address address(SinkEvent event) {
        List<String> key = mapping.id().map(id -> List.of(id.apply(event))).orElseGet(() -> keyValues(event));
        return new Address(index(event), names.idOf(key));
    }

    private String index(SinkEvent event) {
        if (mapping.index().isEmpty()) {
            return names.indexOf(event.schema(), event.table());
        }
        String name = mapping.index().get().apply(event);
        if (!names.isIndex().test(name)) {
            throw new InvalidEventException("expected the setting index to give a name of " + names.indexRule());
        }
        return name;
    }

    /** A number and its text give the same id, because a source can write a bigint in either form. */
    private static List<String> keyValues(SinkEvent event) {
        List<String> values = new ArrayList<>();
        for (JsonNode value : Documents.parse(event.key())) {
            values.add(value.isValueNode() ? value.asText() : new String(Documents.bytes(value), UTF_8));
        }
        if (values.isEmpty()) {
            throw new InvalidEventException("the row has no key, or the transform hides it; give the table a primary"
                    + " key, or give the sink the setting id");
        }
        return values;
    }

    /** Asks where the row with its old values belongs, which covers the key and the columns that expressions use. */
    private Address formerAddress(SinkEvent event, JsonNode json, Address present) {
        ObjectNode changes = Documents.copy(json.path("changes"));
        ObjectNode key = Documents.copy(Documents.parse(event.key()));
        changes.properties().stream()
                .filter(change -> key.has(change.getKey()))
                .forEach(change -> key.set(change.getKey(), change.getValue()));
        byte[] before = event.json();
        if (mapping.index().isPresent() || mapping.id().isPresent()) {
            ObjectNode old = Documents.with(json, List.of("metadata", "key"), key);
            old.set("record", Documents.copy(json.path("record")).setAll(changes));
            before = Documents.bytes(old);
        }
        try {
            return address(variant(event, Documents.bytes(key), before));
        } catch (InvalidEventException oldRowHadNoDocument) {
            return present;
        }
    }

    private List<List<String>> missing(SinkEvent event, JsonNode json) {
        List<String> columns =
                json.path("unchanged").valueStream().map(JsonNode::asText).toList();
        if (columns.isEmpty() || mapping.body().isEmpty()) {
            return columns.stream().map(List::of).toList();
        }
        return missingInBody(event, json, columns, mapping.body().get());
    }

    /** Builds the body once more with marks for the unchanged values, to learn where the document has them. */
    private static List<List<String>> missingInBody(
            SinkEvent event, JsonNode json, List<String> columns, Function<SinkEvent, byte[]> body) {
        ObjectNode record = Documents.copy(json.path("record"));
        columns.forEach(column -> record.put(column, MARK));
        ObjectNode marked = Documents.copy(json);
        marked.set("record", record);
        marked.putArray("unchanged");
        List<List<String>> paths = new ArrayList<>();
        findMarks(parse(body.apply(variant(event, event.key(), Documents.bytes(marked)))), List.of(), paths);
        return paths;
    }

    /** A member that is computed from a mark cannot be made without the value, and cannot be kept either. */
    private static void findMarks(JsonNode value, List<String> path, List<List<String>> found) {
        if (value.isObject()) {
            for (Map.Entry<String, JsonNode> member : value.properties()) {
                findMarks(
                        member.getValue(),
                        Stream.concat(path.stream(), Stream.of(member.getKey())).toList(),
                        found);
            }
        } else if (MARK.equals(value.textValue())) {
            found.add(path);
        } else if (value.toString().contains("u0000unchanged")) {
            throw new InvalidEventException("the body needs a large value that the update did not change, and that the"
                    + " event therefore lacks; set REPLICA IDENTITY FULL on the table");
        }
    }

    private static SinkEvent variant(SinkEvent of, byte[] key, byte[] json) {
        return new SinkEvent(
                of.offset(), of.id(), of.action(), of.schema(), of.table(), of.commitMicros(), key, json, json);
    }

    private static JsonNode parse(byte[] json) {
        JsonNode value = Documents.parseEvent(json);
        if (value.isMissingNode()) {
            throw new InvalidEventException("the event has JSON that is nested deeper than " + Documents.MAX_DEPTH
                    + " levels, or a number with more than " + Documents.MAX_NUMBER_CHARACTERS + " digits");
        }
        return value;
    }
}
