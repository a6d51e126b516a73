package dev.penstock.client;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Checks and fixes the databases of sources, and of sources that are not added yet. The leader connects to them. A request that fails because the database refuses it is not repeated, so that a wrong password is tried only once. Thread-safe. */
public final class Databases {

    private static final Duration EXAMINATION = Duration.ofSeconds(60);

    private final Requests requests;

    Databases(Requests requests) {
        this.requests = requests;
    }

    /** Another role of the same database, such as the owner of the tables. It is used for one request, and not stored. */
    public record Account(String user, String password) {
        @Override
        public String toString() {
            return "Account[" + user + "]";
        }
    }

    /**
     * Result of {@link #setFullIdentity} and {@link #removeFullIdentity}.
     *
     * @param statements empty if all tables had that identity
     * @param cost sentences for people, with an estimate of the WAL for each table
     * @param needsOwner true if the source's role may not run the statements
     */
    public record FullIdentity(List<String> statements, boolean applied, String cost, boolean needsOwner) {

        public FullIdentity(List<String> statements, boolean applied, String cost) {
            this(statements, applied, cost, false);
        }
    }

    /**
     * Result of {@link #excludeColumns}.
     *
     * @param statements empty if the columns were not published
     * @param cost sentences for people
     */
    public record ExcludedColumns(List<String> statements, boolean applied, String cost) {}

    /**
     * Result of {@link #includeColumns}.
     *
     * @param statements empty if the columns were published
     * @param cost sentences for people
     */
    public record IncludedColumns(List<String> statements, boolean applied, String cost) {}

    private record Applied(List<String> applied) {}

    /** Runs the doctor's checks, and changes nothing. */
    public DatabaseReport check(Sources.NewSource source) {
        return check(source, Map.of());
    }

    /** The same with further settings by their names in the HTTP API, such as {@code accept_decoding_bugs}. */
    public DatabaseReport check(Sources.NewSource source, Map<String, ?> settings) {
        return post(
                "/v1/databases/check", Json.object(source).setAll(Json.object(settings)), true, DatabaseReport.class);
    }

    /** @param tables that are to be published as well; may be empty */
    public DatabaseReport check(String source, List<String> tables) {
        return post(Sources.path(source) + "/check", Map.of("tables", tables), true, DatabaseReport.class);
    }

    /**
     * Runs fixes, and checks again.
     *
     * @param statements of fixes that are runnable; null = those of all safe fixes
     * @param as null = the role of the source
     */
    public DatabaseReport fix(Sources.NewSource source, @Nullable List<String> statements, @Nullable Account as) {
        return fix("/v1/databases/fix", source, statements, as);
    }

    /** Runs fixes in the database of a source, as {@link #fix(Sources.NewSource, List, Account)} does. */
    public DatabaseReport fix(
            String source, List<String> tables, @Nullable List<String> statements, @Nullable Account as) {
        return fix(Sources.path(source) + "/fix", Map.of("tables", tables), statements, as);
    }

    private DatabaseReport fix(String path, Object target, @Nullable List<String> statements, @Nullable Account as) {
        return post(
                path,
                Json.object(target).putPOJO("statements", statements).putPOJO("as", as),
                false,
                DatabaseReport.class);
    }

    public DatabaseTables tables(Sources.NewSource source) {
        return post("/v1/databases/tables", source, false, DatabaseTables.class);
    }

    public DatabaseTables tables(String source) {
        return requests.call("GET", Sources.path(source) + "/tables", null, EXAMINATION, false, DatabaseTables.class);
    }

    /**
     * Adds tables to the publication of a source, all or none, if that does not harm the application.
     *
     * @param as null = the role of the source
     * @return the statements that were run; empty if all tables were published already
     */
    public List<String> addTables(String source, List<String> tables, @Nullable Account as) {
        return post(
                        Sources.path(source) + "/tables",
                        Json.object(Map.of("tables", tables)).putPOJO("as", as),
                        false,
                        Applied.class)
                .applied();
    }

    /**
     * Gives tables and their partitions {@code REPLICA IDENTITY FULL}, all or none, so that their events have all old values.
     * The source does the same for their later partitions.
     *
     * @param as null = the role of the source
     * @param dryRun true to change nothing
     */
    public FullIdentity setFullIdentity(String source, List<String> tables, @Nullable Account as, boolean dryRun) {
        return post(
                Sources.path(source) + "/replica-identity",
                Json.object(Map.of("tables", tables, "dry_run", dryRun)).putPOJO("as", as),
                false,
                FullIdentity.class);
    }

    /**
     * Undoes {@link #setFullIdentity}. A table keeps its identity if Postgres would reject its writes otherwise, which the cost then says.
     *
     * @param as null = the role of the source
     * @param dryRun true to change nothing
     */
    public FullIdentity removeFullIdentity(String source, List<String> tables, @Nullable Account as, boolean dryRun) {
        return post(
                Sources.path(source) + "/replica-identity",
                Json.object(Map.of("tables", tables, "dry_run", dryRun, "remove", true))
                        .putPOJO("as", as),
                false,
                FullIdentity.class);
    }

    /**
     * Excludes columns from a source, which then stores none of their values. Postgres still sends them, and earlier events keep theirs.
     *
     * @param as has no effect, because nothing changes in Postgres
     * @param dryRun true to change nothing
     */
    public ExcludedColumns excludeColumns(
            String source, String table, List<String> columns, @Nullable Account as, boolean dryRun) {
        return post(
                Sources.path(source) + "/exclude-columns",
                Json.object(Map.of("table", table, "columns", columns, "dry_run", dryRun))
                        .putPOJO("as", as),
                false,
                ExcludedColumns.class);
    }

    /**
     * Stores columns again that a source or its publication leaves out. Earlier events stay without them.
     *
     * @param as null = the role of the source
     * @param dryRun true to change nothing
     */
    public IncludedColumns includeColumns(
            String source, String table, List<String> columns, @Nullable Account as, boolean dryRun) {
        return post(
                Sources.path(source) + "/include-columns",
                Json.object(Map.of("table", table, "columns", columns, "dry_run", dryRun))
                        .putPOJO("as", as),
                false,
                IncludedColumns.class);
    }

    private <T> T post(String path, Object body, boolean repeatable, Class<T> type) {
        return requests.call("POST", path, Json.write(body), EXAMINATION, repeatable, type);
    }
}
