package dev.penstock.broker.engine.delivery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.ports.LocalLog;
import dev.penstock.broker.engine.events.KeyedEvents;
import dev.penstock.broker.engine.planning.BatchCache;
import dev.penstock.broker.engine.planning.BlockedEvents;
import dev.penstock.broker.features.groups.GroupLimits;
import dev.penstock.broker.features.groups.SteppedGroups;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.machine.Machine;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.StartPosition;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;

/** Random consumers, faults and changes around one ordered group, with a {@link KeyOrderChecker} as the judge. One run, one thread. */
class KeyOrderSimulation {

    private static final int STEPS = 1_200;
    private static final List<String> TABLES = List.of("public.orders", "public.customers");

    /** Truncates are named, so that the group gives none up, however often the random consumers fail on it. */
    private static final List<String> ACTIONS = List.of("insert", "update", "truncate");

    private static final EventFilter ALL = new EventFilter(TABLES, ACTIONS, "");
    private static final List<EventFilter> FILTERS = List.of(
            ALL,
            new EventFilter(TABLES, List.of("insert", "update"), ""),
            new EventFilter(List.of("public.orders"), ACTIONS, ""));

    private final AtomicLong nanos = new AtomicLong();
    final Machine machine = new Machine(new InMemoryStore(), Transaction.Checks.FULL);
    private final LocalLog log = new LocalLog(machine);
    private final Map<Integer, String> receipts = new HashMap<>();
    private final List<CompletableFuture<ReceiveResult>> asked = new ArrayList<>();

    KeyOrderChecker checker = new KeyOrderChecker(List.of());
    /** Whether the group is paused, sought and its filter changed at times. */
    boolean changes;
    /** Whether only the newest versions of rows are wanted. */
    boolean rows;

    /** Whether retention overtakes the group at times. */
    boolean trims;

    /** Whether deliveries are exhausted, and dead letters redriven. */
    boolean mortal;

    /** Whether orders come in the order of their customers. */
    boolean byCustomer;

    /** Whether receives wait, few deliveries fail, and batches pass through the engine. */
    boolean live;

    /** Whether some receives have acknowledgements, also of leases that have run out. */
    boolean carries;

    /** The blocked keys that any table may use up. */
    int maxKeys = BlockedEvents.MAX_KEYS;

    /** Whether the consumers end with a time in which they fail on all orders, and take all other messages. */
    boolean failsOrders;

    /** The events of other tables that are not settled after that time. */
    List<Integer> stoppedByOrders = List.of();

    /** The most rows of blocked keys and tables in that time. */
    long mostBlocked;

    private final Map<Long, Integer> dead = new TreeMap<>();
    long deaths;
    long putBack;
    long grantedWithAppend;

    List<KeyedEvents.Seen> seen = List.of();

    void run(long seed) {
        Random random = new Random(seed);
        KeyedEvents events = new KeyedEvents(log, random, seed % 2 == 0 ? 3 : 40);
        GroupLimits limits = new GroupLimits(seed % 3 == 0 ? 7 : 1_000, maxKeys, 1, 1, DeliveryPolicies.ALL);
        SteppedGroups groups = new SteppedGroups(log, new BatchCache(1 << 20), limits, nanos::get);
        GroupConfig.Mode mode = rows ? GroupConfig.Mode.ROWS : GroupConfig.Mode.CHANGES;
        TreeMap<String, List<String>> columns = new TreeMap<>();
        if (byCustomer) {
            columns.put("public.orders", List.of("customer"));
        }
        GroupConfig config = new GroupConfig.Builder()
                .maxDeliveries(mortal ? 2 : 0)
                .ordering(GroupConfig.Ordering.KEY)
                .mode(mode)
                .filter(rows ? new EventFilter(TABLES, List.of(), "") : ALL)
                .keyColumns(columns)
                .build();
        events.haveCustomers(byCustomer ? 6 : 0);
        if (byCustomer && seed % 10 > 1) {
            // Rows that move have a third key from the start.
            raiseLevel();
        }
        groups.service()
                .create("g", "main", new StartPosition.Earliest(), config)
                .join();

        seen = events.seen();
        checker = new KeyOrderChecker(seen);
        if (changes) {
            checker.filtersChange();
        }
        if (rows) {
            checker.rowsOnly();
        }
        for (int step = 0; step < (live ? 4 * STEPS : STEPS); step++) {
            if (step == STEPS / 4) {
                // From here on, new messages are leased in ranges.
                raiseLevel();
            }
            step(random, events, groups);
        }
        if (changes) {
            changeFilter(groups, ALL);
            change(groups, new GroupChange.Builder().paused(false));
        }
        if (live) {
            grantedWithAppend = groups.service()
                    .delivery()
                    .policyCounts()
                    .grantedWithAppend()
                    .sum();
            nanos.addAndGet(1_000_000_000L);
            takeWhatIsOnItsWay(groups);
            live = false;
        }
        if (failsOrders) {
            drain(groups);
            failOrders(random, events, groups);
        }
        drain(groups);
    }

