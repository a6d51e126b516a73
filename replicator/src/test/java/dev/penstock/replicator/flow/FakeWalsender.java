package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.RowReader;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceServer;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.feed.SourceSession.TimelineSwitch;
import dev.penstock.replicator.pgoutput.PgOutputBytes;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TablePattern;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Fake Postgres that consists of its WAL: creates transactions from a seed, remembers the expected events, and sends
 * raw pgoutput to the reader of its slot, from the confirmed position on. Forgets confirmed changes, so that a change
 * confirmed too early is lost for good.
 */
final class FakeWalsender {

    static final String SLOT = "s";
    static final String PUBLICATION = "p";

    private final SplittableRandom random;
    private final Consumer<Lsn> confirmations;
    final FakeWal wal;
    private long created;
    private long confirmed;
    private @Nullable Feed reader;
    private String readerName = "";
    /** Ends of the earlier timelines. */
    private final List<TimelineSwitch> switches = new ArrayList<>();

    /** Published tables. */
    final List<String> publishedTables = new ArrayList<>();

    /** True while it sends no changes, as if it waited for a standby. */
    boolean holdsBack;

    /** Fault of the next change, which it cannot send. */
    @Nullable
    SourceFault unsendable;

    /** True while it sends nothing at all, as if it decoded unpublished changes. */
    boolean silent;

    /** True while no other connection gets a response. */
    boolean gone;

    /** Reported state of its walsender. */
    SourceProbe.WalSender sender = new SourceProbe.WalSender(1, "Activity/WalSenderMain", List.of());

    /** True while another server responds, which is in recovery and has no slot. */
    boolean standby;

    /** True while the server from before the first promotion responds. */
    boolean former;

    /** True if another reader moves the slot just before its next stream. */
    boolean overtaken;

    /** True for a restored server without its history files. */
    boolean lacksHistory;

    int reconnects;
    boolean migrates;
    /** Number of waits for the next arrival. */
    int waits;

    int resentTransactions;

    /** Refuses one connection in twenty. */
    boolean isSometimesAway = true;

    /** @param confirmations receives each confirmed position before it takes effect */
    FakeWalsender(SplittableRandom random, Consumer<Lsn> confirmations) {
        this.random = random;
        this.confirmations = confirmations;
        this.wal = new FakeWal(random);
    }

    FakeRows rows() {
        return wal.rows;
    }

    /** Expected log, one line per event, with positions. */
    List<String> expected() {
        return wal.expected;
    }

    boolean isRead() {
        return reader != null;
    }

    Lsn confirmed() {
        return new Lsn(confirmed);
    }

    Lsn end() {
        return new Lsn(wal.end());
    }

    void commitSomething() {
        wal.commitSomething();
    }

    /** Commits the message of a backfill that no source here runs. */
    void markForAnother() {
        wal.mark("7:0:lost");
    }

    void cut() {
        if (reader != null) {
            reader.broken = true;
            reader = null;
        }
    }

    /** Moves the slot to the end of the WAL, as another reader would. */
    void advanceSlot() {
        cut();
        wal.advance();
        confirmed = wal.end();
    }

    /** Crashes: the last confirmations may be lost, since slots are written only when created and at checkpoints. */
    void crash(long confirmedAtCheckpoint) {
        cut();
        confirmed = Math.min(confirmed, Math.max(created, confirmedAtCheckpoint));
    }

    /** Promotes a standby that has everything; its slot, synchronized at intervals, may be behind. */
    void promote(long confirmedWhenSynchronised) {
        crash(confirmedWhenSynchronised);
        switches.add(new TimelineSwitch(switches.size() + 1, new Lsn(wal.end())));
    }

    /** Server as one node reaches it. */
    SourceServer serverFor(String applicationName) {
        return new SourceServer() {
            @Override
            public SourceSession connect() throws SourceFault {
                if (random.nextInt(20) == 0 && isSometimesAway) {
                    throw new SourceFault.Retry("unreachable", "the fake server is away");
                }
                return new Session(applicationName);
            }

            @Override
            public SourceSession connectAsReader(Predicate<String> isPredecessor) throws SourceFault {
                SourceSession session = connect();
                if (reader != null && isPredecessor.test(readerName)) {
                    cut();
                }
                return session;
            }

            @Override
            public RowReader rows() {
                return wal.rows.reader(wal::nextXid, wal::mark);
            }

            @Override
            public SourceProbe probe() {
                return new Probe();
            }

            @Override
            public void abort() {}
        };
    }

