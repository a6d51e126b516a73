package dev.penstock.broker.sim;

import dev.penstock.base.ports.Refused;
import dev.penstock.broker.engine.delivery.Attempt;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.engine.delivery.ReceiptRule;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.OrderingChange;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.replicator.flow.SimulatedSource;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client that creates, receives, acks, nacks, extends, seeks and deletes as it comes, hangs up, and repeats what had
 * no answer. One call at a time. Plays the part of the HTTP handler too: what cannot be sent in time, or to nobody, is
 * given back.
 */
final class Consumer {

    private static final int MAX_HELD = 400;

    private final World world;
    private final Cluster cluster;
    private final Clients clients;
    private final int id;
    /** The only group that it receives from; null = all, as it comes. */
    private final Clients.@Nullable Group followed;

    private final List<Held> held = new ArrayList<>();
    private @Nullable Call<?> call;
    private int node;
    private int next;
    /** What it receives, or the receive that had no answer. */
    private @Nullable Asked asked;

    private int attempts;

    private record Asked(Clients.Group group, int max, String attempt) {}

    private record Held(Clients.Group group, String receipt) {}

    /** A call on its way, and what becomes of its answer. */
    private static final class Call<T> {
        private final NodeProcess process;
        private final CompletableFuture<T> response;
        private final BiConsumer<NodeProcess, T> then;
        private final long untilNanos;

        Call(NodeProcess process, CompletableFuture<T> response, BiConsumer<NodeProcess, T> then, long untilNanos) {
            this.process = process;
            this.response = response;
            this.then = then;
            this.untilNanos = untilNanos;
        }

        void answered() {
            then.accept(process, response.join());
        }
    }

    Consumer(World world, Cluster cluster, Clients clients, int id, Clients.@Nullable Group followed) {
        this.world = world;
        this.cluster = cluster;
        this.clients = clients;
        this.id = id;
        this.followed = followed;
        this.next = id;
    }

    void step() {
        Call<?> present = call;
        if (present == null) {
            begin();
        } else if (present.process.dead) {
            call = null;
        } else if (present.response.isDone()) {
            if (!world.mishap(3)) {
                call = null;
                // Or the answer is lost on its way, and nobody notices.
                if (!world.mishap(15)) {
                    take(present);
                }
            }
        } else if (world.nowNanos - present.untilNanos >= 0 || world.mishap(150)) {
            // Hangs up: of a receive the server is told; everything else goes on without anybody listening.
            present.response.cancel(false);
            call = null;
        }
    }

    private void take(Call<?> answered) {
        Refused refused = Refusals.of(answered.response).orElse(null);
        if (refused == null) {
            answered.answered();
            return;
        }
        switch (refused.code()) {
            case NO_LEADER -> node = world.below(FakeRaft.MEMBERS);
            case OUTCOME_UNKNOWN -> world.totals.clientsUnknown++;
            case UNKNOWN_GROUP -> {
                if (!world.rough) {
                    // Otherwise it would acknowledge the receipts of a deleted group for ever.
                    held.clear();
                }
                create();
            }
            case OVERLOADED,
                    REDRIVE_REFUSED,
                    NOT_READY,
                    UNKNOWN_STREAM,
                    OFFSET_OUT_OF_RANGE,
                    OFFSET_TRIMMED,
                    IN_FLIGHT_LIMIT,
                    GROUP_EXISTS,
                    GROUP_CHANGED -> {}
            default -> throw new AssertionError("a refusal that nothing here deserves: " + refused.code(), refused);
        }
    }

