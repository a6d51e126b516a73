package dev.penstock.sinks.types.search;

import dev.penstock.sinks.EventParts;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Turns an event into changes of documents. It is for one thread, because it remembers the fields of the last table. */
final class EventChanges {

    /** Stands for an unchanged value while the body is built. No text of Postgres has the character zero. */
    private static final String MARK = "\0unchanged\0";

    /** An expression cannot name more places. Only a json column that imitates the mark has them. */
    private static final int MAX_MARKS = 16_384;

    private final SearchSettings.Mapping mapping;
    private final Names names;
    private Optional<TableVersion> lastVersion = Optional.empty();
    private NumericFields numerics = NumericFields.NONE;

    EventChanges(SearchSettings.Mapping mapping, Names names) {
        this.mapping = mapping;
        this.names = names;
    }

    Names names() {
        return names;
    }

    SearchSettings.Mapping mapping() {
        return mapping;
    }

    /** Throws {@link InvalidEventException} if the event cannot become a document. */
    List<Change> of(SinkEvent event) {
        return switch (event.action()) {
            case INSERT, UPDATE, READ -> written(event, new EventParts(event));
            case DELETE -> List.of(new Change.Delete(event.offset(), address(event)));
            case TRUNCATE ->
                emptiesIndex(event)
                        ? List.of(new Change.Truncate(event.offset(), new Address(index(event), "")))
                        : List.of();
            case MESSAGE, GAP, SCHEMA -> List.of();
        };
    }

    /** Joined documents rely on a truncate to remove those that are gone. An index that the user has named may hold other data too. */
    boolean emptiesIndex(SinkEvent truncate) {
        return mapping.truncate()
                || (mapping.index().isEmpty()
                        && truncate.version().filter(TableVersion::isDerived).isPresent());
    }

    private List<Change> written(SinkEvent event, EventParts parts) {
        Address address = address(event);
        Address former = parts.hasOldValues() ? formerAddress(parts, address) : address;
        JsonSlice document = withinDepth(
                mapping.body().isPresent() ? JsonSlice.of(event.body()).trimmed() : parts.wholeRecord());
        if (!document.isObject()) {
            throw new InvalidEventException("expected the body to be a JSON object, because it becomes a document");
        }
        Change write = new Change.Write(
                event.offset(),
                address,
                numericsOf(event).convert(JsonDocument.of(document)),
                missing(event, parts),
                former);
        return former.equals(address) ? List.of(write) : List.of(write, new Change.Delete(event.offset(), former));
    }

    private NumericFields numericsOf(SinkEvent event) {
        if (mapping.numbers() != SearchSettings.Numbers.NONE && !event.version().equals(lastVersion)) {
            lastVersion = event.version();
            numerics = NumericFields.among(lastVersion.stream()
                    .flatMap(version -> Field.all(version, mapping).stream())
                    .filter(field -> mapping.numbers() == SearchSettings.Numbers.ALL || field.isJoined())
                    .toList());
        }
        return numerics;
    }

    Address address(SinkEvent event) {
        List<String> key = mapping.id().map(id -> List.of(id.apply(event))).orElseGet(() -> keyValues(event));
        return new Address(index(event), names.idOf(key));
    }

    String index(SinkEvent event) {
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
        JsonSlice.of(event.key())
                .forEachMember((name, value) ->
                        values.add(value.isString() || value.isDigits() ? value.text() : Documents.normalized(value)));
        if (values.isEmpty()) {
            throw new InvalidEventException("the row has no key, or the transform hides it; give the table a primary"
                    + " key, or give the sink the setting id");
        }
        return values;
    }

    /** Asks where the row with its old values belongs, which covers the key and the columns that expressions use. */
    private Address formerAddress(EventParts parts, Address present) {
        boolean usesRow = mapping.index().isPresent() || mapping.id().isPresent();
        try {
            return address(usesRow ? parts.oldEvent() : parts.copy(parts.oldKey(), Map.of()));
        } catch (InvalidEventException oldRowHadNoDocument) {
            return present;
        }
    }

    private List<List<String>> missing(SinkEvent event, EventParts parts) {
        List<String> columns = parts.lacking();
        if (columns.isEmpty() || mapping.body().isEmpty()) {
            return columns.stream().map(List::of).toList();
        }
        return missingInBody(event, parts, columns, mapping.body().get());
    }

    /** Builds the body once more with marks for the unchanged values, to learn where the document has them. */
    private static List<List<String>> missingInBody(
            SinkEvent event, EventParts parts, List<String> columns, Function<SinkEvent, byte[]> body) {
        Map<String, JsonDocument> marks = new LinkedHashMap<>();
        columns.forEach(column -> marks.put(column, JsonDocument.string(MARK)));
        SinkEvent marked = parts.copy(
                event.key(),
                Map.of("record", JsonDocument.of(parts.get("record")).with(marks), "unchanged", JsonDocument.of("[]")));
        List<List<String>> paths = new ArrayList<>();
        findMarks(withinDepth(JsonSlice.of(body.apply(marked))), List.of(), paths);
        return paths;
    }

    /** A member that is computed from a mark cannot be made without the value, and cannot be kept either. */
    private static void findMarks(JsonSlice value, List<String> path, List<List<String>> found) {
        if (!value.contains("u0000unchanged")) {
            return;
        }
        if (value.isObject()) {
            value.forEachPair((name, member) -> findMarks(
                    member, Stream.concat(path.stream(), Stream.of(name.name())).toList(), found));
        } else if (MARK.equals(value.name()) && !path.isEmpty() && found.size() < MAX_MARKS) {
            found.add(path);
        } else {
            throw new InvalidEventException("the body needs a large value that the update did not change, and that the"
                    + " event therefore lacks; run penstock sources replica-identity for the table");
        }
    }

    private static JsonSlice withinDepth(JsonSlice value) {
        if (value.depth() > Documents.MAX_DEPTH) {
            throw new InvalidEventException(
                    "the event has JSON that is nested deeper than " + Documents.MAX_DEPTH + " levels");
        }
        return value;
    }
}