    private final class Probe implements SourceProbe {
        @Override
        public Health health() throws SourceFault {
            if (gone) {
                throw new SourceFault.Retry("unreachable", "the fake server is gone");
            }
            return new Health(
                    OptionalLong.of(99),
                    new Lsn(wal.end()),
                    standby,
                    Optional.empty(),
                    wal.end() - confirmed,
                    -1,
                    sender);
        }

        @Override
        public Optional<CatalogView> tables(Set<Integer> oids, boolean onlyIfAltered) {
            return Optional.empty();
        }

        @Override
        public CommitsEnd commitsEnd() {
            return new CommitsEnd(new Lsn(wal.end()), standby, Instant.EPOCH);
        }

        @Override
        public boolean mark(String content) {
            return false;
        }

        @Override
        public Coverage coverage(Set<String> known, List<TablePattern> patterns) {
            return new Coverage(publishedTables, List.of());
        }

        @Override
        public void close() {}
    }

    private final class Session implements SourceSession {
        private final String applicationName;
        private @Nullable Feed feed;

        Session(String applicationName) {
            this.applicationName = applicationName;
        }

        @Override
        public ServerFacts identify() {
            return new ServerFacts("shop", 18, "4711", former ? 1 : switches.size() + 1, new Lsn(wal.end()), standby);
        }

        @Override
        public Optional<SlotFacts> slot() {
            return wal.slotExists && !standby
                    ? Optional.of(
                            new SlotFacts("pgoutput", "shop", false, new Lsn(confirmed), "", reader == null ? 0 : 1))
                    : Optional.empty();
        }

        @Override
        public OptionalLong publicationOid() {
            return OptionalLong.of(99);
        }

        @Override
        public void createPublication(List<String> tables) {
            throw new AssertionError("expected no publication to be created, it exists");
        }

        @Override
        public Lsn createSlot() {
            if (wal.slotExists) {
                throw new AssertionError("expected the slot to be created once");
            }
            wal.slotExists = true;
            created = wal.end();
            confirmed = wal.end();
            return new Lsn(wal.end());
        }

        @Override
        public void dropSlot() {
            throw new UnsupportedOperationException("nobody accepts a gap here");
        }

        @Override
        public List<String> publishedTables() {
            return List.of();
        }

        @Override
        public List<TimelineSwitch> timelineHistory(int timeline) throws SourceFault {
            if (lacksHistory) {
                throw new SourceFault.Retry("timeline_history_missing", "the fake server has no such file");
            }
            return List.copyOf(switches.subList(0, timeline - 1));
        }

        @Override
        public Optional<SlotHolder> slotHolder() {
            return reader == null ? Optional.empty() : Optional.of(new SlotHolder(1, readerName));
        }

        @Override
        public SlotUse slotUse() {
            return new SlotUse(false, OptionalLong.empty(), List.of());
        }

        @Override
        public void terminate(SlotHolder holder) {
            cut();
        }

        @Override
        public ChangeFeed stream(Lsn from) throws SourceFault {
            if (reader != null) {
                throw new SourceFault.SlotBusy(Failure.of("the fake slot is busy"), new IllegalStateException("55006"));
            }
            if (overtaken) {
                overtaken = false;
                advanceSlot();
            }
            reconnects++;
            Feed opened = new Feed(Math.max(from.value(), confirmed));
            feed = opened;
            reader = opened;
            readerName = applicationName;
            return opened;
        }

        @Override
        public Snapshot awaitSeen(int xid, long nanos) {
            return Snapshot.parse("2147483648:2147483648:");
        }

        @Override
        public CatalogView describe(Set<Integer> oids, List<Relation.Column> announced) {
            return new CatalogView(Snapshot.parse("1:1:"), Lsn.ZERO, 0, 1, Map.of(), FakeWal.TYPES, Map.of());
        }

        @Override
        public Optional<KeyFacts> keys(Relation relation) {
            return Optional.of(new KeyFacts(List.of("id"), false));
        }

        @Override
        public Shapes shapes(Collection<Integer> tables, Collection<Integer> types) {
            return new Shapes(awaitSeen(0, 0), "");
        }

        @Override
        public Map<Integer, NamedTable> names(Collection<Integer> oids) {
            return Map.of();
        }

