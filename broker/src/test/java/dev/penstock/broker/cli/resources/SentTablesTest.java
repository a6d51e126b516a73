package dev.penstock.broker.cli.resources;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.LogBatch;
import dev.penstock.broker.features.groups.GroupWriter;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.GroupState;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Webhooks and sinks name their tables, and those of an earlier release that have none go on. */
class SentTablesTest {

    private static final String OLD_FILE = "webhooks: [{name: old, url: 'http://127.0.0.1:1/', ordering: none}]";

    private static final String SECRET = "whsec_" + "A".repeat(32);

    @TempDir
    Path home;

    private ResourceNode cluster;

    @BeforeEach
    void start() throws IOException {
        cluster = new ResourceNode(home);
    }

    @AfterEach
    void stop() {
        cluster.close();
    }

    /** Only the routes and the plans ask for tables, so this stores what an earlier release has stored. */
    private void createOldWebhook() throws IOException {
        cluster.apply(OLD_FILE.replace("name: old,", "name: old, filter: {tables: ['*.*']},"));
        GroupChange change = new GroupChange.Builder().filter(EventFilter.ALL).build();
        cluster.groups
                .service
                .edit("old", group -> new GroupWriter.Edit(change, GroupParts.NONE))
                .join();
    }

    private EventFilter filterOf(String name) {
        return cluster.groups.state(name).config().filter();
    }

    /** Runs the command with the options that a line of its refusal advises. */
    private CliRun advised(String command, String lineStart) {
        CliRun refused = cluster.run(command.split(" ", -1));
        assertThat(refused.exitCode()).as(refused.out()).isEqualTo(2);
        Matcher line = Pattern.compile(
                        lineStart + ".*?: (?:repeat the command with `)?(--.*?)(`| \\(in a file| \\[INVALID|\\R)")
                .matcher(refused.err());
        assertThat(line.find()).as(refused.err()).isTrue();
        return cluster.run(Pattern.compile("'([^']*)'|\\S+")
                .matcher(command + " " + line.group(1))
                .results()
                .map(word -> word.group(1) == null ? word.group() : word.group(1))
                .toArray(String[]::new));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sinks add webhook new --endpoint http://127.0.0.1:1/ --no-test | Name its tables | audit.log,public.items
            sinks add webhook new --endpoint http://127.0.0.1:1/ --no-test | For all tables  | *.*
            sinks add kafka new --brokers 127.0.0.1:1 --no-test           | Name its tables | audit.log,public.items
            sinks add archive new --target DIRECTORY --no-test            | Say that        | *.*
            """)
    void shouldRefuseANewOneWithoutTablesAndAdviseOptionsThatWork(String command, String line, String tables) {
        CliRun run = advised(command.replace("DIRECTORY", home.resolve("lake").toString()), line);

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(filterOf("new").tables()).containsExactly(tables.split(",", -1));
    }

    @Test
    void shouldNeedNoTablesForLogicalMessagesAlone() throws IOException {
        String file = "webhooks: [{name: outbox, url: 'http://127.0.0.1:1/', filter: {actions: [%s]}}]";

        cluster.apply(file.formatted("message"));

        assertThat(cluster.run("export").out()).doesNotContain("*.*");
        assertThat(cluster.with(file.formatted("message, insert"), "plan").err())
                .contains("must name its tables");
    }

    @Test
    void shouldKeepAnOldWebhookAndExportItForANewCluster() throws IOException {
        createOldWebhook();

        String exported = cluster.run("export").out();

        cluster.assertUnchangedBy(OLD_FILE);
        cluster.assertUnchangedBy(exported);
        cluster.apply(OLD_FILE.replace("name: old,", "name: old, batch_size: 7,"));
        assertThat(filterOf("old")).isEqualTo(EventFilter.ALL);
        try (ResourceNode rebuilt = new ResourceNode(home)) {
            rebuilt.environment.put("WEBHOOK_OLD_SECRET", SECRET);
            rebuilt.apply(exported);
            assertThat(rebuilt.groups.state("old").config().filter())
                    .isEqualTo(EventFilter.ALL.withTables(List.of("*.*")));
        }
    }

    @Test
    void shouldLetAnOldWebhookNameItsTablesAndThenKeepThem() throws IOException {
        createOldWebhook();
        cluster.groups.message("penstock:q:jobs", "a job is none of its messages");

        CliRun run = cluster.run("sinks", "update", "old", "--table", "*.*");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(filterOf("old")).isEqualTo(EventFilter.ALL.withTables(List.of("*.*")));
        assertThat(cluster.with(OLD_FILE, "plan").err()).contains("must name its tables");
    }

    @Test
    void shouldNotEndTheLogicalMessagesOfAnOldWebhookUnasked() throws IOException {
        createOldWebhook();
        cluster.groups.message("outbox", "wanted");
        cluster.groups.message("penstock:q:jobs", "unwanted");
        cluster.groups.insert(1);
        List<Long> before = selected(cluster.groups.state("old"));
        String exported = cluster.run("export").out();
        cluster.assertUnchangedBy(exported);

        CliRun run = advised("sinks update old --table *.*", "To keep");

        assertThat(run.exitCode()).as(run.err()).isZero();
        assertThat(selected(cluster.groups.state("old"))).hasSize(2).isEqualTo(before);
        try (ResourceNode rebuilt = new ResourceNode(home)) {
            rebuilt.environment.put("WEBHOOK_OLD_SECRET", SECRET);
            rebuilt.apply(exported);
            assertThat(selected(rebuilt.groups.state("old"))).isEqualTo(before);
        }
    }

    /** Returns the offsets of the cluster's events that the group's filter selects. */
    private List<Long> selected(GroupState group) {
        try (MachineView view = cluster.groups.log.openView()) {
            return LongStream.range(
                            0, view.stream(group.streamId()).orElseThrow().end())
                    .filter(offset -> GroupFilter.of(group)
                                    .count(
                                            new LogBatch(view.batchAt(group.streamId(), offset)
                                                    .orElseThrow()),
                                            offset,
                                            offset + 1)
                            > 0)
                    .boxed()
                    .toList();
        }
    }
}
