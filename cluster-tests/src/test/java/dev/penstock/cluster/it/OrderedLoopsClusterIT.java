package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.client.ConsumeOptions;
import dev.penstock.client.Event;
import dev.penstock.client.GroupConsumer;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.OnSharedCluster;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * The consumer loops of all clients on ordered groups. Each update counts a row's version up, so the table says what they must have handled.
 * The program in Python also consumes a group without order, and follows the stream from each node.
 */
@Tag("slow")
@OnSharedCluster(value = SampleTables.class, perTest = true)
class OrderedLoopsClusterIT {

    private static final int ROWS = 150;

    private static final String TYPESCRIPT = """
            import {PenstockClient} from './build/src/index.js';
            const failed = new Set();
            await new PenstockClient().consume('lanes-ts', async ({offset, record}) => {
                await new Promise((resolve) => setTimeout(resolve, offset % 3));
                if (offset % 97 === 0 && !failed.has(offset)) {
                    failed.add(offset);
                    throw new Error('on purpose');
                }
                console.log(`row ${record.id}=${record.note}`);
            }, {concurrency: 10, batch: 100, onError() {}});
            """;

    /** Promise 7: Ordered groups deliver each key in order. Here in batches to ten handlers, some of which fail. */
    @Test
    void shouldHandleEachRowInOrderWhileHandlersFailAndLeadersAreKilled(InProcessCluster cluster) throws Exception {
        NpmProject.missing().ifPresent(reason -> Assumptions.abort(reason));
        PythonClient.assumeInstalled();
        NpmProject.TYPESCRIPT_CLIENT.install();
        cluster.addSource();
        List<String> groups = List.of("lanes-java", "lanes-ts", "lanes-py");
        groups.forEach(name ->
                cluster.client().createGroup(cluster.group(name).inOrder().visibleAfter(Duration.ofSeconds(10))));
        cluster.client().createGroup(cluster.group("unordered-py").inAnyOrder().visibleAfter(Duration.ofSeconds(10)));
        cluster.postgres()
                .execute("insert into orders (status, note) select 'new', '0' from generate_series(1, " + ROWS + ")");
        Queue<String> handled = new ConcurrentLinkedQueue<>();
        try (GroupConsumer java = consumer(cluster, handled);
                Application typeScript = typeScript(cluster);
                Application python = python(cluster)) {
            new Thread(java).start();
            for (int kill = 0; kill < 2; kill++) {
                update(cluster);
                typeScript.runUntil(
                        () -> handled.size() >= ROWS && typeScript.printed().contains("row "));
                awaitEachLoop(python, ROWS);
                cluster.crashLeader(() -> update(cluster));
            }
            long changes = Long.parseLong(cluster.postgres()
                    .query("select sum(note::int + 1) from orders")
                    .get(0));
            cluster.awaitLogEnd(changes);
            awaitEachLoop(python, changes);
            typeScript.runUntil(
                    () -> groups.stream().map(cluster.client()::group).allMatch(OrderClusterIT::isDone));

            List<String> table = cluster.postgres().query("select 'row ' || id || '=' || note from orders");
            assertThat(lastVersions(handled.stream())).containsExactlyInAnyOrderElementsOf(table);
            assertThat(lastVersions(said(typeScript, "row"))).containsExactlyInAnyOrderElementsOf(table);
            assertThat(lastVersions(said(python, "row"))).containsExactlyInAnyOrderElementsOf(table);
            for (int node = 0; node < cluster.urls().size(); node++) {
                assertThat(said(python, "followed-" + node).toList())
                        .hasSize((int) changes)
                        .isSorted();
            }
        }
    }

    private static Application typeScript(InProcessCluster cluster) throws IOException {
        return Application.start(
                NpmProject.TYPESCRIPT_CLIENT.directory(),
                Application.variables(cluster, "consume"),
                "node",
                "--input-type=module",
                "-e",
                TYPESCRIPT);
    }

    private static Application python(InProcessCluster cluster) throws IOException {
        return Application.start(
                PythonClient.DIRECTORY,
                Application.variables(cluster, "admin"),
                PythonClient.command("-m", "tests.reader", cluster.stream()));
    }

    private static void awaitEachLoop(Application python, long changes) throws IOException {
        for (String loop : List.of("row", "handled", "followed-0", "followed-1", "followed-2")) {
            python.runUntil(() -> said(python, loop).distinct().count() >= changes);
        }
    }

    /** Returns the whole lines that begin with this word. */
    private static Stream<String> said(Application program, String word) throws IOException {
        String printed = program.printed();
        return printed.substring(0, printed.lastIndexOf('\n') + 1).lines().filter(line -> line.startsWith(word + " "));
    }

    private static GroupConsumer consumer(InProcessCluster cluster, Queue<String> handled) {
        Set<String> failed = ConcurrentHashMap.newKeySet();
        return cluster.client()
                .consumer(
                        "lanes-java",
                        message -> {
                            Event event = message.event();
                            if (Long.parseLong(event.offset()) % 97 == 0 && failed.add(event.offset())) {
                                throw new IllegalStateException("on purpose");
                            }
                            handled.add("row " + event.row().get("id").asText() + "="
                                    + event.row().get("note").asText());
                        },
                        ConsumeOptions.defaults().concurrency(10).batch(100).onError((error, message) -> {}));
    }

    /** Changes each row once, and a few rows many times. */
    private static void update(InProcessCluster cluster) throws SQLException {
        String next = "update orders set note = note::int + 1";
        cluster.postgres().execute((next + " where id % 15 = 0;").repeat(20) + next);
    }

    /** A row may go back, because changes can come again, but it may never skip a version. */
    private static List<String> lastVersions(Stream<String> handled) {
        Map<String, Integer> last = new HashMap<>();
        Map<String, Integer> highest = new HashMap<>();
        handled.map(line -> line.split("=", -1)).forEach(change -> {
            int version = Integer.parseInt(change[1]);
            assertThat(version).as(change[0]).isLessThanOrEqualTo(highest.getOrDefault(change[0], -1) + 1);
            highest.merge(change[0], version, Math::max);
            last.put(change[0], version);
        });
        return last.entrySet().stream().map(Object::toString).toList();
    }
}
