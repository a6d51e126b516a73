package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonCreator;
import com.fasterxml.jackson.annotation.JsonValue;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Event of a stream. {@link #json} also has members that this version does not know. If a transform has a format or
 * a body, use {@link #body}: the other methods read the members of a native event.
 *
 * @param json whole event; callers must not change it
 */
public record Event(ObjectNode json) {

    /** A body that is no object is the only member of {@link #json}, under this name. */
    private static final String VALUE = "__value";

    @JsonCreator(mode = JsonCreator.Mode.DELEGATING)
    static Event of(JsonNode body) {
        return new Event(
                body instanceof ObjectNode object
                        ? object
                        : JsonNodeFactory.instance.objectNode().set(VALUE, body));
    }

    /** The message as the node has sent it. The body of a transform may also be an array, a string, a number or a boolean. */
    @JsonValue
    public JsonNode body() {
        JsonNode value = json.path(VALUE);
        return json.size() == 1 && (value.isArray() || (value.isValueNode() && !value.isNull())) ? value : json;
    }

    /** Maps the message of a format or a body, as {@link #row(Class)} maps a row. */
    public <T extends Record> T body(Class<T> type) {
        return EventMapper.standard().body(this, type);
    }

    /** Does the same for any class that Jackson can make, with the arguments of a generic one. */
    public <T> T body(Class<T> type, Class<?>... typeArguments) {
        return EventMapper.standard().body(this, type, typeArguments);
    }

    /** In any other message, {@code id} may be a column. */
    boolean isNative() {
        return json.path("id").isTextual()
                && json.path("offset").isTextual()
                && metadata().path("commit_lsn").isTextual();
    }

    public String id() {
        return json.path("id").asText();
    }

    /** 16 digits, zero-padded. */
    public String offset() {
        return json.path("offset").asText();
    }

    /** insert, update, delete, truncate, read, message or gap; schema, if the filter names it; or error, if the transform of a reader has failed. */
    public String action() {
        return json.path("action").asText();
    }

    /** Row; a null node for truncate. Lacks large (TOAST) values that an update did not change, and the {@link #omitted} ones. */
    public JsonNode row() {
        return json.path("record");
    }

    /**
     * Maps the row to a record, with exact numbers and times. The component {@code createdAt} takes the column of that name,
     * or {@code created_at}. Columns without a component are ignored. {@link EventMapper} does this with a Jackson of yours.
     *
     * @throws RowMappingException if a value does not fit, or if the event lacks a column whose component is no {@link Column}
     */
    public <T extends Record> T row(Class<T> type) {
        return EventMapper.standard().row(this, type);
    }

    /** Does the same for any class that Jackson can make, with the arguments of a generic one. */
    public <T> T row(Class<T> type, Class<?>... typeArguments) {
        return EventMapper.standard().row(this, type, typeArguments);
    }

    /** The row as values of the JDK: strings, booleans, Long, BigInteger, BigDecimal, lists, maps and null. Unmodifiable; empty without a row. */
    public Map<String, @Nullable Object> rowAsMap() {
        return PlainValues.members(row());
    }

    /** The row as JSON, for any library. */
    public String rowAsJson() {
        return text(row());
    }

    /** Old values of changed columns, as far as Postgres sends them. */
    public JsonNode changes() {
        return json.path("changes");
    }

    /** Maps the old values as {@link #row(Class)} does. A column that may not have changed needs a {@link Column}. */
    public <T extends Record> T changes(Class<T> type) {
        return EventMapper.standard().changes(this, type);
    }

    /** Does the same for any class that Jackson can make, with the arguments of a generic one. */
    public <T> T changes(Class<T> type, Class<?>... typeArguments) {
        return EventMapper.standard().changes(this, type, typeArguments);
    }

    /** The old values, in the form of {@link #rowAsMap}. */
    public Map<String, @Nullable Object> changesAsMap() {
        return PlainValues.members(changes());
    }

    /** The old values as JSON, for any library. */
    public String changesAsJson() {
        return text(changes());
    }

    /** Returns the columns whose values {@link #row()} lacks because they are too large for an event, with their sizes in bytes. */
    public Map<String, Long> omitted() {
        Map<String, Long> sizes = new LinkedHashMap<>();
        metadata()
                .path("omitted")
                .path("record")
                .properties()
                .forEach(column -> sizes.put(column.getKey(), column.getValue().asLong()));
        return sizes;
    }

    /** Why the filter or the transform of a reader has failed, in an item with the action {@code error}; else empty. */
    public String error() {
        return json.path("error").path("detail").asText("");
    }

    public JsonNode metadata() {
        return json.path("metadata");
    }

    public String stream() {
        return metadata().path("stream").asText();
    }

    /** Empty if the event belongs to no table. */
    public String schema() {
        return metadata().path("schema").asText("");
    }

    /** Empty if the event belongs to no table. */
    public String table() {
        return metadata().path("table").asText("");
    }

    /** Columns of the primary key; a null node if there is none. */
    public JsonNode key() {
        return metadata().path("key");
    }

    /** Maps the key as {@link #row(Class)} does. */
    public <T extends Record> T key(Class<T> type) {
        return EventMapper.standard().key(this, type);
    }

    /** Does the same for any class that Jackson can make, with the arguments of a generic one. */
    public <T> T key(Class<T> type, Class<?>... typeArguments) {
        return EventMapper.standard().key(this, type, typeArguments);
    }

    /** The key, in the form of {@link #rowAsMap}. */
    public Map<String, @Nullable Object> keyAsMap() {
        return PlainValues.members(key());
    }

    public String commitLsn() {
        return metadata().path("commit_lsn").asText();
    }

    public long commitOrdinal() {
        return metadata().path("commit_ordinal").asLong();
    }

    public Instant commitTimestamp() {
        return Instant.parse(metadata().path("commit_timestamp").asText());
    }

    /** Returns the object that the application wrote as the context of the transaction, or a missing node. */
    public JsonNode context() {
        return metadata().path("context");
    }

    /** Returns why the application's context was refused, such as {@code too_large}. It is empty if none was. */
    public String contextError() {
        return metadata().path("context_error").asText("");
    }

    /** JSON of a part of an event, such as its row. Jackson's {@code toString} is limited to 1,000 levels. */
    public static String text(JsonNode part) {
        return part.isMissingNode() ? "" : Json.text(part);
    }

    @Override
    public String toString() {
        return Json.text(body());
    }
}
