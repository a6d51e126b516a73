package dev.penstock.broker.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.ports.LocalLog;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.PastedCommands;
import dev.penstock.broker.engine.planning.UnmatchedRows;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.PenstockClient;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.TransformJson;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.TaggedFields;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A cluster whose sources and consumers have the defaults of 0.7.0 and earlier, as a plan reports them. */
class FormerDefaultsTest {

    private static final String FILE = """
            sources: [{name: crm, url: 'postgres://me@127.0.0.1/crm?sslmode=require'%s}]
            groups:
              - {name: workers, stream: main%s}
              - {name: bodies, stream: main, ordering: key, filter: {tables: [audit.log]}, transform: {format: row}%s}
              - {name: inserts, stream: main, filter: {actions: [insert]}%s}
            queues: [{name: jobs, stream: main%s}]
            webhooks: [{name: hook, stream: main, url: 'http://127.0.0.1:1/a', filter: {tables: [audit.log]}%s}]
            sinks:
              - {name: topic, stream: main, type: kafka, brokers: ['127.0.0.1:1'], filter: {tables: [audit.log]}%s}
            """;
    private static final String NAMING_NOTHING = FILE.replace("%s", "");
    private static final String NAMING_ALL = FILE.formatted(
            ", bigint: number, whole_rows: false",
            ", ordering: none",
            ", accept: [hidden_action]",
            ", ordering: none",
            ", message_retention: 4d",
            ", ordering: none",
            ", max_deliveries: 10");

    @TempDir
    Path home;

    private final LocalLog log = new LocalLog(new Machine(LocalLog.emptyStore(10)));
    private ResourceNode cluster;