    private void begin() {
        if (followed != null) {
            follow(followed);
            return;
        }
        if (!world.rough) {
            if (held.isEmpty() && world.oneIn(8)) {
                change(new GroupChange.Builder().paused(false));
            } else if (held.isEmpty() && world.oneIn(20)) {
                retain(Retention.UNLIMITED);
            } else if (held.isEmpty()) {
                receive();
            } else {
                ack(held.size());
            }
            return;
        }
        switch (world.below(20)) {
            case 0, 1, 2, 3, 4, 5, 6, 7 -> receive();
            case 8, 9, 10, 11 -> ack(1 + world.below(10));
            case 12 -> nack();
            case 13, 14 -> extend();
            case 17 -> forget();
            case 15 -> {
                if (world.oneIn(5)) {
                    seek();
                } else if (world.random.nextBoolean()) {
                    backfill();
                }
            }
            case 16 -> {
                if (world.oneIn(25)) {
                    delete();
                }
            }
            case 18 -> {
                if (world.switching && !held.isEmpty()) {
                    switchOnTheOrder();
                } else if (world.oneIn(3)) {
                    change(anyChange());
                }
            }
            default -> {
                if (world.oneIn(8)) {
                    redrive();
                } else if (world.oneIn(20)) {
                    retain(anyRetention());
                }
            }
        }
    }

    /** Existing rows are wanted, or wanted once more. */
    private void backfill() {
        String table = "t" + world.below(3);
        if (!world.oneIn(5)) {
            BackfillService.BackfillRequest all =
                    new BackfillService.BackfillRequest(SimulatedSource.NAME, new TableName("t", table), "", 0);
            callNode(process -> process.backfills().start(all), (process, started) -> {}, 5_000);
        } else {
            callNode(
                    process -> process.backfills().startAll(SimulatedSource.NAME, List.of("t." + table)),
                    (process, started) -> {},
                    5_000);
        }
    }

    /** Somebody looks after the dead letters. */
    private void redrive() {
        clients.mortal().ifPresent(group -> {
            long from = world.below(4);
            // A late truncate has the whole request refused, so most requests leave truncates out.
            EventFilter filter = from == 0
                    ? EventFilter.ALL
                    : new EventFilter(List.of(), List.of("insert", "update", "delete", "read"), "");
            DeadLetterService.Selection some =
                    new DeadLetterService.Selection(group.name(), filter, List.of(), from, 1 + world.below(6));
            call(groups -> groups.deadLetters().redrive(some), (process, changed) -> {}, 5_000);
        });
    }

    private Retention anyRetention() {
        return switch (world.below(3)) {
            case 0 -> Retention.UNLIMITED;
            case 1 -> new Retention(0, 2_000L + world.below(20_000), 0);
            default -> new Retention(2_000L + world.below(20_000), 0, 0);
        };
    }

    private void retain(Retention retention) {
        callNode(process -> process.retention().set(SimulatedSource.NAME, retention), (process, retained) -> {}, 5_000);
    }

    private <T> void call(
            Function<GroupService, CompletableFuture<T>> request,
            BiConsumer<NodeProcess, T> then,
            long patienceMillis) {
        callNode(process -> request.apply(process.groups()), then, patienceMillis);
    }

    private <T> void callNode(
            Function<NodeProcess, CompletableFuture<T>> request, BiConsumer<NodeProcess, T> then, long patienceMillis) {
        NodeProcess process = cluster.process(node);
        if (process == null) {
            node = world.below(FakeRaft.MEMBERS);
            return;
        }
        CompletableFuture<T> response = request.apply(process);
        call = new Call<>(process, response, then, world.nowNanos + TimeUnit.MILLISECONDS.toNanos(patienceMillis));
    }

    private Clients.Group group() {
        return followed != null ? followed : clients.groups.get(Math.floorMod(next, clients.groups.size()));
    }

    private void create() {
        Clients.Group group = group();
        call(
                groups -> groups.create(group.name(), "main", group.start(), group.config()),
                (process, created) -> {},
                5_000);
    }

    // ---- receive ----