        @Override
        public Map<Integer, TypeDefinition> types(Collection<Integer> oids) {
            return new HashMap<>();
        }

        @Override
        public void close() {
            if (feed != null) {
                feed.broken = true;
                // The server notices at once or later.
                if (reader == feed && random.nextBoolean()) {
                    reader = null;
                }
            }
        }
    }

    private final class Feed implements ChangeFeed {
        private final Set<Integer> announced = new HashSet<>();
        private List<Relation.Column> columns = FakeWal.COLUMNS;
        private int item;
        private int message;
        private long sentTo;
        private long writtenByClient;
        private boolean broken;
        private byte[] current = {};
        private boolean keepaliveWanted;
        /** True after an empty transaction: a server then reports its position. */
        private boolean afterNothing;

        private boolean afterKeepalive;

        Feed(long from) {
            this.sentTo = from;
            while (item < wal.items.size() && wal.items.get(item).commitLsn() < from) {
                item++;
            }
        }

        @Override
        public Arrival poll() throws SourceFault {
            if (broken) {
                throw new SourceFault.Retry("connection_lost", "the fake connection broke");
            }
            if (silent) {
                return Arrival.NOTHING;
            }
            if (holdsBack) {
                return keepaliveWanted ? keepalive() : Arrival.NOTHING;
            }
            if (random.nextInt(8) == 0 || (afterNothing && random.nextBoolean())) {
                return keepalive();
            }
            if (item == wal.items.size()) {
                sentTo = Math.max(sentTo, wal.end());
                boolean behind = writtenByClient < sentTo;
                return keepaliveWanted || (behind && random.nextInt(3) == 0) ? keepalive() : Arrival.NOTHING;
            }
            if (random.nextInt(afterKeepalive ? 2 : 6) == 0) {
                return Arrival.NOTHING;
            }
            afterKeepalive = false;
            if (unsendable != null && message > 0) {
                throw unsendable;
            }
            FakeWal.Item sending = wal.items.get(item);
            byte[] next = sending.messages().get(message);
            current = announcement(next);
            if (current.length > 0) {
                return Arrival.DATA;
            }
            current = next;
            message++;
            if (message == sending.messages().size()) {
                afterNothing = message == 2;
                item++;
                message = 0;
                sentTo = sending.endLsn();
            }
            return Arrival.DATA;
        }

        @Override
        public void onArrival(Runnable arrived) {
            waits++;
        }

        /** Relation message that has to precede the row; may be empty. */
        private byte[] announcement(byte[] next) {
            if ("IUDT".indexOf(next[0]) < 0) {
                return new byte[0];
            }
            if (migrates && !columns.equals(FakeWal.columnsAt(item, message))) {
                columns = FakeWal.columnsAt(item, message);
                announced.clear();
            }
            for (int table = 0; table < FakeWal.TABLES; table++) {
                if (announced.add(FakeWal.FIRST_OID + table)) {
                    return PgOutputBytes.relation(FakeWal.FIRST_OID + table, "t", "t" + table, 'd', columns);
                }
            }
            if (random.nextInt(50) == 0) {
                announced.remove(FakeWal.FIRST_OID + random.nextInt(FakeWal.TABLES));
            }
            return new byte[0];
        }

        private Arrival keepalive() {
            keepaliveWanted = false;
            afterNothing = false;
            afterKeepalive = true;
            return Arrival.KEEPALIVE;
        }

        @Override
        public byte[] bytes() {
            return current;
        }

        @Override
        public int start() {
            return 0;
        }

        @Override
        public int end() {
            return current.length;
        }

        @Override
        public long sendMicros() {
            return wal.commitMicros();
        }

        /** Position before the commit of an unfinished transaction, else the end of the sent WAL. */
        @Override
        public Lsn walEnd() {
            return new Lsn(message > 0 ? wal.items.get(item).commitLsn() - 1 : sentTo);
        }

        @Override
        public boolean replyRequested() {
            return random.nextInt(4) == 0;
        }

        @Override
        public void sendStatus(Lsn written, Lsn flushed, boolean ping) {
            if (broken) {
                return;
            }
            confirmations.accept(flushed);
            keepaliveWanted |= ping;
            writtenByClient = written.value();
            if (flushed.value() < confirmed) {
                // Postgres ignores it, but it reveals a bug of the client.
                return;
            }
            confirmed = flushed.value();
        }
    }
}
