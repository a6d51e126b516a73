package dev.penstock.broker.http;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.broker.engine.delivery.ReceiveRequest;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.features.destinations.MemorySinkType;
import dev.penstock.broker.features.groups.GroupService;
import dev.penstock.broker.features.groups.ServedGroups;
import dev.penstock.broker.features.groups.inspect.GroupInspection;
import dev.penstock.broker.protocols.sqs.send.LogArrivals;
import dev.penstock.broker.protocols.sqs.send.MessageWriter;
import dev.penstock.broker.protocols.sqs.send.RepeatedMessages;
import dev.penstock.broker.protocols.sqs.send.SendService;
import dev.penstock.sinks.types.spi.SinkType;
import dev.penstock.storage.model.Emitted;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.UnsettledMessage;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;

/**
 * Groups over a log in memory with one source, {@code main}. A sent message is in the log at once, as if Postgres had
 * committed it.
 */
public final class InMemoryGroups implements MessageWriter, AutoCloseable {

    public final LocalLog log;
    public final Events events;

    /** Shows 1.5 s more than the log. */
    public final MovedClock clock = new MovedClock(Clock.fixed(Instant.ofEpochMilli(2_500), ZoneOffset.UTC));

    public final GroupService service;
    private final BatchCache batches = new BatchCache(1 << 20);
    public final SendService sending;

    /** The failure of every send. */
    public volatile Optional<RuntimeException> sendFailure = Optional.empty();

    /** False: sent messages stay in Postgres. */
    public volatile boolean arrives = true;

    /** The types of sinks that a node over these groups knows. */
    public List<SinkType> sinkTypes = List.of(new MemorySinkType());

    /** Whether the routes of sinks and groups use the log of the webhooks, whose sinks are run. */
    public boolean runsSinks;

    private int xid;

    public InMemoryGroups() {
        this(1_000);
    }

    public InMemoryGroups(int maxInFlight) {
        this(new LocalLog(), maxInFlight);
    }

    public InMemoryGroups(LocalLog log, int maxInFlight) {
        this.log = log;
        events = Events.open(log);
        sending = new SendService(
                this,
                log,
                log,
                new LogArrivals(log, batches, Runnable::run),
                new RepeatedMessages(log, batches, Runnable::run));
        service = ServedGroups.over(log, clock, maxInFlight);
    }

    public InMemoryGroups with(String name, GroupConfig.Ordering ordering) {
        GroupConfig config = new GroupConfig.Builder().ordering(ordering).build();
        service.create(name, "main", new StartPosition.Latest(), config).join();
        return this;
    }

    /** Inserts rows, whose events all groups over changes want. */
    public void insert(int count) {
        events.insert(Events.ORDERS, count);
    }

    @Override
    public synchronized CompletableFuture<Emitted> emit(
            String stream, String prefix, List<byte[]> contents, long deadlineNanos) {
        if (sendFailure.isPresent()) {
            return CompletableFuture.failedFuture(sendFailure.get());
        }
        xid++;
        if (arrives) {
            contents.forEach(content -> events.message(prefix, content, xid));
        }
        return CompletableFuture.completedFuture(new Emitted(xid, 0));
    }

    /** A logical message of SQL. */
    public void message(String prefix, String content) {
        events.message(prefix, content.getBytes(StandardCharsets.UTF_8), 0);
    }

    public GroupState state(String group) {
        return service.state(group).orElseThrow();
    }

    /** Messages that are not acknowledged, delivered or not. */
    public long unsettled(String group) {
        return service.describe(group).backlog() + state(group).unsettledRows();
    }

    public long leased(String group) {
        return state(group).leased();
    }

    /** The newest receipt of the message at this offset. */
    public String receipt(String group, long offset) {
        GroupInspection.Query query = new GroupInspection.Query(group, Optional.empty(), offset, 1, false);
        UnsettledMessage message = service.messages(query).messages().get(0).message();
        GroupState state = state(group);
        return new ReceiptHandles(ServedGroups.SECRET).seal(state.id(), state.generation(), message.lease());
    }

    public ReceiveResult receive(String group, int max) {
        return service.receive(new ReceiveRequest(group, max, 0, OptionalLong.empty(), 64 << 20))
                .join();
    }

    /** Delivers so many messages, and has them released. */
    public void fail(String group, int max) {
        service.nack(group, ServedGroups.receipts(receive(group, max)), 0).join();
    }

    @Override
    public void close() {
        service.close();
    }
}