    /** A failed message waits for longer than this takes, so each is received once. */
    private void failOrders(Random random, KeyedEvents events, SteppedGroups groups) {
        for (int burst = 0; burst < 20; burst++) {
            events.append(1 + random.nextInt(60));
            if (random.nextInt(4) == 0) {
                log.lead(false);
                groups.round();
                log.lead(true);
            }
            while (receiveNext(groups, 1 + random.nextInt(30))) {
                for (int offset : new TreeSet<>(receipts.keySet())) {
                    if (isOrder(offset)) {
                        await(groups.service().nack("g", List.of(receipts.remove(offset)), 90_000), groups);
                    } else {
                        settle(groups, offset);
                    }
                }
                groups.round();
            }
            try (MachineView view = machine.openView()) {
                mostBlocked =
                        Math.max(mostBlocked, view.group("g").orElseThrow().blocked());
            }
        }
        stoppedByOrders = IntStream.range(0, seen.size())
                .filter(offset -> checker.matches(offset) && !isOrder(offset) && !checker.isSettled(offset))
                .boxed()
                .toList();
    }

    private boolean isOrder(int offset) {
        return seen.get(offset).table().equals("orders");
    }

    /** Returns whether a message came. */
    private boolean receiveNext(SteppedGroups groups, int max) {
        receipts.clear();
        receive(groups, max, OptionalLong.empty(), 1 << 20, false);
        for (int i = 0; i < 20 && !asked.isEmpty(); i++) {
            groups.round();
            check();
        }
        return !receipts.isEmpty();
    }

    private void raiseLevel() {
        log.submit(List.of(new Command.RaiseFeatureLevel(Feature.LATEST_LEVEL))).join();
    }

    private void step(Random random, KeyedEvents events, SteppedGroups groups) {
        int dice = random.nextInt(100);
        nanos.addAndGet(1_000_000L * random.nextInt(20));
        if (mortal) {
            takeWhatIsOnItsWay(groups);
        }
        if (changes && random.nextInt(20) == 0) {
            changeGroup(random, groups);
        } else if (trims && random.nextInt(25) == 0) {
            trim(random);
        } else if (live && dice >= 80 && random.nextInt(4) > 0) {
            settle(random, groups);
        } else if (dice < 20 && live) {
            var append = groups.service()
                    .delivery()
                    .sourceLog()
                    .append(events.next(1 + random.nextInt(4)), log.leadership().term());
            takeWhatIsOnItsWay(groups);
            assertThat(append).isCompleted();
        } else if (dice < 20) {
            events.append(1 + random.nextInt(12));
        } else if (carries && dice >= 45 && dice < 70) {
            receiveWithAcks(random, groups);
        } else if (dice < 55) {
            int max = 1 + random.nextInt(random.nextInt(4) == 0 ? 30 : 4);
            boolean none = random.nextInt(10) == 0 && !mortal;
            OptionalLong visibility = none ? OptionalLong.of(0) : OptionalLong.empty();
            receive(groups, max, visibility, random.nextInt(5) == 0 ? 40 : 1 << 20, random.nextInt(40) == 0);
        } else if (dice < 80) {
            settle(random, groups);
        } else if (dice < 92) {
            releaseMessages(random, groups);
        } else if (dice < 96) {
            log.advance(random.nextInt(4) == 0 ? 40_000 : 1_000);
        } else if (dice < 98) {
            log.lead(false);
            groups.round();
            log.lead(true);
        } else {
            var unused = groups.service().extend("g", pick(random, receipts), 5_000, ReceiptRule.GROUP);
        }
        if (mortal) {
            handleDeadLetters(random.nextInt(6) == 0, random.nextInt(25) == 0);
        }
        groups.round();
        check();
    }