    @BeforeEach
    void createWhatAnEarlierReleaseLeaves() throws IOException {
        cluster = new ResourceNode(home, new InMemoryGroups(log, 1_000));
        submit(new Command.SourceIntent("crm", "crm", "penstock_crm", "penstock"));
        submit(new Command.RaiseFeatureLevel(11));
        cluster.apply(
                NAMING_ALL.replace(", accept: [hidden_action]", "").replace(", bigint: number, whole_rows: false", ""));
        change("bodies", new EventFilter(List.of("audit.log"), List.of(), ""));
        try (MachineView view = log.openView()) {
            Command.PutSource same =
                    new Command.PutSource("crm", view.addedSources().getFirst().setup());
            submit(new Command.PutSourceWithSettings(same, CaptureSettings.replacingWith(TaggedFields.NONE)));
        }
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    private void submit(Command command) {
        assertThat(log.submit(List.of(command)).join().replies()).noneMatch(Reply.Rejected.class::isInstance);
    }

    /** Stores a filter that a request of this version would complete or refuse. */
    private void change(String name, EventFilter filter) {
        GroupState group = cluster.groups.state(name);
        submit(new GroupCommand.UpdateGroup(
                group.id(),
                group.generation(),
                group.planVersion(),
                new GroupChange.Builder().filter(filter).build()));
    }

    private void finalizeUpgrade() {
        submit(new Command.RaiseFeatureLevel(Feature.LATEST_LEVEL));
    }

    private List<String> warnings() {
        PenstockClient client = new PenstockClient(cluster.node.uri(), "ADMIN." + TestNode.SECRET);
        ObjectNode nothing = JsonNodeFactory.instance.objectNode();
        nothing.putArray("groups");
        return client.resources().plan(nothing, false).path("warnings").findValuesAsText("message").stream()
                // No command changes the source of the configuration.
                .filter(warning -> !warning.startsWith("The source main"))
                .toList();
    }

    private void succeed(String... arguments) {
        CliRun run = cluster.run(arguments);
        assertThat(run.exitCode()).as("%s: %s", List.of(arguments), run.err()).isZero();
    }

    @Test
    void shouldNameEachResourceOnlyOnceTheUpgradeIsFinalizedAndPlanNoChange() throws IOException {
        assertThat(warnings()).isEmpty();

        finalizeUpgrade();

        assertThat(warnings())
                .map(warning -> warning.substring(0, warning.indexOf(" runs on")))
                .containsExactlyInAnyOrder(
                        "The source crm",
                        "The source crm",
                        "The group workers",
                        "The group bodies",
                        "The queue jobs",
                        "The webhook hook",
                        "The sink topic");
        cluster.assertUnchangedBy(NAMING_NOTHING);
        assertThat(cluster.with(NAMING_NOTHING, "plan").err())
                .contains("The group workers runs on", "The source main runs on");
    }

    @ParameterizedTest
    @CsvSource({"To end, KEY, 0", "To keep, NONE, 10"})
    void shouldEndEachWarningByEitherOfItsCommands(String words, GroupConfig.Ordering ordering, int maxDeliveries) {
        // given
        change("hook", EventFilter.ALL);
        change("topic", EventFilter.ALL);
        finalizeUpgrade();
        cluster.groups.insert(1);
        List<String> warnings = warnings();
        assertThat(warnings).hasSize(9);

        for (int left = warnings.size(); left > 0; left--) {
            // when
            String warning = warnings.get(left - 1);
            // This node has stored no tables that a command could name, so the user has to name one.
            boolean namesTables = words.equals("To end") && warning.contains("name the tables that it is to get");
            String[] command = PastedCommands.after(namesTables ? "To keep" : words, warning)
                    .getFirst();
            succeed(Stream.of(command)
                    .map(word -> namesTables ? word.replace("*.*", "audit.log") : word)
                    .toArray(String[]::new));

            // then
            assertThat(warnings()).as("after %s", List.of(command)).hasSize(left - 1);
        }
        assertThat(List.of("workers", "hook"))
                .map(name -> cluster.groups.state(name).config().ordering())
                .containsOnly(ordering);
        assertThat(cluster.groups.state("topic").config().maxDeliveries()).isEqualTo(maxDeliveries);
        assertThat(cluster.groups.state("jobs").config().queue().orElseThrow().retentionMillis()
                        == QueueConfig.NO_RETENTION)
                .isEqualTo(maxDeliveries == 0);
    }

    @ParameterizedTest
    @CsvSource({"To end, true", "To keep, false"})
    void shouldNameAReaderThatSeesBesideItsFilterOrItsColumns(String words, boolean hides) throws IOException {
        cluster.apply("""
                groups:
                  - {name: partner, stream: main, ordering: key, filter: {tables: [audit.log], actions: [insert], where: record.id == 1}}
                """);
        GroupState partner = cluster.groups.state("partner");
        byte[] transform = "{\"include\":{\"audit.log\":[\"id\"]}}".getBytes(StandardCharsets.UTF_8);
        submit(new GroupCommand.UpdateGroupWithParts(
                new GroupCommand.UpdateGroup(
                        partner.id(),
                        partner.generation(),
                        partner.planVersion(),
                        new GroupChange.Builder()
                                .build()
                                .withSettings(TaggedFields.NONE.with(GroupConfig.TRANSFORM_TAG, transform))),
                GroupParts.NONE));
        finalizeUpgrade();
        Supplier<List<String>> ofPartner = () -> warnings().stream()
                .filter(one -> one.startsWith("The group partner"))
                .toList();
        assertThat(ofPartner.get()).hasSize(2);

        ofPartner
                .get()
                .forEach(warning -> succeed(PastedCommands.after(words, warning).getFirst()));

        assertThat(ofPartner.get()).isEmpty();
        GroupConfig after = cluster.groups.state("partner").config();
        assertThat(UnmatchedRows.areHidden(after)).isEqualTo(hides);
        assertThat(TransformJson.write(GroupSettings.transformOf(after))
                        .path("context")
                        .asBoolean())
                .isEqualTo(!hides);
    }

    @Test
    void shouldTakeWhatAnAppliedFileNamesAsChosenAndNothingElse() throws IOException {
        finalizeUpgrade();
        cluster.apply(NAMING_NOTHING.replace("name: jobs", "name: jobs, receive_wait: 1s"));
        succeed("sources", "update", "crm", "--numeric", "number");
        succeed("groups", "update", "workers", "--max-deliveries", "3");
        cluster.apply(NAMING_NOTHING);
        assertThat(warnings()).hasSize(7);
        cluster.assertUnchangedBy(NAMING_ALL);

        assertThat(cluster.apply(NAMING_ALL)).contains("No changes");

        assertThat(warnings()).isEmpty();
        cluster.assertUnchangedBy(NAMING_ALL);
    }

    @Test
    void shouldTakeTheValuesOfACreationAsChosenAlsoIfItIsRepeated() throws IOException {
        finalizeUpgrade();

        succeed("groups", "create", "new", "--stream", "main", "--ordering", "none");
        succeed("groups", "create", "new", "--stream", "main", "--ordering", "none");
        cluster.apply("queues: [{name: brief, stream: main, message_retention: 4d}]");

        assertThat(warnings()).hasSize(7);
    }

    @Test
    void shouldSwitchOnTheOrderByAFileOnlyAfterTheUpgrade() throws IOException {
        String ordered = FILE.formatted("", ", ordering: key", "", "", "", ", ordering: key", "");
        List<Integer> ids = Stream.of("workers", "hook")
                .map(name -> cluster.groups.state(name).id())
                .toList();
        assertThat(cluster.with(ordered, "apply").err()).contains("finalize-upgrade");
        assertThat(cluster.run("groups", "update", "hook", "--ordering", "key").err())
                .contains("finalize-upgrade");
        finalizeUpgrade();

        assertThat(cluster.apply(ordered)).contains("~ update group workers", "~ update webhook hook");

        assertThat(Stream.of("workers", "hook").map(cluster.groups::state))
                .allMatch(group -> ids.contains(group.id()) && group.config().ordering() == GroupConfig.Ordering.KEY);
        cluster.assertUnchangedBy(ordered);
    }
}
