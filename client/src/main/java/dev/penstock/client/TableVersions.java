package dev.penstock.client;

import com.fasterxml.jackson.annotation.JsonInclude;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The tables of one stream, with their columns and their history. Needs the scope {@code read}. Thread-safe. */
public final class TableVersions {

    /**
     * One version of a table. Its {@code toString} is its JSON.
     *
     * @param id stays when the table is renamed
     * @param offset from which on the version applies
     * @param storedAt time in RFC 3339
     * @param ancestors the tables of which it is a partition or a child
     * @param changes the differences from the stored version before it
     */
    public record Table(
            String name,
            int id,
            int version,
            boolean dropped,
            String offset,
            String storedAt,
            List<ColumnInfo> columns,
            List<String> key,
            String replicaIdentity,
            List<String> ancestors,
            List<Change> changes) {
        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    /**
     * @param labels of an enum
     * @param mayBe earlier columns that this one may be, because Postgres left open whether they were renamed
     */
    public record ColumnInfo(String name, String type, boolean nullable, List<String> labels, List<String> mayBe) {}

    /**
     * @param kind such as {@code column_renamed}
     * @param text the change as a sentence
     */
    @JsonInclude(JsonInclude.Include.NON_NULL)
    public record Change(
            String kind,
            @Nullable String column,
            @Nullable String from,
            @Nullable String to,
            String text) {}

    /**
     * Its {@code toString} is its JSON.
     *
     * @param table as it is now
     * @param versions the newest first
     */
    public record History(Table table, List<Table> versions) {
        @Override
        public String toString() {
            return Json.text(this);
        }
    }

    record TablePage(List<Table> tables, @Nullable String next) {}

    record VersionPage(
            Table table, List<Table> versions, @Nullable Integer next) {}

    record SourceCode(String text) {}

    private static final Duration CATALOG_TIME = Duration.ofMinutes(1);

    private final Requests requests;
    private final String path;

    TableVersions(Requests requests, String stream) {
        this.requests = requests;
        this.path = "/v1/streams/" + Requests.encoded(stream);
    }

    /** Returns the newest version of each table, by name. */
    public List<Table> list() {
        TablePage page = requests.get(path + "/tables", TablePage.class);
        List<Table> all = new ArrayList<>(page.tables());
        while (page.next() != null) {
            page = requests.get(path + "/tables?cursor=" + Requests.encoded(page.next()), TablePage.class);
            all.addAll(page.tables());
        }
        return all;
    }

    /** @param table its present name or an earlier one, with or without the schema */
    public History history(String table) {
        String ofTable = path + "/tables/" + Requests.encoded(table);
        VersionPage page = requests.get(ofTable, VersionPage.class);
        List<Table> all = new ArrayList<>(page.versions());
        while (page.next() != null) {
            page = requests.get(ofTable + "?cursor=" + page.next(), VersionPage.class);
            all.addAll(page.versions());
        }
        return new History(page.table(), all);
    }

    /** Returns the source code of the interface {@code Tables} for the TypeScript client. */
    public String typeScriptTypes() {
        return rowTypes("typescript");
    }

    /**
     * Returns the source code of the class {@code Tables}, with a record for each published table.
     *
     * @param javaPackage empty for none
     */
    public String javaRecords(String javaPackage) {
        return rowTypes("java&java_package=" + Requests.encoded(javaPackage));
    }

    private String rowTypes(String query) {
        return requests.call("GET", path + "/row-types?language=" + query, null, CATALOG_TIME, true, SourceCode.class)
                .text();
    }
}
