package dev.penstock.broker.features.documents.api;

import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.resources.Change;
import dev.penstock.broker.engine.resources.Checks;
import dev.penstock.broker.engine.resources.Kind;
import dev.penstock.broker.engine.resources.Resource;
import dev.penstock.broker.engine.resources.ResourceDefinition;
import dev.penstock.broker.engine.resources.ResourceStore;
import dev.penstock.broker.features.documents.DocumentRequest;
import dev.penstock.broker.features.documents.DocumentService;
import dev.penstock.broker.features.documents.DocumentService.Wanted;
import dev.penstock.broker.features.documents.TimerSettings;
import dev.penstock.broker.features.sources.api.SourceResources;
import dev.penstock.expressions.settings.AcceptedRisks;
import java.util.List;

/** The section {@code timers} of a resource file. */
public record TimerResources(DocumentService timers, SourceResources sources) implements ResourceStore {
    public static final ResourceDefinition DEFINITION = DocumentResources.definition(
            "The firings are inserts into the derived table timers.NAME.", TimerSettings.AS_NEW);

    @Override
    public List<ObjectNode> read() {
        return timers.list().stream().map(DocumentResources::members).toList();
    }

    @Override
    public Resource exported(Resource stored) {
        return DocumentResources.withPresentNames(timers, stored);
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
                        : timers.check(wanted(change.resource()), checks.acceptance(change))
                                .join());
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
        DocumentService.Stored stored = (change.creates()
                        ? timers.create(wanted)
                        : timers.update(
                                wanted.name(), present -> wanted, false, change.sets(AcceptedRisks.SETTING.name())))
                .join();
        if (change.sets(TimerSettings.MAX_OVERDUE.name())) {
            timers.withChosenLimit(stored).join();
        }
    }

    @Override
    public void delete(Resource resource) {
        timers.remove(resource.name()).join();
    }

    private static Wanted wanted(Resource resource) {
        return new Wanted(
                resource.name(),
                resource.text("stream"),
                DocumentRequest.ofTimer(SettingValues.read(TimerSettings.ALL, resource.members())));
    }
}
