package dev.penstock.broker.features.documents.api;

import static dev.penstock.base.ports.ErrorCode.DOCUMENTS_CONFLICT;
import static dev.penstock.base.ports.ErrorCode.NOT_FOUND;
import static dev.penstock.base.ports.ErrorCode.SOURCE_CONFLICT;
import static dev.penstock.base.ports.ErrorCode.SOURCE_UNAVAILABLE;
import static dev.penstock.base.ports.ErrorCode.UNKNOWN_STREAM;
import static dev.penstock.base.ports.ErrorCode.UPGRADE_UNFINISHED;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.DefaultStream;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.features.documents.DocumentFinding;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.DocumentService.Wanted;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.broker.features.documents.TableChoice;
import dev.penstock.broker.features.documents.Trial;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Reply;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import dev.penstock.storage.json.JsonSlice;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The routes for definitions of documents. Thread-safe. */
public record DocumentApi(DocumentService documents, DefaultStream defaultStream, ReaderPool readers) {

    private static final Api API = new Api("documents", "Derived tables, whose rows are joined from several tables.");
    private static final Pattern NAME = Pattern.compile("[A-Za-z0-9_][A-Za-z0-9_-]{0,62}");
    static final long DATABASE_MILLIS = 90_000;

    /** The most that an index of Postgres can have. */
    private static final int MAX_KEY_COLUMNS = 32;

    static final class Name extends Codecs.Text {
        Name() {
            super(NAME.pattern(), DocumentApi::checkedName);
        }
    }

    record DocumentsPath(@As(Name.class) String documents) {}

    static final class TreeSettings extends SettingMembers.Given {
        TreeSettings() {
            super(DocumentSettings.OF_TREE, false);
        }
    }

    static final class NewSettings extends SettingMembers.Given {
        NewSettings() {
            super(DocumentSettings.ALL, false);
        }
    }

    static final class ChangedSettings extends SettingMembers.Given {
        ChangedSettings() {
            super(DocumentSettings.ALL, true);
        }
    }

    record NewDocuments(
            @Doc("The derived table is `documents.NAME`.") @As(Name.class)
            String name,

            @As(GroupNames.OfStream.class) Optional<String> stream,
            @JsonUnwrapped @As(NewSettings.class) SettingValues settings) {}

    @Doc("A member that is left out keeps its value, and a list replaces the present one.")
    record DocumentsChange(
            @JsonUnwrapped @As(ChangedSettings.class) SettingValues settings) {}

    record DocumentKey(
            @Doc("A text for each column of the root's primary key. By default, the first document is shown.")
            @Default("")
            @Range(max = MAX_KEY_COLUMNS)
            List<String> key) {}

    record PreviewDocumentRequest(
            @As(GroupNames.OfStream.class) Optional<String> stream,
            @JsonUnwrapped @As(TreeSettings.class) SettingValues settings,
            @JsonUnwrapped DocumentKey of) {}

    record DocumentPreview(
            @Doc("The tables of the tree, and those that foreign keys offer for it.")
            List<TableChoice> tables,

            List<DocumentFinding> findings,

            @Doc("It is left out if there is no such row, or if a finding says why.")
            Optional<JsonSlice> document) {}

    record DocumentsList(@Safe List<DescribedDocuments> documents) {}

    public List<Route> routes() {
        return Stream.concat(
                        ofStore(),
                        Stream.concat(changes(), previews()).map(route -> route.waiting(exchange -> DATABASE_MILLIS)))
                .toList();
    }

    private Stream<Route> ofStore() {
        return Stream.of(
                API.get("/v1/documents", Access.admin().orView())
                        .named("listDocuments", "List the definitions of documents with their progress.")
                        .returns(200, DocumentsList.class, "All definitions, by name.")
                        .handle(call -> readers.read(() -> Reply.ok(new DocumentsList(documents.list().stream()
                                .map(one -> DescribedDocuments.of(one, List.of()))
                                .toList()))))
                        .onLeader(Repeat.SAFE),
                API.get("/v1/documents/{documents}", Access.admin().orView())
                        .named("describeDocuments", "Describe a definition of documents with its progress.")
                        .parameters(DocumentsPath.class)
                        .returns(200, DescribedDocuments.class, "The definition.")
                        .fails(NOT_FOUND)
                        .handle(call ->
                                readers.read(() -> describe(call.parameters().documents())))
                        .onLeader(Repeat.SAFE),
                API.delete("/v1/documents/{documents}", Access.admin())
                        .named("deleteDocuments", "Delete a definition. The stored documents stay in the stream.")
                        .parameters(DocumentsPath.class)
                        .returns(204, "The definition is deleted.")
                        .fails(NOT_FOUND, DOCUMENTS_CONFLICT)
                        .handle(call -> documents
                                .remove(call.parameters().documents())
                                .thenApply(Reply.noContent()::withLogIndex))
                        .onLeader(Repeat.NEVER));
    }

