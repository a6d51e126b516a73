package dev.penstock.sinks.types.search;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.search.SearchHttp.Response;
import dev.penstock.storage.json.JsonDocument;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Failure;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Writes to Meilisearch, where each write is a task that succeeds or fails as a whole, and later. It has one task at a time,
 * because the server joins waiting tasks, and one bad document can then fail them all.
 */
final class Meilisearch implements SearchServer {

    static final Statuses STATUSES = new Statuses(
            "Meilisearch", "the setting api_key, and its actions", "the server's --http-payload-size-limit");

    /** The primary key of an index that has none yet. */
    static final String ID_FIELD = "penstock_id";

    private static final ExponentialBackoff POLL_BACKOFF = new ExponentialBackoff(2, 1.5, 250);

    /** Failures with these codes have the type of a bad request, but no document is at fault. */
    private static final Pattern STATES =
            Pattern.compile("invalid_state|feature_not_enabled|(index|invalid_settings|remote)_.*");

    private record Task(long uid, Map<Address, Long> offsets) {}

    private final Api api;

    /** From version 1.9 on, Meilisearch returns a document without {@code _vectors} unless the request asks for them. */
    private final NewerParameter withVectors = new NewerParameter("retrieveVectors", true);

    private Consumer<String> missing = index -> {};
    private @Nullable Task unfinished;

    Meilisearch(Api api) {
        this.api = api;
    }

    static Map<String, String> headers(SearchSettings.Credentials credentials) {
        return credentials.apiKey().isEmpty() ? Map.of() : Map.of("authorization", "Bearer " + credentials.apiKey());
    }

    /** It asks for no failed task, whose error can quote a large document. */
    @Override
    public void check() {
        if (!success(api.call("GET", "/tasks?limit=1&statuses=enqueued"))
                .path("results")
                .isArray()) {
            throw new RequestFailed(STATUSES.otherServer());
        }
    }

    @Override
    public IndexReader reader() {
        return new MeilisearchReader(api, this);
    }

    @Override
    public boolean hasVersions() {
        return false;
    }

    @Override
    public void begin(String stream, Set<String> indexes, Consumer<String> missing) {
        this.missing = missing;
    }

    @Override
    public boolean merges(Change.Write write) {
        return write.isShallow();
    }

    @Override
    public Object requestOf(Change change) {
        return List.of(change.address().index(), change.getClass(), isMerge(change));
    }

    private static boolean isMerge(Change change) {
        return change instanceof Change.Write write && !write.isWhole();
    }

    @Override
    public Map<Address, Stored> read(List<Address> addresses, int maxBytes) {
        return read(addresses, maxBytes, path -> api.get(path, maxBytes));
    }

    private static Map<Address, Stored> read(List<Address> addresses, int maxBytes, Function<String, Response> get) {
        Map<Address, Stored> stored = new HashMap<>();
        long bytes = 0;
        for (Address address : addresses) {
            Response response = get.apply(index(address) + "/documents/" + address.id());
            bytes += response.body().length;
            if (bytes > maxBytes) {
                throw new RequestFailed(STATUSES.readsTooMuch(maxBytes));
            }
            if (!isNotFound(response)) {
                JsonSlice document = JsonSlice.of(successful(response).body()).trimmed();
                if (!Documents.isObject(document)) {
                    throw new RequestFailed(STATUSES.unreadable());
                }
                stored.put(address, new Stored(JsonDocument.of(document), OptionalLong.empty()));
            }
        }
        return stored;
    }

    @Override
    public Map<Address, Stored> readUnchanged(List<Change.Write> writes, int maxBytes) {
        List<Address> addresses = Change.touchedBy(writes);
        if (writes.stream()
                .flatMap(write -> write.missing().stream())
                .noneMatch(path -> path.get(0).equals("_vectors"))) {
            return read(addresses, maxBytes);
        }
        withVectors.forgetRefusal();
        return read(addresses, maxBytes, path -> withVectors.send(query -> api.get(path + query, maxBytes)));
    }

    @Override
    public List<Outcome> write(List<Change> changes) {
        JsonNode uid = success(enqueue(changes)).path("taskUid");
        if (!uid.isIntegralNumber()) {
            throw new RequestFailed(STATUSES.unreadable());
        }
        Task task = new Task(uid.asLong(), changes.stream().collect(Collectors.toMap(Change::address, Change::offset)));
        Outcome outcome = outcome(await(task), changes.get(0));
        if (!outcome.isAccepted()) {
            throw new RequestFailed(outcome);
        }
        return Collections.nCopies(changes.size(), outcome);
    }

