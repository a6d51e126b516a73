package dev.penstock.broker.cli.streams;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.PenstockClient;
import dev.penstock.replicator.pgoutput.Relation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The commands that look at events and failed messages, against the routes of a node. */
class EventsCommandsTest extends OnTestNode {

    @TempDir
    Path home;

    private RowChanges changes;
    private RowChanges.Table orders;

    @BeforeEach
    void fillStream() {
        changes = new RowChanges(node.stored);
        orders = changes.table("orders", Relation.Identity.DEFAULT).insert(42, "new", "a");
        changes.commit();
        changes.table("customers", Relation.Identity.DEFAULT).insert(42, "new", "");
        orders.update(42, "paid", "a");
        changes.commit();
        orders.delete(row(42, null, null));
        changes.commit();
    }

    private CliRun run(String command) {
        String connection = " --url " + node.uri() + " --token ADMIN." + TestNode.SECRET;
        return CliRun.of(home, (command + connection).split(" ", -1));
    }

    @Test
    void shouldShowTheHistoryOfARow() {
        assertThat(run("history orders 42").out()).isEqualTo("""
                0000000000000003  2026-11-21T10:00:02.000000Z  delete
                  id: 42
                0000000000000002  2026-11-21T10:00:01.000000Z  update
                  status: "new" -> "paid"
                0000000000000000  2026-11-21T10:00:00.000000Z  insert
                  id: 42
                  status: "new"
                  note: "a"
                """);
        assertThat(run("history orders 42 --limit 1 --json").out())
                .startsWith("{\"table\":\"public.orders\",\"versions\":[{\"event\":{")
                .endsWith("\"complete\":false}\n");
        assertThat(run("history orders 7").err()).contains("no stored event has this row of public.orders");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "events | 3210",
                "events --oldest-first --offset 2 | 23",
                "events --time 2026-11-21T10:00:01Z --table public.orders | 20",
                "events --lsn 0/2100 --oldest-first --action insert | 1",
                "events --where record.status=='paid' | 2",
                "events --transaction 2 | 12"
            })
    void shouldListEvents(String command, String offsets) {
        CliRun run = run(command);

        assertThat(run.out().lines().map(line -> line.substring(15, 16)).collect(Collectors.joining()))
                .as(run.err())
                .isEqualTo(offsets);
    }

    @Test
    void shouldSayWhereToContinueAndWhatIsWrong() {
        assertThat(run("events --limit 2 --json").out()).endsWith("\"next\":\"0000000000000001\"}\n");
        assertThat(run("events --id 2").out()).contains("\"status\":\"paid\"");
        assertThat(run("events --id 9").exitCode()).isEqualTo(ExitCode.NOT_FOUND);
        assertThat(run("events --offset 1 --lsn 0/1").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("events --id 1 --table public.orders").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void shouldExplainAGroupAndDiscardItsMessage() {
        run("groups create workers --start earliest --max-deliveries 1 --where record.status=='new'");
        PenstockClient library = new PenstockClient(node.uri(), "ADMIN." + TestNode.SECRET);
        library.nack("workers", ServedGroups.receipts(node.groups.receive("workers", 2)), Duration.ZERO, "no customer");

        assertThat(run("groups messages workers").out()).contains("last error: no customer");
        assertThat(run("trace 2 --group workers --state not_matched").out())
                .contains("condition: record.status=='new'");
        assertThat(run("replay workers --from earliest --dry-run").err())
                .contains("its filter selects 2 events from there on; 2 would come again");
        assertThat(run("groups discard workers 0").out()).isEqualTo("discarded 1\n");
        assertThat(run("groups discard workers 0").exitCode()).isEqualTo(ExitCode.NOT_FOUND);

        orders.insert(43, "new", "");
        changes.commit();
        node.groups.fail("workers", 1);
        LeaderSteps.makeDeadLetters(node.stored);
        assertThat(run("dead-letters list workers --newest-first --events").out())
                .containsSubsequence("{\"id\":43}", "{\"id\":42}", "last error: no customer");
    }
}