    private Stream<Route> changes() {
        return Stream.of(
                API.post("/v1/documents", Access.admin())
                        .named("createDocuments", """
                                Define documents, and begin to build the existing ones. A repeated request gets 200, \
                                or `DOCUMENTS_CONFLICT` for another definition. A tree that cannot be resolved gets \
                                `INVALID_REQUEST`, and a check that fails gets `SOURCE_CONFLICT` with its SQL.""")
                        .body(NewDocuments.class)
                        .returns(201, DescribedDocuments.class, "The new definition.")
                        .returns(200, DescribedDocuments.class, "The same definition exists already.")
                        .fails(
                                UNKNOWN_STREAM,
                                DOCUMENTS_CONFLICT,
                                SOURCE_CONFLICT,
                                SOURCE_UNAVAILABLE,
                                UPGRADE_UNFINISHED)
                        .handle(call -> create(call.body()))
                        .onLeader(Repeat.SAFE),
                API.patch("/v1/documents/{documents}", Access.admin())
                        .named(
                                "updateDocuments",
                                "Change a definition. Other tables or columns build all documents again.")
                        .parameters(DocumentsPath.class)
                        .body(DocumentsChange.class)
                        .returns(200, DescribedDocuments.class, "The changed definition.")
                        .fails(NOT_FOUND, DOCUMENTS_CONFLICT, SOURCE_CONFLICT, SOURCE_UNAVAILABLE)
                        .handle(call -> documents
                                .update(
                                        call.parameters().documents(),
                                        was -> was.changedBy(call.body().settings()),
                                        false)
                                .thenApply(DocumentApi::stored))
                        .onLeader(Repeat.SAFE),
                API.post("/v1/documents/{documents}/rebuild", Access.admin())
                        .named("rebuildDocuments", "Read the foreign keys again, and build all documents again.")
                        .parameters(DocumentsPath.class)
                        .returns(200, DescribedDocuments.class, "The definition.")
                        .fails(NOT_FOUND, DOCUMENTS_CONFLICT, SOURCE_CONFLICT, SOURCE_UNAVAILABLE)
                        .handle(call -> documents
                                .update(call.parameters().documents(), same -> same, true)
                                .thenApply(DocumentApi::stored))
                        .onLeader(Repeat.NEVER));
    }

    private Stream<Route> previews() {
        return Stream.of(
                API.post("/v1/documents/preview", Access.admin())
                        .named(
                                "previewNewDocuments",
                                "Check a tree of tables and read one document, without storing anything.")
                        .body(PreviewDocumentRequest.class)
                        .returns(200, DocumentPreview.class, "The findings and the document.")
                        .fails(UNKNOWN_STREAM, SOURCE_UNAVAILABLE)
                        .handle(call -> preview(call.body()))
                        .onLeader(Repeat.SAFE),
                API.post("/v1/documents/{documents}/preview", Access.admin())
                        .named("previewDocuments", "Check a stored definition, and read one document from Postgres.")
                        .parameters(DocumentsPath.class)
                        .body(DocumentKey.class)
                        .returns(200, DocumentPreview.class, "The findings and the document.")
                        .fails(NOT_FOUND, SOURCE_UNAVAILABLE)
                        .handle(call -> documents
                                .preview(
                                        call.parameters().documents(),
                                        call.body().key())
                                .thenApply(DocumentApi::tried))
                        .onLeader(Repeat.SAFE));
    }

    private CompletableFuture<Reply<DescribedDocuments>> create(NewDocuments body) {
        return stream(body.stream())
                .thenCompose(stream ->
                        documents.create(new Wanted(body.name(), stream, DocumentRequest.ofDocuments(body.settings()))))
                .thenApply(DocumentApi::stored);
    }

    private CompletableFuture<Reply<DocumentPreview>> preview(PreviewDocumentRequest body) {
        return stream(body.stream())
                .thenCompose(stream -> documents.preview(
                        stream,
                        DocumentRequest.ofDocuments(body.settings()),
                        body.of().key()))
                .thenApply(DocumentApi::tried);
    }

    private CompletableFuture<String> stream(Optional<String> named) {
        return readers.read(() -> named.orElseGet(defaultStream::required));
    }

    private static Reply<DescribedDocuments> stored(DocumentService.Stored stored) {
        return Reply.of(stored.existed() ? 200 : 201, DescribedDocuments.of(stored.status(), stored.warnings()))
                .withLogIndex(stored.logIndex());
    }

    private static Reply<DocumentPreview> tried(Trial trial) {
        return Reply.ok(new DocumentPreview(trial.tables(), trial.findings(), trial.document()));
    }

    static String checkedName(String name) {
        if (!NAME.matcher(name).matches()) {
            throw HttpFailure.invalid(
                    "expected 1 to 63 letters, digits, '_' and '-' as the name, without a schema and without '-' at its start, but got '"
                            + HttpFailure.shown(name) + "'");
        }
        return name;
    }

    private Reply<DescribedDocuments> describe(String name) {
        DocumentStatus status = documents.named(name);
        return Reply.ok(DescribedDocuments.readBy(status, documents.readersOf(status)));
    }
}
