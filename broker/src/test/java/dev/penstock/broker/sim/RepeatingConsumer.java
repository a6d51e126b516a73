package dev.penstock.broker.sim;

import dev.penstock.broker.engine.delivery.Attempt;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ItemOutcome;
import dev.penstock.broker.engine.delivery.ReceiptResults;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.features.groups.GroupService;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * A client like our loops, and the network that it uses. It repeats each receive with its attempt until it has a response,
 * listens only to its last request, and settles all that it gets. Requests are lost, doubled and late, and responses are
 * lost. {@link AttemptJudge} says what must hold all the same.
 */
final class RepeatingConsumer {

    /** No run is this long, so a lease that nobody holds never ends. */
    private static final long VISIBILITY_MILLIS = TimeUnit.HOURS.toMillis(6);

    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(6);

    /** No request is on its way for longer. */
    private static final long LATEST_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final World world;
    private final Cluster cluster;
    private final Clients clients;
    private final AttemptJudge judge;
    private final int id;
    private final Clients.Group group;

    /** The receipts of handled messages, to be acknowledged and to be nacked. */
    private final List<String> done = new ArrayList<>();

    private final List<String> failed = new ArrayList<>();

    /** The requests to which nobody listens any more. */
    private final List<Request> abandoned = new ArrayList<>();

    private @Nullable Receive open;
    private @Nullable Request awaited;
    private @Nullable Call call;
    private int receives;

    /** One attempt. All of its requests have the same body. */
    private static final class Receive {
        private final String id;
        private final int max;
        private final List<String> acks;
        private final List<Arrival> arrivals = new ArrayList<>();
        private int number;
        private @Nullable Request last;

        Receive(String id, int max, List<String> acks) {
            this.id = id;
            this.max = max;
            this.acks = acks;
        }
    }

    private static final class Request {
        private final Receive of;
        private final int number;
        private final long waitMillis;
        private final long sentNanos;

        /** Null until the request has reached a node. */
        private @Nullable Arrival arrival;

        Request(Receive of, long waitMillis, long sentNanos) {
            this.of = of;
            this.number = of.number;
            this.waitMillis = waitMillis;
            this.sentNanos = sentNanos;
        }
    }

    private record Arrival(NodeProcess process, CompletableFuture<ReceiveResult> response) {}

    /** Any other request. Its future notes what it has achieved. */
    private record Call(NodeProcess process, CompletableFuture<Runnable> outcome, long sentNanos) {}

    RepeatingConsumer(World world, Cluster cluster, Clients clients, AttemptJudge judge, int id, Clients.Group group) {
        this.world = world;
        this.cluster = cluster;
        this.clients = clients;
        this.judge = judge;
        this.id = id;
        this.group = group;
    }

    void step() {
        abandoned.removeIf(this::ends);
        if (call != null) {
            await(call);
        } else if (awaited != null) {
            await(awaited);
        } else if (!judge.knows(group)) {
            call(groups -> groups.create(group.name(), "main", group.start(), group.config())
                    .thenApply(created -> () -> {}));
        } else if (open != null) {
            send(open);
        } else if (!failed.isEmpty()) {
            // If it is repeated, it finds its leases lost.
            call(groups -> groups.nack(group.name(), List.copyOf(failed), 0).thenApply(decided -> failed::clear));
        } else if (!done.isEmpty() && world.oneIn(4)) {
            List<String> acks = List.copyOf(done);
            call(groups -> groups.ack(group.name(), acks).thenApply(decided -> () -> acked(acks, decided)));
        } else {
            int max = world.rough ? 1 + world.below(8) : 200;
            open = new Receive("consumer-" + id + "-" + receives++, max, List.copyOf(done));
            send(open);
        }
    }

    // ---- the client ----

    private void send(Receive receive) {
        receive.number++;
        long waitMillis = world.oneIn(3) ? 0 : world.below(2_000);
        Request request = new Request(receive, waitMillis, world.nowNanos);
        receive.last = request;
        if (world.mishap(8)) {
            // It is lost, or comes late.
            abandoned.add(request);
            return;
        }
        awaited = request;
        if (world.mishap(8)) {
            // A proxy has given up on its first copy, and sends another one at the next step.
            Request first = new Request(receive, waitMillis, world.nowNanos);
            if (arrives(first, cluster.leaderOfSomebody())) {
                abandoned.add(first);
                world.totals.doubledReceives++;
            }
        } else if (!arrives(request, cluster.leaderOfSomebody())) {
            awaited = null;
        }
    }

