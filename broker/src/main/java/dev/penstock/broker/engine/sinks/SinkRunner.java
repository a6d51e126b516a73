package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkCalls;
import dev.penstock.storage.command.CommandType;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import org.jspecify.annotations.Nullable;

/**
 * Carries out the effects of one sink's {@link Dispatcher}, and tells it what came of them. Only the loop calls it. A sink
 * that blocks is called on a thread of its own, and keeps its window and memory until the call returns. So a destination
 * that hangs holds one thread and one window of batches, and delays no other sink.
 */
final class SinkRunner {

    /** A call of a sink that blocks, which is interrupted at its deadline. */
    private record Call(Future<?> task, CompletableFuture<List<Outcome>> outcomes, long deadlineMillis) {}

    private final SinkParts parts;
    private final SinkCatalog catalog;
    private final String group;
    private final Dispatcher dispatcher;
    private final Acknowledger acknowledger;
    private final SinkCalls sink = new SinkCalls();
    private final @Nullable ExecutorService thread;
    private final Map<Leases, Call> calls = new LinkedHashMap<>();

    /** The thread that ends a receive removes it, so that events without memory do not wait for the loop. */
    private final Map<Effect.Receive, Future<?>> receives = Collections.synchronizedMap(new LinkedHashMap<>());

    private Future<?> healthChange = CompletableFuture.completedFuture(null);
    private long nextStepMillis = Long.MAX_VALUE;
    private long term;

    SinkRunner(SinkParts parts, SinkCatalog catalog, SinkSpec spec, PushMemory memory, ConnectionLimit connections) {
        this.parts = parts;
        this.catalog = catalog;
        this.group = spec.group();
        this.acknowledger = new Acknowledger(parts, group);
        this.thread = spec.limits().blocks() ? parts.threads().apply(group) : null;
        PushMemory.Account account = memory.new Account(() -> tell(() -> {}));
        this.dispatcher = new Dispatcher(spec, account, connections, parts.disableAfterMillis());
    }

    /** Follows a change of the settings or the term. It must be called every second. */
    void follow(SinkSpec spec, long leaderTerm) {
        if (!dispatcher.isCurrent(spec) || term != leaderTerm) {
            term = leaderTerm;
            closeSink();
            dispatcher.open(spec, now());
        }
        catalog.showHanging(group, hasInterruptedCall());
        if (interruptOverdueCalls()) {
            dispatcher.overdue(now());
        }
        step();
    }

    void endPause() {
        dispatcher.endPause(now());
    }

    /** Sends nothing more. Returns true if nothing is in flight, in which case the runner must not be used again. */
    boolean stop(boolean atOnce) {
        dispatcher.close();
        step();
        catalog.showHanging(group, hasInterruptedCall());
        boolean unused = interruptOverdueCalls();
        boolean ended = atOnce || (dispatcher.isIdle() && acknowledger.isIdle());
        if (ended) {
            catalog.showHanging(group, false);
            closeSink();
            Optional.ofNullable(thread).ifPresent(ExecutorService::shutdown);
        }
        return ended;
    }

    private void closeSink() {
        if (thread == null) {
            sink.close();
        } else {
            thread.execute(sink::close);
        }
    }

    private Dispatcher.Now now() {
        return new Dispatcher.Now(
                parts.delivery().clock().getAsLong() / 1_000_000,
                parts.wallClock().millis());
    }

    private void step() {
        boolean lostLeasesCount = !parts.state().hasFeatureLevel(CommandType.EXPIRE_OR_RELEASE.level());
        for (Effect effect : dispatcher.step(now(), parts.group(group), lostLeasesCount)) {
            SinkParts.run(group, () -> perform(effect));
        }
    }