    private void receive() {
        Asked before = asked;
        Asked now = before != null && !world.oneIn(4) ? before : anyReceive();
        long visibilityMillis = world.mishap(30) ? 0 : clients.nextVisibilityMillis();
        long waitMillis = world.oneIn(world.rough ? 5 : 2) ? world.below(2_000) : 0;
        ReceiveRequest request = new ReceiveRequest(
                now.group.name(),
                now.max,
                waitMillis,
                OptionalLong.of(visibilityMillis),
                world.oneIn(3) ? 30 : 1 << 20,
                false,
                now.attempt.isEmpty() ? Optional.empty() : Optional.of(new Attempt(now.attempt, 1)));
        asked = now.attempt.isEmpty() ? null : now;
        List<Held> acks = now.attempt.isEmpty() && world.oneIn(2) ? ofGroup(now.group) : List.of();
        call(
                groups -> acks.isEmpty() ? groups.receive(request) : groups.receive(request, receipts(acks)),
                (process, received) -> {
                    asked = null;
                    acked(acks, new ReceiptResults(received.logIndex(), received.ackResults()));
                    send(process, now.group, received, visibilityMillis);
                },
                waitMillis + 6_000);
    }

    private void follow(Clients.Group group) {
        List<Held> acks = List.copyOf(held);
        long visibilityMillis = clients.nextVisibilityMillis();
        ReceiveRequest request =
                new ReceiveRequest(group.name(), 200, 30_000, OptionalLong.of(visibilityMillis), 1 << 20);
        call(
                groups -> acks.isEmpty() ? groups.receive(request) : groups.receive(request, receipts(acks)),
                (process, received) -> {
                    acked(acks, new ReceiptResults(received.logIndex(), received.ackResults()));
                    send(process, group, received, visibilityMillis);
                },
                36_000);
    }

    /** Some can be repeated. */
    private Asked anyReceive() {
        next = world.random.nextBoolean() ? next + 1 : world.below(clients.groups.size());
        Clients.Group group = world.rough ? group() : world.oneOf(clients.toReceive());
        int max = world.oneIn(world.rough ? 30 : 2) ? 200 : 1 + world.below(world.random.nextBoolean() ? 3 : 12);
        return new Asked(group, max, world.random.nextBoolean() ? id + "-" + attempts++ : "");
    }

    /** The handler's part: the answer goes out, unless nobody is there any more or the leases ran half their time. */
    private void send(NodeProcess process, Clients.Group group, ReceiveResult received, long visibilityMillis) {
        long late = process.nanoTime() - received.plannedNanos();
        boolean inTime = visibilityMillis == 0 || late <= TimeUnit.MILLISECONDS.toNanos(visibilityMillis) / 2;
        if (!received.deliveries().isEmpty() && (!inTime || world.mishap(15))) {
            world.totals.lateAnswers++;
            process.groups().releaseMessages(received).run();
            return;
        }
        world.trace(
                "consumer " + id + " gets messages of " + group.name(),
                received.deliveries().size(),
                received.logIndex());
        for (DeliveredMessage delivery : received.deliveries()) {
            clients.delivered(delivery);
            held.add(new Held(group, delivery.receipt()));
        }
    }

    // ---- settle ----

    /** Receipts of one group, from anywhere among those held: some are long lost. */
    private List<Held> some(int most) {
        if (held.isEmpty()) {
            return List.of();
        }
        List<Held> all = ofGroup(world.oneOf(held).group());
        boolean newest = world.random.nextBoolean();
        while (all.size() > most) {
            all.remove(newest ? 0 : world.below(all.size()));
        }
        return all;
    }

    private List<Held> ofGroup(Clients.Group group) {
        List<Held> all = new ArrayList<>(held);
        all.removeIf(one -> !one.group().equals(group));
        return all;
    }

    private static List<String> receipts(List<Held> some) {
        return some.stream().map(Held::receipt).toList();
    }

    private void ack(int most) {
        if (world.countsOutages && world.mishap(2)) {
            nack();
            return;
        }
        List<Held> some = some(most);
        if (some.isEmpty()) {
            return;
        }
        call(
                groups -> groups.ack(some.get(0).group().name(), receipts(some)),
                (process, decided) -> acked(some, decided),
                5_000);
    }

