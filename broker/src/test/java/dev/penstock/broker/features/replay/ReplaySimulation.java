package dev.penstock.broker.features.replay;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.deadletters.DeadLetterTask;
import dev.penstock.broker.features.deadletters.DiscardPlan;
import dev.penstock.broker.features.deadletters.DiscardService;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.broker.sim.VirtualScheduler;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.ReplayCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.Replay;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;

/** Replays beside live changes, failing handlers and changes of the leader, over the real machine and planners. One run, one thread. */
final class ReplaySimulation {

    /** What a run has, which follows from its seed. */
    enum Kind {
        /** Only replays that run to their end, so that the consumer must end with the present. */
        TO_PRESENT,
        /** The same without an order, and with one handler, which never fails on a live message. */
        UNORDERED,
        /** All ways, cancels and dead letters. */
        MIXED
    }

    private static final int REPLAYS = 3;
    private static final int MAX_STEPS = 20_000;

    private final Random random;
    private final Kind kind;
    private final Set<String> reached;
    private final LocalLog log =
            new LocalLog(new Machine(LocalLog.emptyStore(Feature.LATEST_LEVEL), Transaction.Checks.FULL));
    private final RowChanges changes;
    private final ReplayJudge judge;
    private final SteppedGroups groups;

    /** The rest of each response that a handler has. */
    private final List<Deque<DeliveredMessage>> handlers = new ArrayList<>();

    private final List<CompletableFuture<ReceiveResult>> asked = new ArrayList<>();
    private ReplayRun run = new ReplayRun();
    private long nanos;

    /** @param reached gets the situations that the run has met */
    ReplaySimulation(long seed, Set<String> reached) {
        this.random = new Random(seed);
        this.kind = List.of(Kind.values()).get(Math.floorMod(seed, Kind.values().length));
        this.reached = reached;
        this.changes = new RowChanges(log, random, random.nextBoolean() ? 6 : 120, kind == Kind.UNORDERED);
        this.judge = new ReplayJudge(changes.all, kind != Kind.UNORDERED);
        this.groups = new SteppedGroups(log, new BatchCache(1 << 20), 1_000, () -> nanos);
        // The machine would refuse a wrong plan, and the next one could hide it.
        log.onApplied(applied -> assertThat(applied.replies()).noneMatch(Reply.Rejected.class::isInstance));
    }

    void run() {
        GroupConfig config = new GroupConfig.Builder()
                .ordering(kind == Kind.UNORDERED ? GroupConfig.Ordering.NONE : GroupConfig.Ordering.KEY)
                .maxDeliveries(kind == Kind.MIXED ? 2 : 0)
                .filter(new EventFilter(RowChanges.SELECTED, List.of("insert", "update", "delete", "truncate"), ""))
                .build();
        groups.service()
                .create("g", "main", new StartPosition.Earliest(), config)
                .join();
        log.append(changes.next(400)).join();
        for (int i = 0; i < REPLAYS; i++) {
            if (random.nextInt(4) > 0) {
                drain();
            }
            replay();
        }
        drain();
        if (kind != Kind.MIXED) {
            assertThat(judge.rows).isEqualTo(changes.selectedRows());
        }
        assertThat(group().unsettledRows()).isZero();
    }

    private void replay() {
        int from = random.nextInt(changes.all.size());
        int to = Math.min(changes.all.size(), from + 1 + random.nextInt(random.nextBoolean() ? 20 : 400));
        Replay.Way way =
                kind == Kind.MIXED ? List.of(Replay.Way.values()).get(random.nextInt(3)) : Replay.Way.TO_PRESENT;
        List<String> actions = from % 3 == 0 ? List.of(to % 2 == 0 ? "insert" : "update") : List.of();
        judge.begun(from, to, way, actions);
        begin(from, to, way, new EventFilter(List.of(), actions, ""));
        int cancelAt = kind == Kind.MIXED && random.nextInt(3) == 0 ? random.nextInt(200) : -1;
        for (int step = 0; newest().isActive(); step++) {
            assertThat(step).as("steps of %s", newest()).isLessThan(MAX_STEPS);
            if (step == cancelAt) {
                submit(new ReplayCommand.EndReplay(1, newest().id(), Replay.Status.of(Replay.State.CANCELLED)));
            }
            step();
        }
        reached.add(kind + " " + newest().state());
        if (newest().state() == Replay.State.DONE) {
            judge.done(newest());
        }
        finishResponses();
    }

