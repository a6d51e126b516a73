package dev.penstock.broker.features.documents.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.base.status.DocumentStatus;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.settings.Setting;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.documents.Branch;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.DocumentService.Wanted;
import dev.penstock.broker.features.documents.TreeResolver;
import dev.penstock.broker.features.sources.api.SourceResources;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.storage.model.DocumentDefinition;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The section {@code documents} of a resource file. */
public record DocumentResources(DocumentService documents, SourceResources sources) implements ResourceStore {
    static final Setting<?> STREAM = Member.of(
            "stream",
            Member.text(name -> GroupNames.checked(name, "stream")),
            "The stream whose source has the tables.");
    static final Setting<?> WITH = Member.of(
                    "with",
                    Member.set(
                            0,
                            TreeResolver.MAX_JOINS,
                            text -> Branch.parse(text).text()),
                    DocumentApi.WITH)
            .byDefault(Member.array(List.of()));

    public static final ResourceDefinition DEFINITION = definition(List.of(
            Member.of("name", Member.text(DocumentApi::checkedName), "The derived table is documents.NAME.")
                    .required(),
            STREAM,
            Member.of("root", Member.text(text -> DocumentRequest.table(text).text()), DocumentApi.ROOT)
                    .required(),
            columns(DocumentApi.COLUMNS),
            WITH,
            Member.of("rate", ValueType.integer(0, DocumentApi.MAX_RATE), DocumentApi.RATE)
                    .byDefault(0)));

    static Setting<?> columns(String description) {
        return Member.of("columns", Member.set(0, DocumentRequest.MAX_COLUMNS, column -> column), description)
                .byDefault(Member.array(List.of()));
    }

    static ResourceDefinition definition(List<Setting<?>> all) {
        return new ResourceDefinition() {
            @Override
            public List<Setting<?>> members(JsonNode resource) {
                return all;
            }

            @Override
            public Map<String, String> defaults(JsonNode resource, String defaultStream) {
                return Map.of("stream", defaultStream);
            }
        };
    }

    @Override
    public List<ObjectNode> read() {
        return documents.list().stream().map(DocumentResources::members).toList();
    }

    private static ObjectNode members(DocumentStatus status) {
        DocumentDefinition definition = status.stored().definition();
        ObjectNode members = Member.object()
                .put("name", status.name())
                .put("stream", status.stream())
                .put("rate", definition.rate());
        return withRequest(members, DocumentRequest.of(definition));
    }

    @Override
    public Resource exported(Resource stored) {
        return documents
                .presentRequest(stored.name())
                .map(request -> stored.with(withRequest(stored.members().deepCopy(), request)))
                .orElse(stored);
    }

    private static ObjectNode withRequest(ObjectNode members, DocumentRequest request) {
        members.put("root", request.root().text());
        members.set("columns", Member.array(request.columns()));
        members.set("with", Member.array(request.withAsTexts()));
        return members;
    }

    @Override
    public void check(Change change, Checks checks) {
        checks.require(
                !change.members().contains("stream"),
                "stream",
                "documents cannot move to another stream; give them another name there");
        if (checks.isChanged(Kind.SOURCE, change.resource().text("stream"))) {
            checks.warn(List.of("its tables are checked after the change of its source is applied"));
        } else if (builds(change)) {
            checks.warn(documents.check(wanted(change.resource())).join());
        }
    }

    @Override
    public List<String> effects(Change change) {
        if (change.action() == Change.Action.DELETE) {
            return List.of("Its readers get no more documents. The stored ones stay in the stream.");
        }
        return builds(change)
                ? List.of("All documents are built from the tables, and stored in the stream.")
                : List.of();
    }

    private static boolean builds(Change change) {
        return !change.members().equals(List.of("rate"));
    }

    @Override
    public void write(Change change, Run run) {
        Wanted wanted = wanted(change.resource());
        UnaryOperator<Wanted> update = present -> builds(change)
                ? wanted
                : new Wanted(present.name(), present.stream(), present.request(), wanted.rate());
        sources.await(wanted.stream(), false, run);
        (change.creates() ? documents.create(wanted) : documents.update(wanted.name(), update, false)).join();
    }

    @Override
    public void delete(Resource resource) {
        documents.remove(resource.name()).join();
    }

    private static Wanted wanted(Resource resource) {
        return new Wanted(
                resource.name(),
                resource.text("stream"),
                DocumentRequest.parse(resource.text("root"), resource.texts("columns"), resource.texts("with")),
                resource.members().path("rate").asInt());
    }
}
