package dev.penstock.broker.features.documents.api;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.DocumentService.Wanted;
import dev.penstock.broker.features.documents.DocumentSettings;
import dev.penstock.broker.features.sources.api.SourceResources;
import dev.penstock.broker.http.route.GroupNames;
import java.util.List;
import java.util.Map;
import java.util.function.UnaryOperator;

/** The section {@code documents} of a resource file. */
public record DocumentResources(DocumentService documents, SourceResources sources) implements ResourceStore {
    private static final Setting<?> STREAM = Member.of(
            "stream",
            Member.text(name -> GroupNames.checked(name, "stream")),
            "The stream whose source has the tables.");

    public static final ResourceDefinition DEFINITION =
            definition("The derived table is documents.NAME.", DocumentSettings.ALL);

    static ResourceDefinition definition(String aboutName, List<Setting<?>> settings) {
        Setting<?> name = Member.of("name", Member.text(DocumentApi::checkedName), aboutName)
                .required();
        List<Setting<?>> all = Setting.joined(List.of(name, STREAM), settings);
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

    static ObjectNode members(DocumentStatus status) {
        return Member.object()
                .put("name", status.name())
                .put("stream", status.stream())
                .setAll(DocumentRequest.of(status.stored().definition())
                        .values()
                        .byName());
    }

    @Override
    public Resource exported(Resource stored) {
        return withPresentNames(documents, stored);
    }

    static Resource withPresentNames(DocumentService service, Resource stored) {
        return service.presentRequest(stored.name())
                .map(request -> stored.with(
                        stored.members().deepCopy().setAll(request.values().byName())))
                .orElse(stored);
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
            checks.warn(documents
                    .check(wanted(change.resource()), checks.acceptance(change))
                    .join());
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
        return change.sets("stream")
                || DocumentSettings.OF_TREE.stream().anyMatch(setting -> change.sets(setting.name()));
    }

    @Override
    public void write(Change change, Run run) {
        Wanted wanted = wanted(change.resource());
        UnaryOperator<Wanted> update = present ->
                builds(change) ? wanted : present.changedBy(SettingValues.read(DocumentSettings.ALL, change.patch()));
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
                DocumentRequest.ofDocuments(SettingValues.read(DocumentSettings.ALL, resource.members())));
    }
}