    private void begin(int from, int to, Replay.Way way, EventFilter filter) {
        Replay.Request request = new Replay.Request(
                new StartPosition.AtOffset(from), new StartPosition.AtOffset(to), "", way, false, filter);
        submit(new ReplayCommand.BeginReplay(1, group().generation(), request, from, to));
        run = new ReplayRun();
        while (newest().state() == Replay.State.PREPARING) {
            plan().ifPresent(this::submit);
        }
        assertThat(newest().range().events()).isEqualTo(judge.range().size());
        if (!judge.hasLaterChange()) {
            assertThat(newest().range().changedRows()).isZero();
        }
        assertThat(newest().isRunning())
                .isEqualTo(way != Replay.Way.UNCHOSEN || newest().range().changedRows() == 0);
    }

    private void step() {
        int dice = random.nextInt(100);
        nanos += 1_000_000;
        log.advanceOnly(1);
        if (dice < 6) {
            appendLive();
        } else if (dice < 20) {
            feed();
        } else if (dice < 45) {
            receive(1 + random.nextInt(random.nextBoolean() ? 3 : 30), List.of());
        } else if (dice < 95 && !handlers.isEmpty()) {
            handle(handlers.get(random.nextInt(handlers.size())), true);
        } else if (dice == 95) {
            changeLeader();
        } else if (dice == 96 && kind == Kind.TO_PRESENT && random.nextInt(4) == 0) {
            // All handlers crash.
            awaitResponses();
            handlers.clear();
            log.advance(60_000);
        } else if (dice == 97) {
            log.advance(50);
        } else if (dice == 98) {
            checkThatLiveMessagesGoFirst();
        } else if (dice == 99 && kind == Kind.MIXED) {
            discard();
        }
        round();
    }

    /** The judge refuses a discarded change that still comes, and waits for every other one. */
    private void discard() {
        finishResponses();
        int from = random.nextInt(changes.all.size());
        String action = random.nextBoolean() ? "update" : "insert";
        DiscardService discards = groups.service().discards();
        DiscardPlan plan = discards.plan(
                "g",
                new StartPosition.AtOffset(from),
                new StartPosition.Latest(),
                new EventFilter(List.of(), List.of(action), ""));
        assertThat(plan.waiting()).isEqualTo(judge.discarded(from, action));
        await(discards.discard(plan));
    }

    private void appendLive() {
        Command.Append append = changes.next(1 + random.nextInt(3));
        await(groups.service()
                .delivery()
                .sourceLog()
                .append(append, log.leadership().term()));
    }

    /** The group may read on between the plan of a step and its entry. */
    private void feed() {
        plan().ifPresent(command -> {
            if (random.nextInt(3) == 0) {
                appendLive();
                receive(10, List.of());
                awaitResponses();
            }
            if (random.nextInt(10) > 0) {
                submit(command);
            }
            Replay.Progress progress = newest().progress();
            reached.add(kind
                    + (progress.holdUntilMillis() > 0
                            ? " held"
                            : progress.fence() != Replay.NO_FENCE ? " fenced" : " fed"));
        });
    }

    private Optional<Command> plan() {
        return newest().isActive()
                ? read(view ->
                        run.next(view, view.replays().newest(1).orElseThrow()).command())
                : Optional.empty();
    }

    private void changeLeader() {
        awaitResponses();
        log.lead(false);
        groups.round();
        log.lead(true);
        run = new ReplayRun();
    }

    private void receive(int max, List<DeliveredMessage> acks) {
        if (kind == Kind.UNORDERED && handlers.size() + asked.size() > 0 && acks.isEmpty()) {
            return;
        }
        ReceiveRequest request = new ReceiveRequest(
                "g", max, random.nextBoolean() ? 0 : 20, OptionalLong.empty(), 1 << 20, true, Optional.empty());
        asked.add(groups.service()
                .receive(request, acks.stream().map(DeliveredMessage::receipt).toList()));
    }