    private void acked(List<Held> some, ReceiptResults decided) {
        for (int i = 0; i < some.size(); i++) {
            if (decided.results().get(i) == ItemOutcome.OK) {
                clients.acked(some.get(i).receipt(), decided.logIndex());
            }
            // Now and then it acks again, much later.
            if (!world.mishap(10)) {
                held.remove(some.get(i));
            }
        }
    }

    private void nack() {
        List<Held> some = some(1 + world.below(4));
        if (some.isEmpty()) {
            return;
        }
        long delayMillis = world.random.nextBoolean() ? 0 : world.below(world.countsOutages ? 8_000 : 3_000);
        call(
                groups -> groups.nack(some.get(0).group().name(), receipts(some), delayMillis),
                (process, decided) -> dropLost(some, decided),
                5_000);
    }

    private void extend() {
        List<Held> some = some(1 + world.below(4));
        if (some.isEmpty()) {
            return;
        }
        long visibilityMillis = world.oneIn(5) ? 0 : world.below(5_000);
        ReceiptRule by = world.oneIn(4) ? ReceiptRule.STANDARD_QUEUE : ReceiptRule.GROUP;
        call(
                groups -> groups.extend(some.get(0).group().name(), receipts(some), visibilityMillis, by),
                (process, decided) -> dropLost(some, decided),
                5_000);
    }

    private void dropLost(List<Held> some, ReceiptResults decided) {
        for (int i = 0; i < some.size(); i++) {
            if (decided.results().get(i) != ItemOutcome.OK && !world.oneIn(4)) {
                held.remove(some.get(i));
            }
        }
    }

    /** As if it had been restarted. */
    private void forget() {
        if (held.size() > MAX_HELD || world.oneIn(20)) {
            held.clear();
        }
    }

    // ---- the group itself ----

    private void seek() {
        Clients.Group group = group();
        StartPosition to = switch (world.below(3)) {
            case 0 -> new StartPosition.Earliest();
            case 1 -> new StartPosition.Latest();
            default -> new StartPosition.AtOffset(world.below(400));
        };
        call(groups -> groups.seek(group.name(), to, world.oneIn(5)), (process, sought) -> {}, 5_000);
    }

    private GroupChange.Builder anyChange() {
        return switch (world.below(3)) {
            // Mostly not, or nothing would happen for half of the time.
            case 0 -> new GroupChange.Builder().paused(world.oneIn(4));
            case 1 -> new GroupChange.Builder().visibilityMillis(1_000 + world.below(1_000));
            default ->
                group().config().queue().isPresent()
                        ? new GroupChange.Builder().delayMillis(world.below(1_500))
                        : likeAnother();
        };
    }

    /** The filter of another group with its mode, or they might not fit, and its delay. */
    private GroupChange.Builder likeAnother() {
        GroupConfig other = world.oneOf(clients.groups).config();
        return new GroupChange.Builder()
                .mode(other.mode())
                .filter(other.filter())
                .delayMillis(other.delayMillis());
    }

    private void change(GroupChange.Builder change) {
        Clients.Group group = group();
        call(groups -> groups.update(group.name(), change.build()), (process, updated) -> {}, 5_000);
    }

    /** The ledger takes each redriven message to have keys, which an earlier dead letter lacks. */
    private void switchOnTheOrder() {
        Clients.Group group = world.oneOf(held).group();
        if (group.config().queue().isEmpty() && group.config().maxDeliveries() == 0) {
            GroupChange change = OrderingChange.of(new GroupChange.Builder().build(), GroupConfig.Ordering.KEY);
            call(groups -> groups.update(group.name(), change), (process, updated) -> {}, 5_000);
        }
    }

    private void delete() {
        Clients.Group group = group();
        call(groups -> groups.delete(group.name()), (process, index) -> {}, 5_000);
    }
}
