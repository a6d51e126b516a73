package dev.penstock.replicator.flow;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.Lsn;
import java.time.Clock;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Consumer;

/** Fake Postgres and its readers, for simulations outside of this package. */
public final class SimulatedSource {

    public static final String NAME = "main";

    private final SplittableRandom random;
    private final FakeWalsender walsender;

    /** @param confirmations receives each confirmed position before it takes effect */
    public SimulatedSource(SplittableRandom random, Consumer<Lsn> confirmations) {
        this.random = random;
        this.walsender = new FakeWalsender(random.split(), confirmations);
    }

    public void commitSomething() {
        walsender.commitSomething();
    }

    /** Expected log, one line per event, with positions. */
    public List<String> expected() {
        return walsender.expected();
    }

    /** Sabotage: a backfill returns old rows as the latest ones. */
    public void lieAboutRows() {
        walsender.rows().lies = true;
    }

    /** Checks rows of a backfill that the log has received, and expects them at that position from now on. */
    public void reported(int at, List<String> rows) {
        walsender.rows().reported(walsender.expected(), at, rows);
    }

    /** Checks that the log has the whole table. */
    public void requireComplete(String table) {
        walsender.rows().requireComplete(walsender.expected(), table);
    }

    public static String line(ChangeEvent event) {
        return event.position() + " " + asSent(EventText.line(event));
    }

    /** Leaves out the mark of an ignored delay, which the source does not send. */
    public static String asSent(String event) {
        return event.contains("ignored_delay") ? event.replaceFirst(",\"ignored_delay\":\"[^\"]*\"", "") : event;
    }

    public Lsn confirmed() {
        return walsender.confirmed();
    }

    public Lsn end() {
        return walsender.end();
    }

    public int reconnects() {
        return walsender.reconnects;
    }

    /** Cuts the connection, also within a transaction. */
    public void cut() {
        walsender.cut();
    }

    /** @param confirmedAtCheckpoint confirmed position that survives */
    public void crash(Lsn confirmedAtCheckpoint) {
        walsender.crash(confirmedAtCheckpoint.value());
    }

    /** Replicator of the leader of {@code term}, controlled step by step. */
    public Reader reader(ReplicatedLog log, String nodeId, long term) {
        SourceConfig config = new SourceConfig(
                NAME,
                "jdbc:none",
                "role",
                () -> "",
                FakeWalsender.SLOT,
                FakeWalsender.PUBLICATION,
                List.of(),
                "cluster",
                nodeId,
                new SourceConfig.Limits(
                        1 << 20,
                        50 + random.nextInt(400),
                        1 + random.nextInt(4),
                        random.nextInt(5),
                        1 + random.nextInt(1500),
                        15_000,
                        true),
                false,
                SettingValues.NONE);
        String name = ReaderName.of(config.clusterId(), nodeId, term).toString();
        return new Reader(new SourceLoop(
                config,
                log,
                walsender.serverFor(name),
                Runnable::run,
                Runnable::run,
                term,
                Clock.fixed(Instant.EPOCH, ZoneOffset.UTC),
                new Random(random.nextLong()),
                () -> {}));
    }

    /** Replicator of one leader. */
    public static final class Reader {
        private final SourceLoop loop;

        Reader(SourceLoop loop) {
            this.loop = loop;
        }

        /** Takes a step; returns the time until the next one, in nanoseconds. */
        public long step(long nowNanos) {
            return loop.step(nowNanos);
        }

        public void closing() {
            loop.closing();
        }

        public SourceStatus status() {
            return loop.status();
        }
    }
}