    private void perform(Effect effect) {
        if (effect instanceof Effect.Send send) {
            send(send.batch(), send.leases());
        } else if (effect instanceof Effect.Ack ack) {
            acknowledger.ack(ack.receipts());
        } else if (effect instanceof Effect.Nack nack) {
            acknowledger.nack(nack);
        } else if (effect instanceof Effect.Reject reject) {
            acknowledger.reject(reject);
        } else if (effect instanceof Effect.Release release) {
            parts.delivery().releaseMessages(release.messages()).run();
        } else if (effect instanceof Effect.Receive receive) {
            receive(receive);
        } else if (effect instanceof Effect.CancelReceives) {
            List.copyOf(receives.values()).forEach(receive -> receive.cancel(false));
        } else if (effect instanceof Effect.ShowPause pause) {
            catalog.showPause(group, pause.untilWallMillis());
        } else if (effect instanceof Effect.RecordFailingSince failing && healthChange.isDone()) {
            healthChange = catalog.recordFailingSince(failing.spec(), failing.wallMillis());
        } else if (effect instanceof Effect.Disable disable && healthChange.isDone()) {
            healthChange = catalog.disable(disable.spec(), disable.reason());
        } else if (effect instanceof Effect.StepAt at && at.millis() < nextStepMillis) {
            nextStepMillis = at.millis();
            parts.schedule(group, () -> tell(() -> nextStepMillis = Long.MAX_VALUE), at.millis() - now().millis());
        }
    }

    /** Passes an event to the loop, from any thread. */
    private void tell(Runnable event) {
        parts.execute(group, () -> {
            event.run();
            step();
        });
    }

    private void receive(Effect.Receive receive) {
        CompletableFuture<ReceiveResult> pending = parts.delivery()
                .receive(new ReceiveRequest(
                                group,
                                receive.events(),
                                receive.waitMillis(),
                                OptionalLong.of(receive.spec().limits().timeoutMillis() + Leases.MARGIN_MILLIS),
                                receive.bytes(),
                                true,
                                Optional.empty())
                        .withGate(receive.memory()));
        receives.put(receive, pending);
        CompletableFuture<?> unused = pending.whenComplete((result, failure) -> {
            receives.remove(receive);
            if (failure == null && receive.memory().admitsRendered(result.deliveries())) {
                tell(() -> dispatcher.received(receive, result));
                return;
            }
            if (failure == null) {
                SinkParts.run(
                        group, () -> parts.delivery().releaseMessages(result).run());
            }
            boolean cancelled = pending.isCancelled();
            tell(() -> dispatcher.receiveFailed(receive, cancelled, now()));
        });
    }

    private void send(SinkBatch batch, Leases leases) {
        long sentMillis = now().millis();
        long sentTerm = term;
        Attempt.Begun attempt = new Attempt.Begun(batch, parts.wallClock().millis());
        CompletableFuture<List<Outcome>> outcomes = thread == null
                ? sink.send(leases.spec.group(), leases.spec.sinks(), term, batch)
                : new CompletableFuture<>();
        if (thread != null) {
            Future<?> task = thread.submit(() -> {
                Future<?> unused = sink.send(leases.spec.group(), leases.spec.sinks(), sentTerm, batch)
                        .thenAccept(outcomes::complete);
            });
            calls.put(
                    leases,
                    new Call(task, outcomes, sentMillis + leases.spec.limits().timeoutMillis()));
        }
        CompletableFuture<?> unused = outcomes.thenAccept(all -> tell(() -> {
            calls.remove(leases);
            catalog.sent(group, attempt.ended(all, leases.spec.ordered(), now().millis() - sentMillis));
            dispatcher.sent(leases, all, sentMillis, now(), parts.random().getAsDouble());
        }));
    }

    /** An overdue batch fails only once the sink is closed, so that its retry cannot overtake it. */
    private boolean interruptOverdueCalls() {
        calls.forEach((leases, call) -> {
            if (thread != null && call.deadlineMillis <= now().millis()) {
                call.task.cancel(true);
                calls.put(leases, new Call(call.task, call.outcomes, Long.MAX_VALUE));
                thread.execute(() -> {
                    sink.close();
                    call.outcomes.complete(List.of(Outcome.unavailable("the destination did not respond in time")));
                });
            }
        });
        return hasInterruptedCall();
    }

    private boolean hasInterruptedCall() {
        return calls.values().stream().anyMatch(call -> call.deadlineMillis == Long.MAX_VALUE);
    }
}