    private void trim(Random random) {
        long bytes = 1_000L + random.nextInt(20_000);
        log.submit(List.of(
                        new RetentionCommand.SetRetention(1, new Retention(0, bytes, 0)),
                        new RetentionCommand.Trim(1, 1 + random.nextInt(5))))
                .join();
        try (MachineView view = machine.openView()) {
            checker.trimmed((int) view.stream(1).orElseThrow().earliest());
        }
    }

    /** Earlier grants, before dead letters are made or redriven. */
    private void takeWhatIsOnItsWay(SteppedGroups groups) {
        for (int i = 0; i < 3; i++) {
            groups.round();
            check();
        }
    }

    /** Does the work of the leader task, and of operators. */
    private void handleDeadLetters(boolean buries, boolean putsBack) {
        if (buries) {
            ExhaustedMessages.moveToDeadLetters(log, "g");
        }
        noteDeadLetters();
        if (putsBack) {
            // The service would refuse a late truncate, whose order the machine must keep all the same.
            long[] numbers = dead.keySet().stream().mapToLong(Long::longValue).toArray();
            log.submit(List.of(new DeadLetterCommand.Redrive(1, 1, numbers))).join();
            dead.values().forEach(checker::putBack);
            putBack += dead.size();
            dead.clear();
        }
    }

    private void noteDeadLetters() {
        try (MachineView view = machine.openView()) {
            for (DeadLetter deadLetter : view.deadLetters().kept(view.group("g").orElseThrow(), 0, Integer.MAX_VALUE)) {
                int offset = Math.toIntExact(deadLetter.offset());
                if (dead.put(deadLetter.number(), offset) == null) {
                    deaths++;
                    checker.died(offset);
                    receipts.remove(offset);
                }
            }
        }
    }

    private void changeGroup(Random random, SteppedGroups groups) {
        int dice = random.nextInt(12);
        if (dice == 0 && !seen.isEmpty()) {
            // Let the grants in flight arrive before the seek.
            groups.round();
            check();
            int to = random.nextInt(seen.size());
            groups.service().seek("g", new StartPosition.AtOffset(to), false).join();
            checker.sought(to);
            receipts.clear();
        } else if (dice < 6) {
            change(groups, new GroupChange.Builder().paused(random.nextBoolean()));
        } else {
            changeFilter(groups, FILTERS.get(random.nextInt(FILTERS.size())));
        }
    }

    private void changeFilter(SteppedGroups groups, EventFilter filter) {
        takeWhatIsOnItsWay(groups);
        change(groups, new GroupChange.Builder().filter(filter));
        checker.filterChanged(event -> filter.tables().contains("public." + event.table())
                && (!event.truncate() || filter.actions().contains("truncate")));
    }

    private static void change(SteppedGroups groups, GroupChange.Builder change) {
        groups.service().update("g", change.build()).join();
    }

    private void receive(SteppedGroups groups, int max, OptionalLong visibility, long maxBytes, boolean lostAnswer) {
        CompletableFuture<ReceiveResult> response =
                groups.service().receive(new ReceiveRequest("g", max, live ? 200 : 0, visibility, maxBytes));
        if (lostAnswer) {
            log.hold();
            groups.round();
            log.release(false);
            log.stopHolding();
        }
        asked.add(response);
    }

