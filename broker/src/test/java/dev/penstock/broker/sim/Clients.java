package dev.penstock.broker.sim;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiptHandles;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.replicator.flow.SimulatedSource;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupConfig.Mode;
import dev.penstock.storage.model.GroupConfig.Ordering;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What all consumers together saw and were told, and what must hold of it. Knows receipts, events and answers only. */
final class Clients {

    record Group(String name, StartPosition start, GroupConfig config) {}

    private record Place(int group, long generation, long offset) {}

    private static final List<String> NONE = List.of();
    private static final StartPosition EARLIEST = new StartPosition.Earliest();

    static final Group JOBS = new Group("jobs", EARLIEST, queue(Ordering.NONE, 0, 0));
    private static final List<Group> ALL = List.of(
            group("all", NONE, NONE),
            new Group("new", new StartPosition.Latest(), config(Ordering.NONE, Mode.CHANGES, 0, NONE, NONE)),
            group("one-table", List.of("t.t0"), NONE),
            new Group(
                    "some",
                    EARLIEST,
                    where(
                            "record.id > 3",
                            config(
                                    Ordering.NONE,
                                    Mode.CHANGES,
                                    0,
                                    List.of("t.t1", "t.t2"),
                                    List.of("insert", "update")))),
            group("schema", List.of("t.*"), List.of("truncate", "message", "delete")),
            new Group(
                    "late",
                    new StartPosition.AtOffset(30),
                    config(Ordering.NONE, Mode.CHANGES, 0, NONE, List.of("update"))),
            new Group("mortal", EARLIEST, config(Ordering.NONE, Mode.CHANGES, 2, List.of("t.t0", "t.t1"), NONE)),
            new Group("rows", EARLIEST, config(Ordering.NONE, Mode.ROWS, 0, NONE, NONE)),
            new Group("keyed", EARLIEST, config(Ordering.KEY, Mode.CHANGES, 0, NONE, NONE)),
            new Group(
                    "keyed-some",
                    EARLIEST,
                    config(Ordering.KEY, Mode.CHANGES, 0, List.of("t.t1", "t.t2"), List.of("insert", "update"))),
            new Group("keyed-mortal", EARLIEST, config(Ordering.KEY, Mode.CHANGES, 2, List.of("t.t0", "t.t1"), NONE)),
            new Group(
                    "keyed-rows",
                    EARLIEST,
                    where("record.id > 1", config(Ordering.KEY, Mode.ROWS, 0, List.of("t.*"), NONE))),
            new Group("by-customer", EARLIEST, byCustomer(Mode.CHANGES, 0)),
            new Group("by-customer-mortal", EARLIEST, byCustomer(Mode.CHANGES, 2)),
            new Group("by-customer-rows", EARLIEST, byCustomer(Mode.ROWS, 0)),
            new Group("holder", EARLIEST, holding(config(Ordering.NONE, Mode.CHANGES, 0, List.of("t.t0"), NONE))),
            JOBS,
            new Group("lane", EARLIEST, queue(Ordering.KEY, 3, 400)));

    /** With a consumer of its own, which is faster than the source. */
    static final Group FOLLOWED = group("followed", List.of("t.t0", "t.t1"), NONE);

    /** Those of the {@link RepeatingConsumer}s. They hold the log, because a trimmed message reaches no handler. */
    static final List<Group> OF_REPEATING = List.of(
            ofRepeating("again-failing", Ordering.NONE, FilterModel.FAILING, 0),
            ofRepeating("again-keyed", Ordering.KEY, "", 0),
            ofRepeating("again-keyed-failing", Ordering.KEY, FilterModel.FAILING, 12),
            ofRepeating("again-limited", Ordering.NONE, "", 5));

    /** So many of them there are with each seed. */
    private static final int CAST = 7;

    private static final int CAST_BESIDE_REPEATING = 1;

    final List<Group> groups;

    private static Group group(String name, List<String> tables, List<String> actions) {
        return new Group(name, EARLIEST, config(Ordering.NONE, Mode.CHANGES, 0, tables, actions));
    }

