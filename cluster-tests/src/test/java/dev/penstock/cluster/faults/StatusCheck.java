package dev.penstock.cluster.faults;

import dev.penstock.cluster.faults.Finding.Kind;
import java.io.IOException;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Checks that the nodes say what is so, in time. It asks all of them for their alerts. {@code penstock status} asks a
 * random one, because each call starts a JVM. Confined to one thread.
 */
final class StatusCheck {
    /** For an alert to appear after a fault, and to go away after the end of its cause. */
    static final Duration LIMIT = Duration.ofSeconds(15);

    static final Duration POLL = Duration.ofMillis(250);

    /** Waiting for longer than the limit tells a late alert from a missing one. */
    private static final Duration TIMEOUT = LIMIT.multipliedBy(2);

    private final MachineCluster cluster;
    private final Random random;
    private final Consumer<Finding> findings;

    private record Question(Expectation expectation, Machine machine) {}

    StatusCheck(MachineCluster cluster, Random random, Consumer<Finding> findings) {
        this.cluster = cluster;
        this.random = random;
        this.findings = findings;
    }

    /** Waits until all are met. The limit counts from this call. */
    void await(List<Expectation> expectations) throws IOException, InterruptedException {
        long start = System.nanoTime();
        List<Question> questions = expectations.stream()
                .flatMap(expectation -> expectation.asked().stream().map(asked -> new Question(expectation, asked)))
                .toList();
        Question forCommand = questions.get(random.nextInt(questions.size()));
        Map<Question, NodeView> open = new LinkedHashMap<>();
        List<Question> due = questions;
        while (!due.isEmpty() && since(start).compareTo(TIMEOUT) < 0) {
            TimeUnit.NANOSECONDS.sleep(POLL.toNanos());
            open.clear();
            for (Question question : due) {
                NodeView view = cluster.view(question.machine());
                if (!question.expectation().isMetBy(view)) {
                    open.put(question, view);
                } else if (since(start).compareTo(LIMIT) > 0) {
                    wrong("%s reported %s only after %s"
                            .formatted(question.machine(), question.expectation(), MatrixReport.seconds(since(start))));
                }
            }
            due = List.copyOf(open.keySet());
        }
        open.forEach((question, view) ->
                wrong(question.machine() + " did not report " + question.expectation() + ", but says " + view));
        if (!open.containsKey(forCommand)) {
            checkCommand(forCommand);
        }
    }

    private void checkCommand(Question question) throws IOException, InterruptedException {
        MachineCluster.Output status = cluster.penstock(List.of(question.machine()), "status");
        if (status.exitCode() == 0 || question.expectation().codes().stream().noneMatch(status.text()::contains)) {
            wrong("penstock status at %s does not show %s, and exits with %d:%n%s"
                    .formatted(question.machine(), question.expectation(), status.exitCode(), status.text()));
        }
    }

    /** Reports the first of these nodes that does not respond, or has an alert that is false. Returns true if none is. */
    boolean deny(List<Machine> asked, Predicate<NodeView.Alert> isFalse) {
        for (Machine machine : asked) {
            NodeView view = cluster.view(machine);
            if (view.failure().isPresent() || view.alerts().stream().anyMatch(isFalse)) {
                wrong(machine + " wrongly says " + view);
                return false;
            }
        }
        return true;
    }

    /** Returns what the members say that are not content. */
    List<String> complaints() {
        return cluster.members().stream()
                .map(machine -> Map.entry(machine, cluster.view(machine)))
                .filter(entry -> !entry.getValue().isContent())
                .map(entry -> entry.getKey() + " says " + entry.getValue())
                .toList();
    }

    /** Returns what {@code penstock status} prints at this node, unless it exits with 0. */
    List<String> complaintsOfCommand(Machine asked) throws IOException, InterruptedException {
        MachineCluster.Output status = cluster.penstock(List.of(asked), "status");
        return status.exitCode() == 0
                ? List.of()
                : List.of(
                        "penstock status at %s exits with %d:%n%s".formatted(asked, status.exitCode(), status.text()));
    }

    private void wrong(String text) {
        findings.accept(new Finding(Kind.STATUS, text));
    }

    static Duration since(long nanos) {
        return Duration.ofNanos(System.nanoTime() - nanos);
    }
}
