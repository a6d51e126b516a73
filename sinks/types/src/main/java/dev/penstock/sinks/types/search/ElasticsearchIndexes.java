package dev.penstock.sinks.types.search;

import static dev.penstock.sinks.types.search.ElasticsearchErrors.success;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.search.SearchHttp.Response;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.model.Failure;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the indexes of one sink, and adds fields to their mappings. It creates an index without fields and reads it back, so that the
 * user's index templates come first. It is for one thread.
 */
final class ElasticsearchIndexes {

    private static final Logger LOG = LoggerFactory.getLogger(ElasticsearchIndexes.class);

    /**
     * The server remembers the version of a deleted document for {@code gc_deletes}, and refuses late requests for that long.
     * With {@code ignore_malformed} a value such as the timestamp infinity does not keep the rest of its row from being found.
     */
    private static final Map<String, Object> NEW_INDEX =
            Map.of("index.gc_deletes", "10m", "index.mapping.ignore_malformed", true);

    /** The member of an index's {@code _meta} that says whose offsets its versions are. */
    private static final String STREAM = "penstock_stream";

    private static final Outcome OTHER_STREAM = Outcome.misconfigured(
            Failure.of("the index was filled from another stream or cluster, whose offsets would make the server"
                    + " ignore these events; delete the index, or change the setting index"));

    private static final int MAX_KNOWN_INDEXES = 10_000;

    /** The server limits the first line of a request to 4 KiB. */
    private static final int MAX_LIST_CHARACTERS = 2_000;

    /**
     * What is known of an index. The sink adds fields only to one that it {@code manages}.
     *
     * @param isVisible false if the user may not read its mapping, and so cannot tell whether it exists
     * @param undecided arrays of floats, whose first value will show whether they are embeddings
     */
    private record Index(boolean manages, boolean isVisible, Set<String> declared, List<Field> undecided) {

        Index(boolean manages, boolean isVisible) {
            this(manages, isVisible, new HashSet<>(), new ArrayList<>());
        }
    }

    private final Api api;
    private final Map<String, Index> known = new HashMap<>();
    private final Map<String, List<SourceFilter>> filtersOfBatch = new HashMap<>();
    private String stream = "";
    private Consumer<String> missing = index -> {};

    ElasticsearchIndexes(Api api) {
        this.api = api;
    }

    /** Forgets the indexes that were deleted, because a write would create them again unnoticed, and with guessed types. */
    void begin(String ofStream, Set<String> names, Consumer<String> missing) {
        this.missing = missing;
        stream = ofStream;
        filtersOfBatch.clear();
        if (known.size() > MAX_KNOWN_INDEXES) {
            known.clear();
        }
        List<String> some = new ArrayList<>();
        int characters = 0;
        for (String name : names) {
            Index index = known.get(name);
            if (index != null && index.isVisible) {
                some.add(name);
                characters += Api.encode(name).length() + 1;
            }
            if (characters > MAX_LIST_CHARACTERS) {
                forgetDeleted(some);
                some.clear();
                characters = 0;
            }
        }
        forgetDeleted(some);
    }

    private void forgetDeleted(List<String> names) {
        if (!names.isEmpty()) {
            String list = names.stream().map(Api::encode).collect(Collectors.joining(","));
            Response response = api.call("GET", "/" + list + "/_mapping?filter_path=**._meta." + STREAM);
            JsonNode found = Documents.parse(response.body());
            // One missing index fails the whole request, and each is then opened again.
            names.forEach(name -> known.computeIfPresent(
                    name, (same, index) -> response.isSuccess() && (!index.manages || found.has(name)) ? index : null));
        }
    }

    void declare(String name, List<Field> fields) {
        Index index = known.computeIfAbsent(name, this::open);
        if (!index.manages || fields.stream().allMatch(field -> index.declared.contains(field.name()))) {
            return;
        }
        List<JsonNode> mappings = mappings(name);
        Map<String, Object> added = new LinkedHashMap<>();
        List<Field> undecided = new ArrayList<>();
        for (Field field : fields) {
            if (index.declared.contains(field.name())
                    || !mappings.stream().allMatch(mapping -> ElasticsearchFields.leavesToGuessing(mapping, field))) {
                continue;
            }
            if (field.mayBeEmbedding()) {
                undecided.add(field);
            } else {
                added.put(field.name(), ElasticsearchFields.definition(field.kind()));
            }
        }
        if (!added.isEmpty()) {
            addFields(name, added);
        }
        index.undecided.addAll(undecided);
        fields.forEach(field -> index.declared.add(field.name()));
    }

    /** Creates the index of a change if it is missing, and gives a type to each array of floats whose first value the change has. */
    void prepare(Change change) {
        Index index = known.computeIfAbsent(change.address().index(), this::open);
        if (change instanceof Change.Write write) {
            index.undecided.removeIf(field -> declareByValue(write, field));
        }
    }

