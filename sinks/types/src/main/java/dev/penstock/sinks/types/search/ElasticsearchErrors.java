package dev.penstock.sinks.types.search;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.search.SearchHttp.Response;
import dev.penstock.storage.model.Failure;
import java.util.Optional;
import java.util.Set;

/** Says whose fault an error of Elasticsearch or OpenSearch is. These are pure functions. */
final class ElasticsearchErrors {

    static final Statuses STATUSES = new Statuses(
            "the search server",
            "the settings user and password or api_key, and their privileges",
            "the server's http.max_content_length");

    static final String NO_INDEX = "index_not_found_exception";

    /** These pass, although they have a status from 400 to 404: a full disk, a closed index, too many shards, an old scroll, an index that another writer has just created. */
    private static final Set<String> STATES = Set.of(
            "cluster_block_exception",
            "index_closed_exception",
            "index_create_block_exception",
            "resource_already_exists_exception",
            "validation_exception",
            "search_context_missing_exception",
            "search_phase_execution_exception");

    private ElasticsearchErrors() {}

    static Outcome ofRequest(int status, String type, long retryAfterMillis) {
        return STATES.contains(type) ? cannotNow(type) : STATUSES.of(status, type, retryAfterMillis);
    }

    /** Judges an item of {@code _bulk}. A conflict of versions means that the index has a newer state of the row. */
    static Outcome ofItem(JsonNode item, Change change) {
        int status = item.path("status").asInt();
        String type = item.path("error").path("type").asText();
        String message = item.path("error").path("reason").asText();
        if (status / 100 == 2
                || type.equals("version_conflict_engine_exception")
                || (status == 404 && change instanceof Change.Delete && (type.isEmpty() || type.equals(NO_INDEX)))) {
            return Outcome.ACCEPTED;
        }
        if (status == 0) {
            return STATUSES.unreadable();
        }
        if (type.equals(NO_INDEX)) {
            return Outcome.needsRepair(
                    Failure.of("the index does not exist, and the search server does not create it; create it"));
        }
        // The status of these is that of the model's provider, and says nothing about the sink's own credentials.
        if (type.equals("inference_exception") || message.startsWith("Inference id [")) {
            return STATUSES.embedderFails(type, status == 400);
        }
        if (type.equals("routing_missing_exception") || message.startsWith("pipeline with id [")) {
            return Outcome.needsRepair(Failure.of(
                    "the index demands a routing, or an ingest pipeline that does not exist; correct the index"));
        }
        if (status != 400 || STATES.contains(type)) {
            return status == 404 ? cannotNow(type) : ofRequest(status, type, 0);
        }
        if (message.startsWith("only write ops with an op_type of create") || message.startsWith("no write index")) {
            return Outcome.misconfigured(
                    Failure.of("the index is a data stream, or an alias without a write index; give the setting"
                            + " index the name of an ordinary index"));
        }
        return passedLimit(item.path("error").toString())
                .map(Outcome::invalid)
                .orElseGet(() -> STATUSES.refused(type, message, change));
    }

    private static Optional<String> passedLimit(String error) {
        if (error.contains("Limit of total fields")) {
            return Optional.of("the document has more fields than index.mapping.total_fields.limit allows");
        }
        if (error.contains("Limit of mapping depth") || error.contains("index.mapping.depth.limit")) {
            return Optional.of("the document is nested deeper than index.mapping.depth.limit allows");
        }
        return error.contains("at least one immense term")
                ? Optional.of("a keyword field of the document is larger than the limit of 32,766 bytes")
                : Optional.empty();
    }

    /** Returns whether an item of {@code _mget} says for certain that there is no document. */
    static boolean isAbsent(JsonNode doc) {
        return !doc.path("found").asBoolean(true)
                || doc.path("error").path("type").asText().equals(NO_INDEX);
    }

    /** Judges an item of {@code _mget} that has no document, although there may be one. */
    static Outcome ofRead(JsonNode doc) {
        String type = doc.path("error").path("type").asText();
        if (doc.path("found").asBoolean()) {
            return Outcome.misconfigured(
                    Failure.of("the index stores no _source, so unchanged large values cannot be kept; use an"
                            + " index with _source, or run penstock sources replica-identity for the table"));
        }
        return type.equals("security_exception") ? STATUSES.of(403, type, 0) : cannotNow(type);
    }

    private static Outcome cannotNow(String type) {
        return Outcome.unavailable("the search server cannot use the index at present" + Statuses.inBrackets(type));
    }

    static String type(Response response) {
        return Documents.parse(response.body()).path("error").path("type").asText();
    }

    static JsonNode success(Response response) {
        return Documents.parse(successful(response).body());
    }

    static Response successful(Response response) {
        if (!response.isSuccess()) {
            throw new RequestFailed(ofRequest(response.status(), type(response), response.retryAfterMillis()));
        }
        return response;
    }

    static boolean willPass(Response response) {
        return STATES.contains(type(response));
    }
}