    private void receiveWithAcks(Random random, SteppedGroups groups) {
        takeWhatIsOnItsWay(groups);
        boolean all = random.nextBoolean();
        List<Integer> offsets = receipts.keySet().stream()
                .sorted()
                .filter(offset -> all || random.nextBoolean())
                .toList();
        ReceiveRequest request = new ReceiveRequest(
                "g", 1 + random.nextInt(30), 0, OptionalLong.empty(), 1 << 20, true, Optional.empty());
        CompletableFuture<ReceiveResult> response = groups.service()
                .receive(request, offsets.stream().map(receipts::remove).toList());
        groups.round();
        if (mortal) {
            // An empty response waits until the exhausted messages are dead letters.
            handleDeadLetters(true, false);
        }
        await(response, groups);
        for (int i = 0; i < offsets.size(); i++) {
            if (response.join().ackResults().get(i) == ItemOutcome.OK) {
                checker.settled(offsets.get(i));
            }
        }
        asked.add(response);
        // The judge must see this response before the step redrives a dead letter.
        check();
    }

    private static List<String> pick(Random random, Map<Integer, String> from) {
        List<String> all = new ArrayList<>();
        new TreeSet<>(from.keySet()).forEach(offset -> {
            if (random.nextInt(3) == 0) {
                all.add(from.getOrDefault(offset, ""));
            }
        });
        return all;
    }

    private void settle(Random random, SteppedGroups groups) {
        for (int offset : new TreeSet<>(receipts.keySet())) {
            if (random.nextInt(2) == 0) {
                settle(groups, offset);
            }
        }
    }

    private void settle(SteppedGroups groups, int offset) {
        CompletableFuture<ReceiptResults> response =
                groups.service().ack("g", List.of(receipts.getOrDefault(offset, "")));
        await(response, groups);
        if (response.join().results().get(0) == ItemOutcome.OK) {
            checker.settled(offset);
        }
        receipts.remove(offset);
    }

    /** The acknowledgements of a busy group wait for its next round. */
    private void await(CompletableFuture<?> response, SteppedGroups groups) {
        for (int i = 0; i < 100 && !response.isDone(); i++) {
            nanos.addAndGet(1_000_000);
            groups.round();
        }
        assertThat(response).isDone();
    }

    private void releaseMessages(Random random, SteppedGroups groups) {
        CompletableFuture<ReceiptResults> unused =
                groups.service().nack("g", pick(random, receipts), random.nextBoolean() ? 0 : 3_000);
    }

    private void check() {
        for (Iterator<CompletableFuture<ReceiveResult>> i = asked.iterator(); i.hasNext(); ) {
            CompletableFuture<ReceiveResult> response = i.next();
            if (response.isDone()) {
                i.remove();
                if (!response.isCompletedExceptionally()) {
                    note(response.join().deliveries());
                    checkLanes(response.join());
                }
            }
        }
    }

    /** The consumer loops and webhooks handle lanes at the same time. */
    private void checkLanes(ReceiveResult response) {
        int[] lanes = response.lanes();
        List<KeyedEvents.Seen> events = response.deliveries().stream()
                .map(message -> seen.get((int) message.event().offset()))
                .toList();
        for (int later = 0; later < lanes.length; later++) {
            for (int earlier = 0; earlier < later; earlier++) {
                if (events.get(earlier).holdsBack(events.get(later))) {
                    assertThat(lanes[later]).as("lanes of %s", events).isEqualTo(lanes[earlier]);
                }
            }
        }
    }

    private void note(List<DeliveredMessage> deliveries) {
        checker.check(deliveries.stream()
                .map(delivery -> (int) delivery.event().offset())
                .toList());
        deliveries.forEach(delivery -> receipts.put((int) delivery.event().offset(), delivery.receipt()));
    }

    /** Everything comes in the end, without time passing: what is free is handed out. */
    private void drain(SteppedGroups groups) {
        log.advance(100_000);
        if (mortal) {
            takeWhatIsOnItsWay(groups);
            log.advance(100_000);
            handleDeadLetters(true, true);
        }
        int rounds = 0;
        while (rounds < 100_000) {
            if (!receiveNext(groups, 50)) {
                return;
            }
            for (int offset : new TreeSet<>(receipts.keySet())) {
                settle(groups, offset);
            }
            groups.round();
            rounds++;
        }
    }
}
