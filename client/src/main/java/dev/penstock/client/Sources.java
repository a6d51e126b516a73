package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Sources of a cluster, and backfills of their tables. Thread-safe. */
public final class Sources {

    private final Requests requests;

    Sources(Requests requests) {
        this.requests = requests;
    }

    /**
     * Result of an accepted gap.
     *
     * @param epoch new epoch
     * @param fromLsn LSN from which the slot supplies changes again
     * @param slotCreated true if the old slot was gone or unusable
     * @param tables published tables, {@code schema.table} each
     * @param backfills numbers of the started backfills; null without a resync
     * @param recipients those that get the rows; null without a resync
     */
    public record Accepted(
            int epoch,
            String fromLsn,
            boolean slotCreated,
            List<String> tables,
            @Nullable List<Long> backfills,
            BackfillPreview.@Nullable Recipients recipients) {

        /** JSON of the HTTP API, in one line. */
        public String toJson() {
            return Json.text(this);
        }
    }

    /**
     * Source to add. Null = the default, or none.
     *
     * @param url {@code postgresql://user@host:port/database}, or a connection string as a provider shows it
     * @param password stored encrypted, and never returned
     * @param passwordFile instead of a password: name of a file in {@code node.secrets_dir} of each node
     * @param slot replication slot, which is adopted if it exists and is unused
     * @param tables {@code schema.table} each, for the publication, which is created if it is missing
     * @param bigint format of bigint values: number, text or safe
     */
    public record NewSource(
            String name,
            String url,
            @Nullable String password,
            @Nullable String passwordFile,
            @Nullable String slot,
            @Nullable String publication,
            List<String> tables,
            @Nullable String bigint) {
        public NewSource {
            tables = List.copyOf(tables);
        }

        @Override
        public String toString() {
            return "NewSource[" + name + "]";
        }
    }

    /**
     * Result of a removal.
     *
     * @param stream name of the stream, which stays
     * @param detail what stays in the database and why, one line each; null if nothing does
     * @param slot name of the slot
     * @param publication name of the publication
     */
    public record Removed(
            String stream,
            boolean slotDropped,
            @Nullable String detail,
            String slot,
            String publication,
            boolean publicationDropped) {

        /** JSON of the HTTP API, in one line. */
        public String toJson() {
            return Json.text(this);
        }
    }

    private record All(List<SourceInfo> sources) {}

    private record Forgotten(String table, boolean wasKnown) {}

    private record Backfills(List<Backfill> backfills) {}

    /** The doctor, and the tables of databases. */
    public Databases databases() {
        return new Databases(requests);
    }

    public List<SourceInfo> list() {
        return requests.call("GET", "/v1/sources", null, true, All.class).sources();
    }

    public SourceInfo show(String source) {
        return requests.call("GET", path(source), null, true, SourceInfo.class);
    }

    /**
     * Adds a source, or changes host, role or password of one that was added. Database, slot and publication must be
     * the same.
     */
    public SourceInfo add(NewSource source) {
        return add(source, Map.of());
    }

    /** Like {@link #add(NewSource)}, with further settings by their names in the HTTP API, such as {@code numeric}. */
    public SourceInfo add(NewSource source, Map<String, ?> settings) {
        ObjectNode body = Json.object(source);
        body.setAll(Json.object(settings));
        return requests.call("POST", "/v1/sources", Json.write(body), true, SourceInfo.class);
    }

    /**
     * Changes a source that was added. What is not named stays.
     *
     * @param changes by their names in the HTTP API, such as {@code url}, {@code password} or {@code bigint}
     */
    public SourceInfo update(String source, Map<String, ?> changes) {
        return requests.call("PATCH", path(source), Json.write(changes), true, SourceInfo.class);
    }

    /** Stops reading a source until it is resumed. Nothing is lost, because its slot retains the WAL. */
    public SourceInfo pause(String source) {
        return requests.call("POST", path(source) + "/pause", Json.EMPTY_OBJECT, true, SourceInfo.class);
    }

    public SourceInfo resume(String source) {
        return requests.call("POST", path(source) + "/resume", Json.EMPTY_OBJECT, true, SourceInfo.class);
    }

    /** Lets a new or restored source read a slot that another cluster has used. That cluster loses the changes which this one reads. */
    public SourceInfo takeSlot(String source) {
        return requests.call("POST", path(source) + "/take-slot", Json.EMPTY_OBJECT, true, SourceInfo.class);
    }

    /**
     * Confirms that a table was removed from the publication on purpose: it is no longer reported as uncovered.
     *
     * @return false if the publication never had the table
     */
    public boolean forget(String source, String table) {
        byte[] body = Json.write(Map.of("table", table));
        return requests.call("POST", path(source) + "/forget", body, true, Forgotten.class)
                .wasKnown();
    }

    /** @param drop true to drop slot and publication in the database, unless somebody else may use them */
    public Removed remove(String source, boolean drop) {
        return requests.call("DELETE", path(source) + "?drop=" + drop, null, false, Removed.class);
    }