    private Response enqueue(List<Change> changes) {
        Change first = changes.get(0);
        String documents = index(first.address()) + "/documents";
        if (first instanceof Change.Truncate) {
            return api.call("DELETE", documents);
        }
        if (first instanceof Change.Delete) {
            List<String> ids =
                    changes.stream().map(change -> change.address().id()).toList();
            return api.call("POST", documents + "/delete-batch", ids);
        }
        String field = primaryKey(first.address(), missing);
        byte[] body = JsonList.array(changes.stream()
                .map(change -> document((Change.Write) change, field))
                .toList());
        String path = documents + "?primaryKey=" + Api.encode(field);
        return api.upload(isMerge(first) ? "PUT" : "POST", path, "application/json", body);
    }

    /** A whole number that is the id stays a number, because Meilisearch takes both forms. */
    private static JsonDocument document(Change.Write write, String field) {
        JsonNode own = Documents.parseShort(write.document().member(field));
        String id = write.address().id();
        boolean isId =
                own.isIntegralNumber() && own.canConvertToLong() && own.asText().equals(id);
        return isId ? write.document() : Documents.withId(write.document(), field, id);
    }

    String primaryKey(Address address) {
        return primaryKey(address, index -> {});
    }

    private String primaryKey(Address address, Consumer<String> ifMissing) {
        Response response = api.call("GET", index(address));
        if (isNotFound(response)) {
            ifMissing.accept(address.index());
            return ID_FIELD;
        }
        return success(response).path("primaryKey").asText(ID_FIELD);
    }

    @Override
    public Map<Address, Long> awaitUnfinished() {
        Task task = unfinished;
        try {
            return task != null && await(task).path("status").asText().equals("succeeded") ? task.offsets : Map.of();
        } catch (RequestFailed failed) {
            if (!Statuses.blamesDocuments(failed.outcome)) {
                throw failed;
            }
            // Only the error of a failed task is too large to read, and the present batch is not to blame for it.
            unfinished = null;
            return Map.of();
        }
    }

    /** If the wait fails, the next batch goes on with it, so that a slow server does not get the same task again and again. */
    private JsonNode await(Task task) {
        unfinished = task;
        for (int polls = 1; ; polls++) {
            Response response = api.call("GET", "/tasks/" + task.uid);
            JsonNode state = isNotFound(response) ? Documents.empty() : success(response);
            String status = state.path("status").asText();
            if (!status.equals("enqueued") && !status.equals("processing")) {
                unfinished = null;
                return state;
            }
            long pauseMillis = POLL_BACKOFF.delayMillis(polls);
            if (api.remainingMillis() <= 2 * pauseMillis) {
                throw new RequestFailed(Outcome.unavailable("Meilisearch has not finished its task " + task.uid));
            }
            api.pause(pauseMillis);
        }
    }

    /** Judges a task that has ended, or that the server has forgotten. */
    static Outcome outcome(JsonNode task, Change first) {
        JsonNode error = task.path("error");
        String code = error.path("code").asText();
        if (task.path("status").asText().equals("succeeded")) {
            return Outcome.ACCEPTED;
        }
        if (code.equals("index_not_found")) {
            return first instanceof Change.Write
                    ? Outcome.needsRepair(
                            Failure.of("the index does not exist; create it, or allow api_key indexes.create"))
                    : Outcome.ACCEPTED;
        }
        String message = error.path("message").asText();
        // Only a document that lacks the vector which it must bring along is certainly at fault.
        if (code.equals("vector_embedding_error") && !message.contains("no vectors provided for document")) {
            return STATUSES.embedderFails(code, message.contains("sent a bad request"));
        }
        if (error.path("type").asText().equals("invalid_request")
                && !STATES.matcher(code).matches()) {
            return STATUSES.refused(code, message, first);
        }
        return Outcome.unavailable("a task of Meilisearch has failed, or was cancelled" + Statuses.inBrackets(code));
    }

    private static String index(Address address) {
        return "/indexes/" + address.index();
    }

    static boolean isNotFound(Response response) {
        return response.status() == 404
                && Documents.parse(response.body()).path("code").asText().matches("(index|document|task)_not_found");
    }

    private static JsonNode success(Response response) {
        return Documents.parse(successful(response).body());
    }

    static Response successful(Response response) {
        if (response.isSuccess()) {
            return response;
        }
        String code = Documents.parse(response.body()).path("code").asText();
        if (code.equals("malformed_payload")) {
            throw new RequestFailed(
                    Outcome.invalid(Failure.of("Meilisearch cannot read the document (malformed_payload)")));
        }
        // A full disk or a full queue of tasks has the status 422.
        int status = response.status();
        throw new RequestFailed(
                status == 422
                        ? Outcome.unavailable("Meilisearch takes no tasks at present" + Statuses.inBrackets(code))
                        : STATUSES.of(status, code, response.retryAfterMillis()));
    }
}
