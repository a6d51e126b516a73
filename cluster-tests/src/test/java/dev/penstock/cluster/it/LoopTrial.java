package dev.penstock.cluster.it;

import dev.penstock.client.GroupInfo;
import dev.penstock.client.GroupMessages;
import dev.penstock.client.GroupSpec;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.UnaryOperator;
import org.awaitility.Awaitility;
import org.awaitility.core.ConditionTimeoutException;

/** One scenario of {@link HealthyMessagesClusterIT} in one language: its table, its group and its workers. One thread uses it. */
final class LoopTrial implements AutoCloseable {
    private final TestCluster cluster;
    private final String name;
    private final List<String> command;
    private final Path gates;
    private final List<Application> workers = new ArrayList<>();
    private int jobs;

    LoopTrial(TestCluster cluster, String name, List<String> command, UnaryOperator<GroupSpec> settings)
            throws IOException, SQLException {
        this.cluster = cluster;
        this.name = name;
        this.command = command;
        this.gates = Files.createTempDirectory(Path.of("target"), "gates-").toAbsolutePath();
        cluster.postgres().execute("create table " + name + " (id int primary key, job int, act text)");
        cluster.postgres().execute("alter publication " + TestCluster.PUBLICATION + " add table " + name);
        // No lease runs out, so only a loop can pass a message on.
        cluster.client()
                .createGroup(settings.apply(GroupSpec.named(name)
                        .inAnyOrder()
                        .ofTables(List.of("public." + name))
                        .visibleAfter(Duration.ofHours(2))));
    }

    Application start(int concurrency, int timeoutMillis) throws IOException {
        Map<String, String> variables = Application.variables(cluster, "consume");
        variables.put("GROUP", name);
        variables.put("GATES", gates.toString());
        variables.put("CONCURRENCY", String.valueOf(concurrency));
        variables.put("TIMEOUT_MILLIS", String.valueOf(timeoutMillis));
        Application worker = Application.start(Path.of("."), variables, command.toArray(String[]::new));
        workers.add(worker);
        return worker;
    }

    /** Commits a job for each word, numbered from 1 on. Each has a row of its own, but one after a {@code +} changes the row before. */
    void add(String acts) throws SQLException {
        StringBuilder sql = new StringBuilder("begin;");
        int row = 0;
        for (String act : acts.trim().split(" ", -1)) {
            jobs++;
            row = act.startsWith("+") ? row : jobs;
            sql.append(
                    "insert into %s values (%d, %d, '%s') on conflict (id) do update set job = excluded.job, act = excluded.act;"
                            .formatted(name, row, jobs, act.replace("+", "")));
        }
        cluster.postgres().execute(sql + "commit");
    }

    /** Lets the handler of this job end. */
    void open(int job) throws IOException {
        Files.createFile(gates.resolve(String.valueOf(job)));
    }

    /** Returns the lines that begin with these words, worker by worker. */
    List<String> said(String words) throws IOException {
        List<String> lines = new ArrayList<>();
        for (Application worker : workers) {
            worker.printed()
                    .lines()
                    .filter(line -> line.startsWith(words + " "))
                    .forEach(lines::add);
        }
        return lines;
    }

    /** Takes the next job as another consumer, and returns its receipt. */
    List<String> take() {
        return cluster.client()
                .receive(name, ReceiveOptions.upTo(1).waiting(Duration.ofSeconds(60)))
                .receipts();
    }

    void letExpire(List<String> receipts) {
        cluster.client().extend(name, receipts, Duration.ofMillis(1));
    }

    GroupInfo group() {
        return cluster.client().group(name);
    }

    /** Returns the messages in this state, by their offsets. */
    List<GroupMessages.Unsettled> messages(String state) {
        return cluster.client().messages(name, state, null, 1_000, false).messages();
    }

    void awaitSaid(String words, int times) throws IOException {
        await(times + " times '" + words + "'", () -> said(words).size() >= times);
    }

    void await(String what, Callable<Boolean> isSo) throws IOException {
        try {
            Awaitility.await()
                    .pollInSameThread()
                    .dontCatchUncaughtExceptions()
                    .atMost(Application.TIMEOUT)
                    .until(isSo);
        } catch (ConditionTimeoutException e) {
            throw new AssertionError(
                    "expected " + what + " of " + workers + ", but saw " + said("begin") + " and " + group(), e);
        }
    }

    @Override
    public void close() {
        workers.forEach(Application::close);
    }
}