    private static GroupConfig config(
            Ordering ordering, Mode mode, int maxDeliveries, List<String> tables, List<String> actions) {
        return new GroupConfig.Builder()
                .maxDeliveries(maxDeliveries)
                .ordering(ordering)
                .mode(mode)
                .tables(tables)
                .actions(actions)
                .build();
    }

    private static GroupConfig where(String expression, GroupConfig config) {
        return new GroupChange.Builder()
                .filter(new EventFilter(
                        config.filter().tables(), config.filter().actions(), expression))
                .build()
                .applyTo(config);
    }

    /** Of two tables; a third one is ordered by row. */
    private static GroupConfig byCustomer(Mode mode, int maxDeliveries) {
        GroupConfig usual = config(Ordering.KEY, mode, maxDeliveries, List.of("t.*"), NONE);
        return new GroupConfig(
                usual.visibilityMillis(),
                usual.maxDeliveries(),
                usual.ordering(),
                usual.mode(),
                usual.filter(),
                0,
                0,
                false,
                Optional.empty(),
                "",
                new TreeMap<>(Map.of("t.t0", List.of("c"), "t.t1", List.of("c"))));
    }

    private static GroupConfig holding(GroupConfig config) {
        return new GroupChange.Builder().hold(true).build().applyTo(config);
    }

    private static Group ofRepeating(String name, Ordering ordering, String where, int maxInFlight) {
        GroupConfig rows = config(ordering, Mode.CHANGES, 0, List.of("t.*"), List.of("insert", "update"));
        SettingValues limit = SettingValues.read(
                GroupSettings.ALL, new ObjectMapper().valueToTree(Map.of("max_in_flight", maxInFlight)));
        TaggedFields settings =
                new SettingCodec(() -> Feature.LATEST_LEVEL, Optional.empty()).change(limit, name, TaggedFields.NONE);
        return new Group(
                name,
                EARLIEST,
                holding(where(where, rows)).withSettings(maxInFlight > 0 ? settings : TaggedFields.NONE));
    }

    private static GroupConfig queue(Ordering ordering, int maxDeliveries, long delayMillis) {
        return new GroupChange.Builder()
                .queue(new QueueConfig(QueueConfig.MAX_MESSAGE_BYTES, QueueConfig.MIN_RETENTION_MILLIS, false))
                .delayMillis(delayMillis)
                .build()
                .applyTo(config(ordering, Mode.CHANGES, maxDeliveries, NONE, NONE));
    }

    private static List<Group> cast(World world) {
        List<Group> cast = new ArrayList<>(ALL);
        while (cast.size() > (world.repeating ? CAST_BESIDE_REPEATING : CAST)) {
            cast.remove(world.below(cast.size()));
        }
        return List.copyOf(cast);
    }

    private final World world;
    private final History history;
    private final ReceiptHandles receiptHandles;
    /** Index of the grant by which a message reached a client last. */
    private final Map<Place, Long> delivered = new HashMap<>();
    /** Index of the entry by which the first client was told that a message is settled. */
    private final Map<Place, Long> acked = new HashMap<>();

    private final Set<Long> visibilities = new HashSet<>();
    /** Below these all are taken, from the one on that was wanted. */
    private final Map<Long, Long> nextVisibilities = new HashMap<>();

    Clients(World world, History history, ReceiptHandles receiptHandles) {
        this.world = world;
        this.history = history;
        this.receiptHandles = receiptHandles;
        this.groups = cast(world);
    }

    /** In calm times those that are not done yet. */
    List<Group> toReceive() {
        List<Group> behind = world.rough
                ? List.of()
                : groups.stream()
                        .filter(group -> history.isBehind(group.name()))
                        .toList();
        return behind.isEmpty() ? groups : behind;
    }

