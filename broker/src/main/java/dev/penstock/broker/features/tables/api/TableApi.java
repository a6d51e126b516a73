package dev.penstock.broker.features.tables.api;

import static dev.penstock.base.ports.ErrorCode.NOT_FOUND;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Streams;
import dev.penstock.broker.features.sources.SourceDoctor;
import dev.penstock.broker.features.tables.DocumentColumns;
import dev.penstock.broker.features.tables.RowTypes;
import dev.penstock.broker.features.tables.TableHistories;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.CurrentReads;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.replicator.postgres.inspection.ColumnFinder;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamState;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;

/** The routes for the tables of a stream. Thread-safe. */
public final class TableApi {

    private static final Api API = new Api("tables", "The columns of tables, their changes, and types for their rows.");

    private static final int MAX_LIMIT = 1_000;

    /** A page ends with the version that reaches this many columns, because a table can have 1,600. */
    private static final int PAGE_COLUMNS = 20_000;

    private static final long CATALOG_MILLIS = 60_000;

    record TableSearch(
            @As(GroupNames.OfStream.class) String stream,

            @Doc("Selects the tables whose name contains this text.")
            Optional<String> search,

            @Doc("The `next` of the page before.") Optional<String> cursor,

            @Default("1000") @Range(min = 1, max = MAX_LIMIT)
            int limit) {}

    record VersionSearch(
            @As(GroupNames.OfStream.class) String stream,

            @Doc("Its present name or an earlier one, with or without the schema.")
            String table,

            @Doc("The `next` of the page before.") Optional<Integer> cursor,
            @Default("100") @Range(min = 1, max = MAX_LIMIT) int limit) {}

    record WantedTypes(
            @As(GroupNames.OfStream.class) String stream,
            RowTypes.Language language,
            @Doc("The package of the Java class.") Optional<String> javaPackage) {}

    record TablePage(
            @Safe List<TableDescription> tables,
            @Safe @Nullable String next) {}

    record TableHistory(
            @Safe @Doc("The table as it is now.") TableDescription table,

            @Safe @Doc("The newest first, with those of dropped tables that had the same name.")
            List<TableDescription> versions,

            @Safe @Nullable Integer next) {}

    record SourceCode(String text) {}

    private final AppliedState state;
    private final SourceDoctor doctor;
    private final ReaderPool readers;
    private final CurrentReads current;

    public TableApi(AppliedState state, SourceDoctor doctor, ReaderPool readers, CurrentReads current) {
        this.state = state;
        this.doctor = doctor;
        this.readers = readers;
        this.current = current;
    }

    public List<Route> routes() {
        return List.of(
                API.get("/v1/streams/{stream}/tables", Access.stream().orView())
                        .named("listStreamTables", "List the newest version of each table, by name.")
                        .parameters(TableSearch.class)
                        .returns(200, TablePage.class, "A page of tables.")
                        .responseHeader(CurrentReads.BEHIND, CurrentReads.BEHIND_MEANS)
                        .fails(UNKNOWN_STREAM)
                        .handleRaw(call -> current.orMarked(call.exchange(), () -> list(call.parameters()))),
                API.get("/v1/streams/{stream}/tables/{table}", Access.stream().orView())
                        .named("describeTable", "Describe a table and its stored versions.")
                        .parameters(VersionSearch.class)
                        .returns(200, TableHistory.class, "The table, and a page of its versions.")
                        .responseHeader(CurrentReads.BEHIND, CurrentReads.BEHIND_MEANS)
                        .fails(UNKNOWN_STREAM, NOT_FOUND)
                        .handleRaw(call -> current.orMarked(call.exchange(), () -> history(call.parameters()))),
                API.get("/v1/streams/{stream}/row-types", Access.stream())
                        .named(
                                "generateRowTypes",
                                "Generate types for the rows of the published tables. The leader reads the source's catalog.")
                        .parameters(WantedTypes.class)
                        .returns(200, SourceCode.class, "The content of one source file.")
                        .fails(UNKNOWN_STREAM, NOT_FOUND, SOURCE_UNAVAILABLE)
                        .handle(call -> rowTypes(call.parameters()))
                        .onLeader(Repeat.SAFE)
                        .waiting(exchange -> CATALOG_MILLIS));
    }

    private CompletableFuture<Response> list(TableSearch wanted) {
        return read(wanted.stream(), (histories, stream) -> {
            List<TableVersion> all = histories
                    .newest(wanted.cursor().orElse(""), wanted.search().orElse(""))
                    .toList();
            List<TableDescription> page = page(all, wanted.limit(), histories, stream);
            return new TablePage(
                    page, page.size() < all.size() ? page.get(page.size() - 1).name() : null);
        });
    }

    private CompletableFuture<Response> history(VersionSearch wanted) {
        return read(wanted.stream(), (histories, stream) -> {
            TableVersion table = histories.find(wanted.table());
            List<TableVersion> all = histories
                    .versions(table.name())
                    .filter(version -> version.number() < wanted.cursor().orElse(Integer.MAX_VALUE))
                    .toList();
            List<TableDescription> page = page(all, wanted.limit(), histories, stream);
            return new TableHistory(
                    TableDescription.of(table, histories, stream),
                    page,
                    page.size() < all.size() ? page.get(page.size() - 1).version() : null);
        });
    }

    private CompletableFuture<Response> read(String name, BiFunction<TableHistories, StreamState, Record> body) {
        return readers.readEvents(() -> {
            try (MachineView view = state.openView()) {
                StreamState stream = Streams.named(name, state, view);
                return Reply.ok(body.apply(new TableHistories(view.tables(stream.id())), stream))
                        .toResponse();
            }
        });
    }

    private static List<TableDescription> page(
            List<TableVersion> all, int limit, TableHistories histories, StreamState stream) {
        List<TableDescription> page = new ArrayList<>();
        int columns = 0;
        while (page.size() < Math.min(limit, all.size()) && columns < PAGE_COLUMNS) {
            TableVersion version = all.get(page.size());
            page.add(TableDescription.of(version, histories, stream));
            columns += version.columns().size();
        }
        return page;
    }

    private CompletableFuture<Reply<SourceCode>> rowTypes(WantedTypes wanted) {
        RowTypes types;
        try {
            types = new RowTypes(wanted.language(), wanted.javaPackage().orElse(""));
        } catch (IllegalArgumentException wrong) {
            throw HttpFailure.invalid(String.valueOf(wrong.getMessage()));
        }
        // A stream is named after its source.
        return doctor.columns(wanted.stream())
                .thenApply(tables -> {
                    if (tables.isEmpty()) {
                        throw new Refused(NOT_FOUND, "the source '" + wanted.stream() + "' publishes no table");
                    }
                    return tables;
                })
                .thenCompose(tables ->
                        readers.read(() -> Reply.ok(new SourceCode(types.of(withDocuments(wanted.stream(), tables))))));
    }

    private Map<String, List<ColumnFinder.Column>> withDocuments(
            String name, Map<String, List<ColumnFinder.Column>> published) {
        try (MachineView view = state.openView()) {
            return view.stream(name)
                    .map(stream ->
                            new DocumentColumns(published, view.tables(stream.id())).with(view.documents(stream.id())))
                    .orElse(published);
        }
    }
}