    /** Returns false if the document has no value to decide by. */
    private boolean declareByValue(Change.Write write, Field field) {
        JsonDocument value = write.document();
        for (String member : field.path()) {
            value = value.member(member);
        }
        long length = value.slice().elements().count();
        if (length == 0) {
            return false;
        }
        String name = write.address().index();
        if (mappings(name).stream().allMatch(mapping -> ElasticsearchFields.leavesToGuessing(mapping, field))) {
            Optional<Response> asVector =
                    ElasticsearchFields.embedding(length).map(vector -> putMapping(name, Map.of(field.name(), vector)));
            // OpenSearch does not have this type.
            if (asVector.isEmpty() || isRefused(asVector.get())) {
                addFields(name, Map.of(field.name(), ElasticsearchFields.definition(field.kind())));
            }
        }
        return true;
    }

    private Response putMapping(String name, Map<String, Object> fields) {
        return api.call("PUT", path(name) + "/_mapping", Map.of("properties", fields));
    }

    private void addFields(String name, Map<String, Object> fields) {
        isApplied(
                putMapping(name, fields),
                "add fields to the index",
                "raise index.mapping.total_fields.limit, or give the fields their types yourself");
    }

    private Index open(String name) {
        Response response = api.call("GET", path(name) + "/_mapping?filter_path=**._meta." + STREAM);
        if (response.status() == 404) {
            missing.accept(name);
            return new Index(create(name), true);
        }
        List<String> streams =
                response.status() == 403 ? List.of() : success(response).findValuesAsText(STREAM);
        if (!streams.stream().allMatch(stream::equals)) {
            throw new RequestFailed(OTHER_STREAM);
        }
        return new Index(!streams.isEmpty(), response.status() != 403);
    }

    /**
     * Leaves out the settings that a refusal names, because Elastic Cloud Serverless has no {@code gc_deletes}. Returns false if the
     * user may not create the index. The first write then does that, or says why it cannot.
     */
    private boolean create(String name) {
        Map<String, Object> settings = new HashMap<>(NEW_INDEX);
        while (true) {
            Object index = Map.of("settings", settings, "mappings", Map.of("_meta", Map.of(STREAM, stream)));
            Response response = api.call("PUT", path(name), index);
            String error = Documents.parse(response.body()).path("error").toString();
            if (response.status() != 400 || !settings.keySet().removeIf(error::contains)) {
                return isApplied(
                        response,
                        "create the index",
                        "correct the index templates that match it, or create it yourself");
            }
        }
    }

    /** Returns false if the sink's user lacks the privilege, which is optional. Any other refusal holds the sink. */
    private static boolean isApplied(Response response, String action, String fix) {
        if (!isRefused(response)) {
            return true;
        }
        if (response.status() == 403) {
            LOG.warn("A search server does not allow a sink's user to {}, and will guess the types of fields", action);
            return false;
        }
        throw new RequestFailed(Outcome.needsRepair("the search server refused to " + action
                + Statuses.inBrackets(ElasticsearchErrors.type(response)) + "; " + fix));
    }

    /** Refuses a write whose unchanged value the index does not store, because writing the document again would erase it. */
    void requireUnchangedValues(Change.Write write) {
        List<SourceFilter> filters = filtersOfBatch.computeIfAbsent(
                write.source().index(),
                name -> mappings(name).stream().map(SourceFilter::of).toList());
        for (List<String> path : write.missing()) {
            String field = String.join(".", path);
            if (!filters.stream().allMatch(filter -> filter.keeps(field))) {
                throw new RequestFailed(
                        Outcome.invalid(
                                "the index leaves the field " + field + " out of _source, so an update that"
                                        + " does not change it would erase it; run penstock sources replica-identity for the table, skip this event and backfill its row"));
            }
        }
    }

    List<Field> misfits(String name, List<Field> fields) {
        List<JsonNode> mappings = mappings(name);
        return fields.stream()
                .filter(field -> mappings.stream()
                        .flatMap(mapping -> ElasticsearchFields.kindIn(mapping, field).stream())
                        .anyMatch(kind -> !kind.holds(field.kind())))
                .toList();
    }

    /** Returns several for an alias, and none if the index is missing or the user may not read its mapping. */
    private List<JsonNode> mappings(String name) {
        Response response = api.call("GET", path(name) + "/_mapping");
        return response.status() == 403 || response.status() == 404
                ? List.of()
                : success(response)
                        .valueStream()
                        .map(index -> index.path("mappings"))
                        .toList();
    }

    /** Throws {@link RequestFailed} for a failure that will pass, such as a blocked index. */
    private static boolean isRefused(Response response) {
        if ((response.status() == 400 || response.status() == 403) && !ElasticsearchErrors.willPass(response)) {
            return true;
        }
        success(response);
        return false;
    }

    private static String path(String index) {
        return "/" + Api.encode(index);
    }
}
