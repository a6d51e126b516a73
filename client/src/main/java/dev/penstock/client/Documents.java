package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Defines derived tables, whose rows are joined from several tables. Changes need the scope {@code admin}. Thread-safe. */
public final class Documents {
    private static final String PATH = "/v1/documents";
    private static final Duration DATABASE_TIME = Duration.ofSeconds(90);

    /**
     * The tables of a document. In an update, a component that is null keeps its value.
     *
     * @param columns those of the root; empty for all
     * @param with the joined tables, such as {@code items.products (name, price)}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Tree(
            @Nullable String root,
            @Nullable List<String> columns,
            @Nullable List<String> with) {
        public static Tree of(String root, String... with) {
            return new Tree(root, List.of(), List.of(with));
        }
    }

    /**
     * A definition with its progress. Its {@code toString} is its JSON.
     *
     * @param table the derived table, which a reader must name
     * @param state building, live, updating, waiting or broken
     * @param done the documents that unfinished builds and large changes have read, of about {@code estimated}
     * @param oversized the keys of the first documents that are too large for an event
     * @param readers the groups, webhooks and sinks that read it; null unless it comes from {@link #describe}
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Definition(
            String name,
            String stream,
            String table,
            String root,
            List<String> columns,
            List<String> with,
            int rate,
            List<Join> joins,
            String state,
            long done,
            long estimated,
            double lagSeconds,
            @Nullable String problem,
            List<String> oversized,
            List<String> warnings,
            @Nullable List<String> readers) {
        public Definition {
            oversized = Objects.requireNonNullElse(oversized, List.of());
            warnings = Objects.requireNonNullElse(warnings, List.of());
        }

        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    /** @param many true for an array, and false for an object */
    public record Join(String member, String table, boolean many, String on) {}

    /**
     * Its {@code toString} is its JSON.
     *
     * @param document null if there is no such row, or if a finding says why
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Preview(
            List<Table> tables,
            List<Finding> findings,
            @Nullable ObjectNode document) {
        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    /**
     * @param joined false if a foreign key only offers the table
     * @param entry the entry of {@link Tree#with} that joins it
     */
    public record Table(String table, boolean many, boolean joined, String entry) {}

    /** @param status fail or warn */
    public record Finding(String check, String status, String text, List<String> sql) {}

    private final Requests requests;

    Documents(Requests requests) {
        this.requests = requests;
    }

    public List<Definition> list() {
        return requests.list(PATH, "documents", Definition.class);
    }

    public Definition describe(String name) {
        return requests.get(path(name), Definition.class);
    }

    /**
     * Stores a definition, and begins to build the existing documents. Repeating it is no error.
     *
     * @param stream null for the default
     * @param rate documents a second for builds and large changes; null for the default
     */
    public Definition add(String name, @Nullable String stream, Tree tree, @Nullable Integer rate) {
        return send(
                "POST",
                PATH,
                Json.object(tree).put("name", name).put("stream", stream).put("rate", rate),
                Definition.class);
    }

    /** Does the same with any settings, by their names in the HTTP API. */
    public Definition add(String name, @Nullable String stream, Map<String, ?> settings) {
        return send("POST", PATH, Json.object(settings).put("name", name).put("stream", stream), Definition.class);
    }

    /** @param rate null to keep it */
    public Definition update(String name, Tree tree, @Nullable Integer rate) {
        return send("PATCH", path(name), Json.object(tree).put("rate", rate), Definition.class);
    }

    /** Does the same with any settings, by their names in the HTTP API. */
    public Definition update(String name, Map<String, ?> changes) {
        return send("PATCH", path(name), changes, Definition.class);
    }

    /** Reads the foreign keys again, and builds all documents again. */
    public Definition rebuild(String name) {
        return requests.call("POST", path(name) + "/rebuild", null, DATABASE_TIME, false, Definition.class);
    }

    /** The stored documents stay in the stream. */
    public void delete(String name) {
        requests.delete(path(name));
    }

    /**
     * Checks a tree and reads one document, without storing anything.
     *
     * @param key a text for each column of the root's key; empty for the first document
     */
    public Preview preview(@Nullable String stream, Tree tree, List<String> key) {
        return send(
                "POST",
                PATH + "/preview",
                Json.object(tree).put("stream", stream).putPOJO("key", key),
                Preview.class);
    }

    /** Does the same with the members of a tree, by their names in the HTTP API. */
    public Preview preview(@Nullable String stream, Map<String, ?> tree, List<String> key) {
        return send(
                "POST",
                PATH + "/preview",
                Json.object(tree).put("stream", stream).putPOJO("key", key),
                Preview.class);
    }

    /** Does the same for a stored definition. */
    public Preview preview(String name, List<String> key) {
        return send("POST", path(name) + "/preview", Map.of("key", key), Preview.class);
    }

    private <T> T send(String method, String path, Object body, Class<T> type) {
        return requests.call(method, path, Json.write(body), DATABASE_TIME, true, type);
    }

    private static String path(String name) {
        return PATH + "/" + Requests.encoded(name);
    }
}
