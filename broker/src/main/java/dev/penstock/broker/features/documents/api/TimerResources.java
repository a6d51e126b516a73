package dev.penstock.broker.features.documents.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Member;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.engine.settings.ValueType;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.DocumentService.Wanted;
import dev.penstock.broker.features.documents.TimerRequest;
import dev.penstock.broker.features.sources.api.SourceResources;
import java.util.List;

/** The section {@code timers} of a resource file. */
public record TimerResources(DocumentService timers, SourceResources sources) implements ResourceStore {
    public static final ResourceDefinition DEFINITION = DocumentResources.definition(List.of(
            Member.of(
                            "name",
                            Member.text(DocumentApi::checkedName),
                            "The firings are inserts into the derived table timers.NAME.")
                    .required(),
            DocumentResources.STREAM,
            Member.of("table", Member.text(text -> DocumentRequest.table(text).text()), TimerApi.TABLE)
                    .required(),
            Member.of("where", Member.text(TimerRequest::checkedWhere), TimerApi.WHERE)
                    .byDefault(""),
            Member.of("due", Member.text(text -> TimerRequest.Due.parse(text).text()), TimerApi.DUE)
                    .required(),
            Member.of("time_zone", Member.text(TimerRequest::checkedZone), TimerApi.ZONE)
                    .byDefault(TimerRequest.DEFAULT_ZONE),
            Member.of("fire_overdue", ValueType.flag(), TimerApi.OVERDUE).byDefault(false),
            DocumentResources.columns(TimerApi.COLUMNS),
            DocumentResources.WITH));

    @Override
    public List<ObjectNode> read() {
        return timers.list().stream()
                .map(one -> withRequest(
                        Member.object().put("name", one.name()).put("stream", one.stream()),
                        DocumentRequest.of(one.stored().definition())))
                .toList();
    }

    @Override
    public Resource exported(Resource stored) {
        return timers.presentRequest(stored.name())
                .map(request -> stored.with(withRequest(stored.members().deepCopy(), request)))
                .orElse(stored);
    }

    private static ObjectNode withRequest(ObjectNode members, DocumentRequest request) {
        TimerRequest timer = request.timer().orElseThrow();
        members.put("table", request.root().text())
                .put("where", timer.where())
                .put("due", timer.due().text())
                .put("time_zone", timer.timeZone())
                .put("fire_overdue", timer.firesOverdue());
        members.set("columns", Member.array(request.columns()));
        members.set("with", Member.array(request.withAsTexts()));
        return members;
    }

    @Override
    public void check(Change change, Checks checks) {
        checks.require(
                !change.members().contains("stream"),
                "stream",
                "a timer cannot move to another stream; give it another name there");
        checks.warn(
                checks.isChanged(Kind.SOURCE, change.resource().text("stream"))
                        ? List.of("its table is checked after the change of its source is applied")
                        : timers.check(wanted(change.resource())).join());
    }

    @Override
    public List<String> effects(Change change) {
        return change.action() == Change.Action.DELETE
                ? List.of("No more rows fire. The stored firings stay in the stream.")
                : List.of();
    }

    @Override
    public void write(Change change, Run run) {
        Wanted wanted = wanted(change.resource());
        sources.await(wanted.stream(), false, run);
        (change.creates() ? timers.create(wanted) : timers.update(wanted.name(), present -> wanted, false)).join();
    }

    @Override
    public void delete(Resource resource) {
        timers.remove(resource.name()).join();
    }

    private static Wanted wanted(Resource resource) {
        TimerRequest timer = TimerRequest.parse(
                resource.text("where"),
                resource.text("due"),
                resource.text("time_zone"),
                resource.members().path("fire_overdue").asBoolean());
        return new Wanted(
                resource.name(),
                resource.text("stream"),
                DocumentRequest.parse(resource.text("table"), resource.texts("columns"), resource.texts("with"))
                        .timed(timer),
                0);
    }
}
