package dev.penstock.broker.engine.planning;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.VersionCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TableVersion;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;

/** An ordered group whose plans are applied to a machine. The blocked events are those of one leader unless a test makes a new one. */
abstract class OnOrderedGroup {

    private final ReadyMessageCursor ready = new ReadyMessageCursor(GroupConfig.defaults());

    static final EventSubject ORDERS = EventSubject.table("public", "orders", List.of("id"));
    static final EventSubject CUSTOMERS = EventSubject.table("public", "customers", List.of("id"));
    static final long TRUNCATE = -1;
    static final long BYTES = 4 << 20;

    private final Machine machine = new Machine(new InMemoryStore());
    final LocalLog log = new LocalLog(machine);
    private final BatchCache batches = new BatchCache(8 << 20);
    private SourcePosition last = SourcePosition.ORIGIN;

    @Nullable
    BlockedEvents blocked;

    int maxKeys = BlockedEvents.MAX_KEYS;

    private long planVersion;

    @BeforeEach
    void openGroup() {
        log.onApplied(applied -> applied.freedKeys().forEach((id, keys) -> {
            BlockedEvents known = blocked;
            if (known != null) {
                keys.forEach(known::freed);
            }
        }));
        log.submit(List.of(new Command.SourceIntent("main", "shop", "slot", "pub")))
                .join();
        log.submit(List.of(new Command.SourceReady(1, "7", 1, new Lsn(1)))).join();
        GroupConfig config = new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .tables(List.of("public.*"))
                .build();
        log.submit(List.of(new GroupCommand.CreateGroup("g", 1, new StartPosition.Earliest(), config)))
                .join();
    }

    void append(long... keys) {
        append(ORDERS, Action.UPDATE, keys);
    }