    /** Handles the next messages of a response. After a failure it gives the rest back. */
    private void handle(Deque<DeliveredMessage> response, boolean mayFail) {
        List<DeliveredMessage> handled = new ArrayList<>();
        boolean fails = false;
        for (int left = 1 + random.nextInt(12); left > 0 && !response.isEmpty() && !fails; left--) {
            fails = mayFail
                    && random.nextInt(15) == 0
                    && (kind != Kind.UNORDERED || response.getFirst().isReplay());
            if (!fails) {
                judge.handled(response.getFirst());
                handled.add(response.removeFirst());
            }
        }
        List<DeliveredMessage> failed = fails ? List.copyOf(response) : List.of();
        response.removeAll(failed);
        handlers.removeIf(Deque::isEmpty);
        if (response.isEmpty() && !fails && mayFail && random.nextBoolean()) {
            receive(1 + random.nextInt(30), handled);
            assertThat(await(asked.getLast()).ackResults()).containsOnly(ItemOutcome.OK);
        } else if (!handled.isEmpty()) {
            assertThat(await(groups.service()
                                    .ack(
                                            "g",
                                            handled.stream()
                                                    .map(DeliveredMessage::receipt)
                                                    .toList()))
                            .results())
                    .containsOnly(ItemOutcome.OK);
        }
        if (fails) {
            fail(failed);
        }
    }

    private void fail(List<DeliveredMessage> rest) {
        DeliveredMessage first = rest.getFirst();
        long generation = group().generation();
        submit(new Command.Release(
                1,
                generation,
                rest.stream().skip(1).map(message -> message.lease().lease()).toList()));
        submit(new Command.Nack(
                1, generation, List.of(first.lease().lease()), first.isReplay() && random.nextBoolean() ? 40 : 0));
        if (group().exhausted() > 0) {
            try (DeadLetterTask task = new DeadLetterTask(
                    log,
                    log,
                    new VirtualScheduler(() -> 0),
                    new LargeEventTurn(),
                    log.leadership().term(),
                    () -> 0)) {
                task.tick();
            }
            DeadLetter letter = read(view ->
                            view.deadLetters().kept(view.group(1).orElseThrow(), 0, 1))
                    .getFirst();
            assertThat(letter.offset()).isEqualTo(first.event().offset());
            assertThat(letter.replayed()).isEqualTo(first.isReplay());
            judge.finished(changes.all.get((int) letter.offset()), letter.replayed());
            reached.add(letter.replayed() ? "replayed dead letter" : "live dead letter");
            submit(new DeadLetterCommand.DropDeadLetters(1, new long[] {letter.number()}));
        }
    }

    /** While no handler has a message, nothing of a replay may keep a live event back before the fence. */
    private void checkThatLiveMessagesGoFirst() {
        finishResponses();
        appendLive();
        Replay.Progress progress = newest().progress();
        if (!judge.awaitsLive() || progress.fence() != Replay.NO_FENCE || progress.holdUntilMillis() > 0) {
            return;
        }
        receive(1, List.of());
        awaitResponses();
        DeliveredMessage first = handlers.getFirst().getFirst();
        // A truncate that has made its table wait goes first.
        assertThat(!first.isReplay() || first.order().isBarrier())
                .as("%s before the live events", first)
                .isTrue();
        reached.add("live first");
    }

    private void finishResponses() {
        awaitResponses();
        while (!handlers.isEmpty()) {
            handle(handlers.getFirst(), false);
        }
    }

    private void drain() {
        finishResponses();
        for (int i = 0; judge.awaitsLive(); i++) {
            assertThat(i).as("receives for the live events").isLessThan(MAX_STEPS);
            receive(50, List.of());
            finishResponses();
        }
    }

    private void awaitResponses() {
        while (!asked.isEmpty()) {
            await(asked.getFirst());
        }
    }

    private <T> T await(CompletableFuture<T> response) {
        for (int i = 0; i < 1_000; i++) {
            round();
            if (response.isDone()) {
                return response.join();
            }
            nanos += 5_000_000;
        }
        throw new AssertionError("no response");
    }

    private void round() {
        groups.round();
        for (Iterator<CompletableFuture<ReceiveResult>> i = asked.iterator(); i.hasNext(); ) {
            CompletableFuture<ReceiveResult> response = i.next();
            if (response.isDone()) {
                i.remove();
                List<DeliveredMessage> others =
                        handlers.stream().flatMap(Deque::stream).toList();
                response.join().deliveries().forEach(message -> judge.delivered(message, others));
                handlers.add(new ArrayDeque<>(response.join().deliveries()));
                handlers.removeIf(Deque::isEmpty);
            }
        }
    }

    private void submit(Command command) {
        log.submit(List.of(command)).join();
    }

    private GroupState group() {
        return read(view -> view.group(1).orElseThrow());
    }

    private Replay newest() {
        return read(view -> view.replays().newest(1).orElseThrow());
    }

    private <T> T read(Function<MachineView, T> reading) {
        try (MachineView view = log.openView()) {
            return reading.apply(view);
        }
    }
}
