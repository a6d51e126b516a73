package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkCalls;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

/** Carries out the effects of a webhook's {@link WebhookDispatcher}, and tells it what came of them. It calls the sink on the loop. */
final class LeaseRunner implements SinkRunner {

    private static final long NO_TERM = 0;

    private final SinkParts parts;
    private final SinkCatalog catalog;
    private final String group;
    private final Steps steps;
    private final WebhookDispatcher dispatcher;
    private final Acknowledger acknowledger;
    private final SinkCalls sink = new SinkCalls();
    /** The thread that ends a receive removes it, so that events without memory do not wait for the loop. */
    private final Map<Effect.Receive, Future<?>> receives = Collections.synchronizedMap(new LinkedHashMap<>());

    private LeaderLease lease;
    private long inheritedIndex;

    LeaseRunner(SinkParts parts, SinkCatalog catalog, SinkSpec spec, PushMemory memory, ConnectionLimit connections) {
        this.parts = parts;
        this.catalog = catalog;
        this.group = spec.group();
        this.steps = new Steps(parts, catalog, group, this::step);
        this.lease = new LeaderLease(parts, NO_TERM);

        PushMemory.Account account = memory.new Account(() -> steps.tell(() -> {}));
        this.dispatcher = new WebhookDispatcher(spec, account, connections, parts.disableAfterMillis());
        this.acknowledger = new Acknowledger(parts, group, (waiting, stored) -> {
            dispatcher.acknowledged(waiting, stored);
            step();
        });
    }

    @Override
    public void follow(SinkSpec spec, long leaderTerm) {
        boolean isNewTerm = lease.term() != leaderTerm;
        if (isNewTerm) {
            lease.revoke();
            inheritedIndex = InheritedLeases.releaseSoon(parts, group, leaderTerm);
            lease = new LeaderLease(parts, leaderTerm);
        }
        if (isNewTerm || !dispatcher.isCurrent(spec)) {
            sink.close();
            dispatcher.open(spec, parts.now());
        }
        step();
    }

    /** Aborts the requests in flight, because the next leader is going to repeat them. */
    void leadershipLost() {
        lease.revoke();
    }

    @Override
    public void endPause() {
        dispatcher.endPause();
    }

    @Override
    public boolean stop(boolean atOnce) {
        dispatcher.close();
        step();
        boolean ended = atOnce || (dispatcher.isIdle() && acknowledger.isIdle());
        if (ended) {
            lease.revoke();
            sink.close();
        }
        return ended;
    }

    private void step() {
        for (Effect effect : dispatcher.step(parts.now(), parts.group(group))) {
            SinkParts.run(group, () -> perform(effect));
        }
    }

    private void perform(Effect effect) {
        if (effect instanceof Effect.Send send) {
            send(send.batch(), send.leases());
        } else if (effect instanceof Effect.Ack ack) {
            acknowledger.ack(ack);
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
        } else if (effect instanceof Effect.BlameEvents) {
            catalog.blameEvents(group);
        } else {
            steps.perform(effect);
        }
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
                        .withMaxRetries(receive.retries())
                        .withGate(receive.memory()));
        receives.put(receive, pending);
        CompletableFuture<?> unused = pending.whenComplete((result, failure) -> {
            receives.remove(receive);
            if (failure == null && receive.memory().admitsRendered(result.deliveries())) {
                steps.tell(() -> received(receive, result));
                return;
            }
            if (failure == null) {
                SinkParts.run(
                        group, () -> parts.delivery().releaseMessages(result).run());
            }
            boolean cancelled = pending.isCancelled();
            steps.tell(() -> dispatcher.receiveFailed(receive, cancelled, parts.now()));
        });
    }

    private void received(Effect.Receive receive, ReceiveResult result) {
        if (!result.deliveries().isEmpty()) {
            lease.committed(TimeUnit.NANOSECONDS.toMillis(result.plannedNanos()));
        }
        dispatcher.received(receive, result, parts.random());
    }

    private void send(SinkBatch batch, Leases leases) {
        if (leases.receive.logIndex() <= inheritedIndex) {
            // This node has leased them in an earlier term, so they would be released while the request runs.
            steps.tell(() -> dispatcher.aborted(leases));
            return;
        }
        long sentMillis = parts.now().millis();
        Attempt.Begun attempt = new Attempt.Begun(batch, parts.wallClock().millis());
        LeaderLease.Permit permit = lease.newPermit();
        CompletableFuture<?> unused = sink.send(group, leases.spec.sinks(), lease.term(), batch.with(permit))
                .thenAccept(all -> steps.tell(() -> {
                    if (!permit.end()) {
                        dispatcher.aborted(leases);
                        return;
                    }
                    catalog.sent(
                            group,
                            attempt.ended(
                                    all, leases.spec.ordered(), parts.now().millis() - sentMillis));
                    dispatcher.sent(
                            leases, all, sentMillis, parts.now(), parts.random().getAsDouble());
                }));
    }
}