    private void await(Request request) {
        Arrival arrival = request.arrival;
        if (arrival == null) {
            // Nothing shows that a copy with the number 1 is a repetition, so a deposed leader would not ask the log.
            List<Arrival> earlier = request.of.arrivals;
            NodeProcess process =
                    request.number == 1 && !earlier.isEmpty() ? earlier.getLast().process : cluster.leaderOfSomebody();
            awaited = arrives(request, process) ? request : null;
            return;
        }
        long dueNanos = request.sentNanos + TimeUnit.MILLISECONDS.toNanos(request.waitMillis) + PATIENCE_NANOS;
        boolean isDone = arrival.response.isDone();
        if (arrival.process.dead || world.mishap(isDone ? 4 : 10) || (!isDone && world.nowNanos > dueNanos)) {
            awaited = null;
            abandoned.add(request);
            world.totals.abandonedWaits += isDone || arrival.process.dead ? 0 : 1;
        } else if (isDone) {
            awaited = null;
            if (Refusals.of(arrival.response).isEmpty()) {
                // A former leader has refused its waiting receives by now, unless its thread stood still for a whole
                // term.
                request.of.arrivals.stream()
                        .filter(other -> !other.process.equals(arrival.process) && !other.process.dead)
                        .forEach(other -> other.response.cancel(false));
                use(request, arrival.response.join());
            }
        }
    }

    private void use(Request request, ReceiveResult received) {
        open = null;
        world.trace(
                request.of.id + " of " + group.name() + " gets messages",
                received.deliveries().size(),
                received.logIndex());
        acked(request.of.acks, new ReceiptResults(received.logIndex(), received.ackResults()));
        for (DeliveredMessage delivery : received.deliveries()) {
            clients.delivered(delivery);
            judge.handled(delivery);
            (world.mishap(8) ? failed : done).add(delivery.receipt());
        }
    }

    private void acked(List<String> receipts, ReceiptResults decided) {
        for (int i = 0; i < receipts.size(); i++) {
            if (decided.results().get(i) != ItemOutcome.OK) {
                throw new AssertionError("a handler of group " + group.name() + " has lost its lease");
            }
            clients.acked(receipts.get(i), decided.logIndex());
        }
        done.removeAll(receipts);
    }

    private void call(Function<GroupService, CompletableFuture<Runnable>> request) {
        NodeProcess process = cluster.leaderOfSomebody();
        call = process == null ? null : new Call(process, request.apply(process.groups()), world.nowNanos);
    }

    private void await(Call present) {
        if (present.process.dead || world.nowNanos > present.sentNanos + PATIENCE_NANOS || world.mishap(15)) {
            call = null;
        } else if (present.outcome.isDone()) {
            call = null;
            if (Refusals.of(present.outcome).isEmpty()) {
                present.outcome.join().run();
            }
        }
    }

    // ---- the network and the node's handler ----

    private boolean arrives(Request request, @Nullable NodeProcess process) {
        if (process == null || process.dead) {
            return false;
        }
        Receive receive = request.of;
        world.trace(receive.id + " reaches a node with its number", process.id(), request.number);
        int number = world.sabotage == Sabotage.ACCEPT_LATE_ORIGINALS ? receive.number : request.number;
        ReceiveRequest asked = new ReceiveRequest(
                        group.name(), receive.max, request.waitMillis, OptionalLong.of(VISIBILITY_MILLIS), 1 << 20)
                .withAttempt(new Attempt(receive.id, number));
        GroupService groups = process.groups();
        request.arrival = new Arrival(
                process, receive.acks.isEmpty() ? groups.receive(asked) : groups.receive(asked, receive.acks));
        receive.arrivals.add(request.arrival);
        return true;
    }

    /** Returns whether nothing more becomes of a request to which nobody listens. */
    private boolean ends(Request request) {
        if (!world.oneIn(4)) {
            return false;
        }
        Arrival arrival = request.arrival;
        if (arrival == null) {
            NodeProcess process = cluster.leaderOfSomebody();
            boolean comes = mayComeLate(request, process) && arrives(request, process);
            world.totals.lateOriginals += comes && request.number < request.of.number ? 1 : 0;
            return !comes;
        }
        // The node learns only of some that their client is gone.
        boolean learns = !arrival.process.dead && world.oneIn(3);
        if (learns
                && !arrival.response.cancel(false)
                && Refusals.of(arrival.response).isEmpty()) {
            arrival.process.groups().releaseMessages(arrival.response.join()).run();
        }
        return true;
    }

    /**
     * Nothing of an attempt stays stored after its end, so only the node that has answered its last request can refuse an
     * earlier one. At any other node that is a receive whose response is lost, as {@link Consumer} makes them.
     */
    private boolean mayComeLate(Request request, @Nullable NodeProcess process) {
        Request last = request.of.last;
        boolean isRepeatedAgain = request.of.equals(open) && awaited == null;
        boolean isKnown = last != null && last.arrival != null && last.arrival.process.equals(process);
        return world.nowNanos - request.sentNanos < LATEST_NANOS && (isRepeatedAgain || isKnown);
    }
}
