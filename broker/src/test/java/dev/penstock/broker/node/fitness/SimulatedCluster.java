package dev.penstock.broker.node.fitness;

import dev.penstock.base.status.Fitness;
import dev.penstock.base.status.Worker;
import dev.penstock.base.status.Worker.Kind;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.flow.SourceStatus;
import dev.penstock.replicator.flow.SourceStatus.State;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.PriorityQueue;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Nodes with the real trials and the real handover, in simulated time. They differ in what they can reach, open and log in to. */
final class SimulatedCluster {

    static final List<Worker> SOURCES = List.of(new Worker(Kind.SOURCE, "crm"), new Worker(Kind.SOURCE, "shop"));
    static final List<Worker> WORKERS = Stream.concat(
                    SOURCES.stream(), Stream.of(new Worker(Kind.WEBHOOK, "hook"), new Worker(Kind.SINK, "copy")))
            .toList();

    enum Trouble {
        /** A trial waits for its timeout. */
        SILENCE,
        /** A trial fails at once. */
        REFUSAL,
        OLD_PASSWORD
    }

    private record Task(long atMillis, long number, Runnable run) {}

    final List<Node> nodes = new ArrayList<>();

    /** The nodes that were handed the leadership, in order. */
    final List<Node> successors = new ArrayList<>();

    final Set<Worker> down = new HashSet<>();
    Node leader;
    long nowMillis;

    private final Random random;
    private final PriorityQueue<Task> tasks =
            new PriorityQueue<>(Comparator.comparingLong(Task::atMillis).thenComparingLong(Task::number));
    private long scheduled;

    SimulatedCluster(int size, Random random) {
        this.random = random;
        for (int i = 1; i <= size; i++) {
            nodes.add(new Node("n" + i));
        }
        nodes.forEach(node -> after(random.nextInt(1_000), node::look));
        elect(nodes.get(0));
    }

    void elect(Node node) {
        leader = node;
        node.transfer = new FitnessTransfer(node, () -> nowMillis);
    }

    void pass(long millis) {
        long end = nowMillis + millis;
        while (tasks.element().atMillis <= end) {
            Task task = tasks.remove();
            nowMillis = task.atMillis;
            task.run.run();
        }
        nowMillis = end;
    }

    private void after(long millis, Runnable run) {
        tasks.add(new Task(nowMillis + millis, scheduled++, run));
    }

    private <T> CompletableFuture<T> delayed(long millis, T value) {
        CompletableFuture<T> later = new CompletableFuture<>();
        after(millis, () -> later.complete(value));
        return later;
    }

    final class Node implements FitnessTransfer.Nodes {
        final String id;
        final Map<Worker, Trouble> troubles = new HashMap<>();
        final Trials trials = new Trials(this::logIn, run -> after(1, run), () -> nowMillis);
        boolean room = true;
        int logins;
        int refusedPasswords;
        private final Map<Worker, Long> seen = new HashMap<>();
        private Fitness reported = Fitness.UNKNOWN;
        private FitnessTransfer transfer;

        /** What fails for the trial that is ending, as it was when that began. */
        private Map<Worker, Trouble> met = Map.of();

        Node(String id) {
            this.id = id;
        }

        Set<Worker> failing() {
            return Set.copyOf(present().keySet());
        }

        private Map<Worker, Trouble> present() {
            Map<Worker, Trouble> all = new HashMap<>(troubles);
            down.forEach(source -> all.put(source, Trouble.SILENCE));
            return all;
        }

        private void logIn(Runnable trial) {
            Map<Worker, Trouble> atStart = present();
            after(atStart.containsValue(Trouble.SILENCE) ? 4_000 : 20 + random.nextInt(300), () -> {
                met = atStart;
                trial.run();
            });
        }

        private List<Duty> duties() {
            return WORKERS.stream()
                    .map(worker -> SOURCES.contains(worker)
                            ? new Duty(
                                    worker,
                                    () -> troubles.get(worker) == Trouble.OLD_PASSWORD ? 1 : 2,
                                    () -> attempt(worker))
                            : Duty.local(worker, () -> Failure.of(troubles.containsKey(worker) ? "another key" : "")))
                    .toList();
        }

        private Duty.Verdict attempt(Worker source) {
            Trouble trouble = met.get(source);
            boolean refused = trouble == Trouble.OLD_PASSWORD && troubles.get(source) == trouble;
            logins++;
            refusedPasswords += refused ? 1 : 0;
            return trouble == null ? Duty.Verdict.PASSED : new Duty.Verdict(Failure.of(trouble.name()), refused);
        }

        private void look() {
            reported = own();
            others().forEach((node, fitness) -> trials.compare(node, fitness.failing()));
            trials.look(duties());
            if (leader == this) {
                transfer.look(SOURCES.stream().map(this::status).toList());
            }
            after(1_000, this::look);
        }

        /** An idle source, whose server reports its slot every five seconds. A silent connection stays open. */
        private SourceStatus status(Worker source) {
            Trouble trouble = present().get(source);
            State state = trouble == null || trouble == Trouble.SILENCE ? State.STREAMING : State.RETRYING;
            long seenMillis = trouble == null ? nowMillis / 5_000 : seen.getOrDefault(source, 0L);
            seen.put(source, seenMillis);
            Coverage none = new Coverage(List.of(), List.of());
            Lsn zero = Lsn.ZERO;
            return new SourceStatus(
                    source.name(),
                    state,
                    "",
                    Failure.NONE,
                    zero,
                    zero,
                    zero,
                    -1,
                    -1,
                    seenMillis,
                    0,
                    SourceStatus.Reach.UNKNOWN,
                    none,
                    0,
                    0,
                    0,
                    List.of());
        }

        private Stream<Node> peers() {
            return nodes.stream().filter(node -> node != this);
        }

        @Override
        public Fitness own() {
            return new Fitness(room, trials.obstacles().keySet());
        }

        @Override
        public Map<String, Fitness> others() {
            return peers().collect(Collectors.toMap(node -> node.id, node -> node.reported));
        }

        @Override
        public CompletableFuture<Fitness> tryOwn() {
            return trials.tryNow(duties()).thenApply(done -> own());
        }

        @Override
        public CompletableFuture<Map<String, Fitness>> tryOthers() {
            Map<String, CompletableFuture<Fitness>> asked = new TreeMap<>();
            peers().forEach(node -> asked.put(node.id, node.tryOwn()));
            return FitnessPeers.enough(asked);
        }

        @Override
        public CompletableFuture<Boolean> handOver(Set<String> fitter) {
            return delayed(300, true).thenApply(done -> {
                if (leader != this) {
                    return false;
                }
                List<Node> chosen =
                        peers().filter(node -> fitter.contains(node.id)).toList();
                elect(chosen.get(random.nextInt(chosen.size())));
                return successors.add(leader);
            });
        }
    }
}