    /** Whose messages die, if there is one. */
    Optional<Group> mortal() {
        List<Group> mortal = groups.stream()
                .filter(group -> group.config().maxDeliveries() > 0)
                .toList();
        return mortal.isEmpty() ? Optional.empty() : Optional.of(world.oneOf(mortal));
    }

    /** Another one for each receive, so that every grant can be told from every other. */
    long nextVisibilityMillis() {
        long millis =
                world.rough && world.random.nextBoolean() ? 100 + world.below(800) : 1_000L * (1 + world.below(4));
        long free = nextVisibilities.getOrDefault(millis, millis);
        while (!visibilities.add(free)) {
            free++;
        }
        nextVisibilities.put(millis, free + 1);
        return free;
    }

    /** A message has reached a client. */
    void delivered(DeliveredMessage delivery) {
        ReceiptHandles.Opened opened = receiptHandles.open(delivery.receipt()).orElseThrow();
        LeaseRef lease = opened.lease();
        Place place = new Place(opened.groupId(), opened.generation(), lease.offset());
        compareWithSource(delivery);
        GroupLedger ledger = history.group(opened.groupId()).orElse(null);
        if (ledger != null && ledger.generation() == opened.generation()) {
            HolderLedger.Delivered known = ledger.delivered(lease);
            if (known == null || known.count() != delivery.deliveryCount()) {
                throw new AssertionError(place + " reached a client by " + lease + " as delivery "
                        + delivery.deliveryCount() + ", but the log says " + known);
            }
        }
        world.note(lease.hashCode() * 31L + opened.groupId());
        delivered.merge(place, lease.leaseIndex(), Math::max);
        check(place);
    }

    private void compareWithSource(DeliveredMessage delivery) {
        String line = history.stream().line(delivery.event().offset());
        String what = delivery.event().action().word()
                + (delivery.event().table().isEmpty()
                        ? ""
                        : " " + delivery.event().schema() + "."
                                + delivery.event().table());
        String json = SimulatedSource.asSent(new String(delivery.event().json(), StandardCharsets.UTF_8));
        int record = line.indexOf(" {");
        int was = line.indexOf(" was=");
        boolean same = line.contains(", " + delivery.event().commitLsn() + ", ")
                && line.contains(") " + what)
                && (record < 0 || json.contains(line.substring(record + 1, was < 0 ? line.length() : was)))
                && json.contains("\"" + SimulatedSource.NAME + "\"");
        if (!same) {
            throw new AssertionError("expected the event " + line + ", but a client got " + json);
        }
    }

    /** A client was told OK for its ack. */
    void acked(String receipt, long index) {
        ReceiptHandles.Opened opened = receiptHandles.open(receipt).orElseThrow();
        Place place =
                new Place(opened.groupId(), opened.generation(), opened.lease().offset());
        world.note(place.hashCode() * 31L + index);
        acked.merge(place, index, Math::min);
        check(place);
        history.group(place.group())
                .filter(group -> group.generation() == place.generation())
                .ifPresent(group -> group.deaths.checkDone(opened.lease()));
    }

    /** Granted after it was settled, in the order of the log. */
    private void check(Place place) {
        Long grantedAt = delivered.get(place);
        Long ackedAt = acked.get(place);
        long putBackAt = history.group(place.group())
                .map(group -> group.deaths.putBackAt(place.offset()))
                .orElse(-1L);
        if (grantedAt != null && ackedAt != null && grantedAt > ackedAt && ackedAt > putBackAt) {
            throw new AssertionError(place + " was delivered by the entry at " + grantedAt
                    + ", but a client had been told that it is acked at " + ackedAt);
        }
    }

    /** Whatever a client was told is settled must be so in the log. */
    void checkAcks() {
        acked.forEach((place, index) -> history.group(place.group())
                .filter(group -> group.generation() == place.generation())
                .filter(group -> index > group.deaths.putBackAt(place.offset()))
                .ifPresent(group -> {
                    if (!group.isGone(place.offset())) {
                        throw new AssertionError(place + " was acked OK at " + index + ", but is not settled");
                    }
                }));
    }
}
