package dev.penstock.broker.cli.streams;

import static dev.penstock.broker.engine.events.RowChanges.row;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.base.text.Offsets;
import dev.penstock.broker.cli.CliRun;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.engine.events.RowChanges;
import dev.penstock.broker.engine.tasks.LeaderSteps;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.TestNode;
import dev.penstock.client.EventStream;
import dev.penstock.client.FollowOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.StartAt;
import dev.penstock.replicator.pgoutput.Relation;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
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
                "events --oldest-first --at 2 | 23",
                "events --time 2026-11-21T10:00:01Z --table public.orders | 20",
                "events --lsn 0/2100 --oldest-first --action insert | 1",
                "events --where record.status=='paid' | 2",
                "events --after 1 | 23",
                "events --at 1 | 10",
                "events --at earliest | 0123",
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
        assertThat(run("events --at 1 --lsn 0/1").exitCode()).isEqualTo(ExitCode.USAGE);
        assertThat(run("events --id 1 --table public.orders").exitCode()).isEqualTo(ExitCode.USAGE);
    }

    @Test
    void shouldExplainAGroupAndDiscardItsMessage() {
        run("groups create workers --at earliest --max-deliveries 1 --where record.status=='new'");
        PenstockClient library = new PenstockClient(node.uri(), "ADMIN." + TestNode.SECRET);
        library.nack("workers", ServedGroups.receipts(node.groups.receive("workers", 2)), Duration.ZERO, "no customer");

        assertThat(run("groups messages workers").out()).contains("last error: no customer");
        assertThat(run("trace 2 --group workers --state not_matched").out())
                .contains("condition: record.status=='new'");
        assertThat(run("groups seek workers --at earliest --dry-run").err())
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

    @ParameterizedTest
    @CsvSource({"at, 0, 0", "at, 2, 2", "after, 0, 1", "after, 2, 3"})
    void shouldBeginWithTheSameEventInEveryRouteCommandAndClient(String word, String offset, long expected) {
        node.readsStored = true;
        node.log.viewed = Optional.of(node.stored);
        String first = Offsets.format(expected);
        String option = " --" + word + " " + offset;
        boolean isAt = word.equals("at");
        PenstockClient java = new PenstockClient(node.uri(), "ADMIN." + TestNode.SECRET);

        for (String route : List.of("?", "/events?", "/events?order=asc&")) {
            assertThat(java.json("/v1/streams/main" + route + word + "=" + offset)
                            .split("\"offset\":\"", -1)[1])
                    .as(route)
                    .startsWith(first);
        }
        for (String command : List.of("tail main", "tail main --table public.*", "events --oldest-first")) {
            assertThat(run(command + option + " --limit 1").out()).as(command).startsWith(first);
        }
        run("groups create g" + option);
        assertThat(java.group("g").floor()).isEqualTo(first);
        assertThat(run("groups seek g --json" + option).out()).contains("\"to\":\"" + first);
        assertThat(java.seek("g", isAt ? StartAt.at(offset) : StartAt.after(offset), true)
                        .to())
                .isEqualTo(first);
        assertThat(java.seek("g", new StartAt.Named(word, offset), true).to()).isEqualTo(first);
        try (EventStream events = java.follow("main", isAt ? FollowOptions.at(offset) : FollowOptions.after(offset))) {
            assertThat(events.iterator().next().offset()).isEqualTo(first);
        }
    }

    @Test
    void shouldRefuseAPositionWithTwoMeanings() {
        PenstockClient java = new PenstockClient(node.uri(), "ADMIN." + TestNode.SECRET);

        for (String route : List.of("?at=1&offset=1", "/events?at=1&after=1", "/events?order=desc&after=1")) {
            assertThatThrownBy(() -> java.json("/v1/streams/main" + route)).hasMessageContaining("'after'");
        }
        for (String command : List.of(
                "tail main --at 1 --after 1", "groups seek g --at 1 --after 1", "replay g", "events --after -15m")) {
            assertThat(run(command).err()).as(command).contains("expected", "--after");
        }
    }
}