    /**
     * Resumes a source that was stopped by a gap, without the missing changes. The client does not repeat this request:
     * after {@link PenstockException#NO_ANSWER} check the state of the source.
     *
     * @param resync true to send all rows again to the sinks that keep a copy, which is refused if there is none
     */
    public Accepted acceptGap(String source, boolean resync) {
        return requests.call(
                "POST", path(source) + (resync ? "/resync" : "/accept-gap"), Json.EMPTY_OBJECT, false, Accepted.class);
    }

    /** Resumes a source after a gap, and sends all rows again to these groups, webhooks and sinks, and to the sinks that keep a copy. */
    public Accepted resync(String source, List<String> groups) {
        return requests.call(
                "POST", path(source) + "/resync", Json.write(Map.of("groups", groups)), false, Accepted.class);
    }

    /** Resumes a source after a gap, and sends all rows again to everybody, as {@link #backfillShared} does. */
    public Accepted resyncShared(String source) {
        return requests.call(
                "POST",
                path(source) + "/resync",
                Json.write(Map.of("accept", List.of("shared_backfill"))),
                false,
                Accepted.class);
    }

    /**
     * Sends the existing rows of a table to the sinks that keep a copy of it, which is refused if there is none. Each gets a backfill,
     * and the first one is returned. A running one of the same rows goes on. See {@link #backfillForGroup} for other consumers.
     *
     * @param table {@code schema.table}
     * @param where SQL condition on the rows; null = all rows
     * @param rowsPerSecond limit; null = none
     */
    public Backfill backfill(String source, String table, @Nullable String where, @Nullable Integer rowsPerSecond) {
        return backfillAll(source, table, where, rowsPerSecond).get(0);
    }

    /**
     * Starts a backfill of each published table that a pattern matches, as {@link #backfill(String, String, String,
     * Integer)} does for one table.
     *
     * @param table a name, or a pattern such as {@code tenant_*.orders}
     */
    public List<Backfill> backfillAll(
            String source, String table, @Nullable String where, @Nullable Integer rowsPerSecond) {
        return start(source, Map.of(), table, where, rowsPerSecond);
    }

    /** Like {@link #backfillAll}, but everybody gets the rows: all consumers that select them, also later ones, and the readers of the stream. */
    public List<Backfill> backfillShared(
            String source, String table, @Nullable String where, @Nullable Integer rowsPerSecond) {
        return start(source, Map.of("accept", List.of("shared_backfill")), table, where, rowsPerSecond);
    }

    /** Like {@link #backfillAll}, but only this group or webhook gets the rows. */
    public List<Backfill> backfillForGroup(
            String source, String group, String table, @Nullable String where, @Nullable Integer rowsPerSecond) {
        return start(source, Map.of("group", group), table, where, rowsPerSecond);
    }

    /** Like {@link #backfillForGroup}, but the rows come only as quickly as the group takes them, so it ends only if consumers run. */
    public List<Backfill> backfillPaced(
            String source, String group, String table, @Nullable String where, @Nullable Integer rowsPerSecond) {
        return start(source, Map.of("group", group, "paced", true), table, where, rowsPerSecond);
    }

    private List<Backfill> start(
            String source,
            Map<String, Object> members,
            String table,
            @Nullable String where,
            @Nullable Integer rowsPerSecond) {
        Map<String, Object> body = new LinkedHashMap<>(members);
        body.put("table", table);
        if (where != null) {
            body.put("where", where);
        }
        if (rowsPerSecond != null) {
            body.put("rows_per_second", rowsPerSecond);
        }
        JsonNode started = requests.call("POST", path(source) + "/backfills", Json.write(body), true, JsonNode.class);
        try {
            return started.has("backfills")
                    ? Json.convert(started, Backfills.class).backfills()
                    : List.of(Json.convert(started, Backfill.class));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the tables of this name or pattern, and the consumers that select their rows. It starts nothing. */
    public BackfillPreview previewBackfill(String source, String table) {
        return preview(Map.of("stream", source, "table", table));
    }

    /** Returns the tables that the backfill of this new group or webhook would copy. It has no other recipients. */
    public BackfillPreview previewBackfill(GroupSpec group) {
        Map<String, Object> body = new LinkedHashMap<>(group.toJson());
        body.keySet().retainAll(List.of("name", "stream", "filter"));
        return preview(body);
    }

    private BackfillPreview preview(Map<String, Object> body) {
        return requests.call("POST", "/v1/backfills/preview", Json.write(body), true, BackfillPreview.class);
    }

    public List<Backfill> backfills(String source) {
        return requests.call("GET", path(source) + "/backfills", null, true, Backfills.class)
                .backfills();
    }

    public Backfill backfill(String source, long id) {
        return requests.call("GET", path(source) + "/backfills/" + id, null, true, Backfill.class);
    }

    public Backfill pause(String source, long id) {
        return change(source, id, "pause");
    }

    public Backfill resume(String source, long id) {
        return change(source, id, "resume");
    }

    public Backfill cancel(String source, long id) {
        return change(source, id, "cancel");
    }

    private Backfill change(String source, long id, String word) {
        return requests.call(
                "POST", path(source) + "/backfills/" + id + "/" + word, Json.EMPTY_OBJECT, true, Backfill.class);
    }

    static String path(String source) {
        return "/v1/sources/" + Requests.encoded(source);
    }
}
