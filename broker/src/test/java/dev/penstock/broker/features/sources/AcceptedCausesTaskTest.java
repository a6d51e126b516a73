package dev.penstock.broker.features.sources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.SourceView;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.expressions.settings.AcceptedRisks;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** A group of an earlier release has only the words of {@code accept}. */
class AcceptedCausesTaskTest {

    private static final List<String> KEY = List.of("id");
    private static final List<String> COLUMNS = List.of("id", "status");

    private final InMemoryGroups groups = new InMemoryGroups();
    private volatile SourceView.Published published = SourceView.Published.UNKNOWN;
    private final BackfillService sources = new BackfillService(
            groups.log,
            groups.log,
            groups.log,
            new SourceView() {
                @Override
                public Published published(String source) {
                    return published;
                }
            },
            config -> Map.of());
    private final AcceptedCausesTask task =
            new AcceptedCausesTask(sources.filterCheck().admission());

    @AfterEach
    void close() {
        groups.close();
    }

    private void publish(Map<String, List<String>> oldValues) {
        published =
                new SourceView.Published(true, Map.of("public.a", COLUMNS, "public.b", COLUMNS), oldValues, Map.of());
    }

    private List<Command> due() {
        try (MachineView view = groups.log.openView()) {
            return task.due(view, 0);
        }
    }

    private List<Hazard> unaccepted() {
        return sources.missing(groups.state("old"), "main").hazards();
    }

    @Test
    void shouldTakeThePresentCausesForTheAcceptedOnes() {
        GroupConfig config = new GroupConfig.Builder()
                .where("record.status == 'paid'")
                .build()
                .withSettings(TaggedFields.NONE.with(
                        AcceptedRisks.SETTING.tag(), "[\"missing_old_values\"]".getBytes(StandardCharsets.UTF_8)));
        groups.service.create("old", "main", new StartPosition.Latest(), config).join();
        assertThat(due()).isEmpty();
        publish(Map.of("public.a", KEY));
        assertThat(unaccepted()).isEmpty();

        groups.log.submit(due()).join();

        assertThat(due()).isEmpty();
        assertThat(unaccepted()).isEmpty();
        publish(Map.of("public.a", KEY, "public.b", KEY));
        assertThat(unaccepted()).hasSize(1);
    }
}