    void append(EventSubject table, Action action, long... keys) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
        for (long key : keys) {
            last = new SourcePosition(1, new Lsn(last.commitLsn().value() + 1), 0);
            batch.add(new ChangeEvent.Builder(last, key == TRUNCATE ? Action.TRUNCATE : action, table)
                    .commitMicros(1_000)
                    .xid(1)
                    .keyHash(key == TRUNCATE ? 0 : key)
                    .barrier(key == TRUNCATE)
                    .key(key == TRUNCATE ? ChangeEvent.ABSENT : json(key))
                    .build());
        }
        log.append(new Command.Append(1, BatchCodec.encode(batch.build()))).join();
    }

    /** The row has only its key. Both objects are JSON with single quotes. */
    void appendRow(EventSubject table, Action action, String row, String changes) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
        last = new SourcePosition(1, new Lsn(last.commitLsn().value() + 1), 0);
        byte[] json = row.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
        batch.add(new ChangeEvent.Builder(last, action, table)
                .keyHash(row.hashCode())
                .key(json)
                .record(json)
                .changes(changes.replace('\'', '"').getBytes(StandardCharsets.UTF_8))
                .build());
        log.append(new Command.Append(1, BatchCodec.encode(batch.build()))).join();
    }

    void describe(TableVersion version) {
        log.submit(List.of(new VersionCommand.AppendVersions(1, last, List.of(version), new byte[0])))
                .join();
    }

    void changeKey(long from, long to) {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
        last = new SourcePosition(1, new Lsn(last.commitLsn().value() + 1), 0);
        batch.add(new ChangeEvent.Builder(last, Action.UPDATE, ORDERS)
                .commitMicros(1_000)
                .xid(1)
                .keyHash(to)
                .oldKeyHash(from)
                .key(json(to))
                .build());
        log.append(new Command.Append(1, BatchCodec.encode(batch.build()))).join();
    }

    private static byte[] json(long key) {
        return ("{\"id\":" + key + "}").getBytes(StandardCharsets.UTF_8);
    }

    /** Appends the delete and the insert of a row that moves between two partitions, each in a batch of its own. */
    void move(EventSubject from, long oldKey, EventSubject to, long key) {
        Lsn commit = new Lsn(last.commitLsn().value() + 1);
        for (int ordinal = 0; ordinal < 2; ordinal++) {
            EventBatch.Builder batch = new EventBatch.Builder("main", "shop", last);
            last = new SourcePosition(1, commit, ordinal);
            boolean leaves = ordinal == 0;
            batch.add(new ChangeEvent.Builder(last, leaves ? Action.DELETE : Action.INSERT, leaves ? from : to)
                    .keyHash(leaves ? oldKey : key)
                    .key(json(leaves ? oldKey : key))
                    .build());
            log.append(new Command.Append(1, BatchCodec.encode(batch.build()))).join();
        }
    }

    void raiseLevel(int level) {
        log.submit(List.of(new Command.RaiseFeatureLevel(level))).join();
    }

    void newLeader() {
        blocked = null;
    }

    GroupState group() {
        try (MachineView view = log.openView()) {
            return view.group("g").orElseThrow();
        }
    }

    /** One receive: plans until something is handed out or there is nothing more to look at. */
    List<LeaseRef> receive(int max) {
        while (true) {
            GrantPlan plan;
            GroupState group;
            try (MachineView view = log.openView()) {
                group = view.group("g").orElseThrow();
                BlockedEvents known = blocked;
                if (known == null
                        || known.readPosition() != group.readPosition()
                        || planVersion != group.planVersion()) {
                    planVersion = group.planVersion();
                    known = BlockedEvents.open(view, group, maxKeys);
                    blocked = known;
                }
                OrderedGrantPlanner planner = planner(view, group, known, List.of());
                plan = planner.next(max, BYTES);
                if (plan.messages() == 0 && !plan.isWorthAnEntry()) {
                    if (plan.more()) {
                        continue;
                    }
                    return List.of();
                }
                planner.accept(plan);
            }
            Reply reply = log.submit(List.of(plan.grant(group, 30_000)))
                    .join()
                    .replies()
                    .get(0);
            assertThat(reply).isInstanceOf(Reply.Granted.class);
            if (reply instanceof Reply.Granted granted && granted.offsets().length > 0) {
                List<LeaseRef> leases = new ArrayList<>();
                for (int i = 0; i < granted.offsets().length; i++) {
                    leases.add(new LeaseRef(granted.offsets()[i], granted.leaseIndex(), granted.firstOrdinal() + i));
                }
                return leases;
            }
        }
    }

    OrderedGrantPlanner planner(MachineView view, GroupState group, BlockedEvents known, List<LeaseRef> acks) {
        return new OrderedGrantPlanner(
                view,
                group,
                GroupFilter.compile(group.config()),
                batches,
                ready,
                known,
                acks,
                120_000,
                view.clockMillis(),
                GrantPlanner.Effort.SEARCH,
                null);
    }

    static List<Long> offsets(List<LeaseRef> leases) {
        return leases.stream().map(LeaseRef::offset).toList();
    }

    void ack(List<LeaseRef> leases) {
        GroupState group = group();
        log.submit(List.of(new Command.Ack(group.id(), group.generation(), leases)))
                .join();
    }

    void onlyRows() {
        GroupState group = group();
        GroupChange change =
                new GroupChange.Builder().mode(GroupConfig.Mode.ROWS).build();
        log.submit(List.of(new GroupCommand.UpdateGroup(group.id(), group.generation(), group.planVersion(), change)))
                .join();
    }

    void releaseMessages(List<LeaseRef> leases) {
        GroupState group = group();
        log.submit(List.of(new Command.Nack(group.id(), group.generation(), leases, 0)))
                .join();
    }

    void onlyActions(String... actions) {
        GroupState group = group();
        GroupChange change = new GroupChange.Builder()
                .filter(new EventFilter(List.of("public.*"), List.of(actions), ""))
                .build();
        log.submit(List.of(new GroupCommand.UpdateGroup(group.id(), group.generation(), group.planVersion(), change)))
                .join();
    }
}
