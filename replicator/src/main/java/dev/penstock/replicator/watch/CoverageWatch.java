package dev.penstock.replicator.watch;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.feed.SourceSession.Coverage;
import dev.penstock.replicator.log.Outcomes;
import dev.penstock.replicator.log.ReplicatedLog;
import dev.penstock.storage.model.PublicationFacts;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TableFilter;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Checks at intervals which tables the publication has. A table that has left it, for example because it was dropped
 * and created again, is a loss without any other sign: its changes just do not arrive. The log has the published
 * tables, so that a new leader remembers them. One thread.
 */
public final class CoverageWatch {

    private static final Logger LOG = LoggerFactory.getLogger(CoverageWatch.class);
    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final long ALTERED_INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Interval per table: Postgres takes some 0.1 ms for one, which is less than two hundredths of the time. */
    private static final long NANOS_PER_TABLE = TimeUnit.MILLISECONDS.toNanos(7);

    /** Interval per table while somebody waits, so that requests cannot keep Postgres busy with many tables. */
    private static final long REQUESTED_NANOS_PER_TABLE = TimeUnit.MICROSECONDS.toNanos(300);

    /** The status names this many tables whose writes are refused; the log names all. */
    private static final int MOST_REFUSED = 3;

    public static final Coverage UNKNOWN = new Coverage(List.of(), List.of());

    private final SourceProbe probe;
    private final SourceConfig config;
    private final TableFilter wanted;
    private final ReplicatedLog log;
    private final Runnable wake;
    private final BackgroundProbe<Coverage> question;
    private final Interval pace = new Interval();
    private final CoverageRequests requests = new CoverageRequests();
    private boolean altered;
    private boolean hasTimedOut;
    private long askedNanos;
    /** Tables in the log at the time of the query. */
    private Set<String> reported = Set.of();

    private Coverage coverage = UNKNOWN;
    private final ReplacedTables replaced = new ReplacedTables();

    /** Sentence about operations that are not published; else empty. */
    private String leftOut = "";

    private String refusedWrites = "";

    public CoverageWatch(SourceProbe probe, Executor thread, SourceConfig config, ReplicatedLog log, Runnable wake) {
        this.probe = probe;
        this.question = new BackgroundProbe<>(thread, wake);
        this.config = config;
        this.wanted = new TableFilter(config.tables());
        this.log = log;
        this.wake = wake;
    }

    /** Schedules a check: columns that groups need may be gone. */
    public void altered() {
        altered = true;
    }

    /** Completes on the source's thread when its status has the result of a check that began later. From any thread. */
    public CompletableFuture<Void> refresh() {
        CompletableFuture<Void> done = requests.add();
        wake.run();
        return done;
    }

    /** The caller puts {@link #coverage} into the source's status before it calls this again. */
    public void check(long nowNanos) {
        if (!question.isOpen()) {
            requests.end();
            if (pace.isDue(intervalNanos(), nowNanos)) {
                ask(nowNanos);
            }
        }
        if (question.hasEnded()) {
            hasTimedOut = question.hasTimedOut();
            if (hasTimedOut) {
                requests.postpone();
            }
            question.take().ifPresent(this::take);
        }
        if (requests.areServed() && !question.isOpen()) {
            wake.run();
        }
    }

    private long intervalNanos() {
        int tables = coverage.tables().size();
        return requests.areWaiting()
                ? Math.max(hasTimedOut ? ALTERED_INTERVAL_NANOS : 0, tables * REQUESTED_NANOS_PER_TABLE)
                : Math.max(altered ? ALTERED_INTERVAL_NANOS : INTERVAL_NANOS, tables * NANOS_PER_TABLE);
    }

    /** Returns the time until a requested check may begin. The end of a query wakes the thread by itself. */
    public long restNanos(long nowNanos) {
        return requests.areWaiting() && !question.isOpen() ? askedNanos + intervalNanos() - nowNanos : Long.MAX_VALUE;
    }

    private void ask(long nowNanos) {
        altered = false;
        askedNanos = nowNanos;
        requests.begin();
        reported = Set.copyOf(log.publishedTables());
        Set<String> known = known();
        question.ask(() -> probe.coverage(known, wanted.patterns()));
    }

    private Set<String> known() {
        Set<String> known = new TreeSet<>(reported);
        if (reported.isEmpty()) {
            // Only at first: later an operator may have removed one of them.
            wanted.named().forEach(table -> known.add(table.text()));
        }
        return known;
    }

    private void take(Coverage found) {
        Set<String> known = known();
        // An operator may have removed a table since: written again it would be reported as missing again.
        Set<String> left = Set.copyOf(log.publishedTables());
        known.removeIf(table -> reported.contains(table) && !left.contains(table));
        known.addAll(found.tables());
        // What the publication had at first was left out on purpose. Whoever has added a table to it since probably
        // expects its changes.
        List<String> unnamed = found.publication().capture().unnamedTables();
        if (reported.isEmpty()) {
            known.addAll(unnamed);
        }
        Coverage now = found.withUncovered(
                unnamed.stream().filter(table -> !known.contains(table)).toList());
        if (!known.equals(left) && known.size() <= SourceState.MAX_TABLES) {
            // The reply does not matter: the next check reads the log's state.
            Outcomes.wake(log.recordTables(List.copyOf(known)), wake);
        }
        for (String table : now.uncovered()) {
            if (!coverage.uncovered().contains(table)) {
                LOG.warn(
                        "source {}: table {} exists, but its changes are not captured. If that is not intended, run penstock sources add-table",
                        config.name(),
                        table);
            }
        }
        String before = leftOut;
        leftOut = leftOut(now.publication());
        if (!leftOut.isEmpty() && !leftOut.equals(before)) {
            LOG.warn("source {}: {}", config.name(), leftOut);
        }
        for (String table : replaced.compare(now.oids(), log.backfills())) {
            LOG.warn("source {}: {}", config.name(), ReplacedTables.said(List.of(table)));
        }
        noteRefusedWrites(now.refusedWrites());
        coverage = now;
    }

    private void noteRefusedWrites(List<String> sentences) {
        Set<String> logged = Set.copyOf(coverage.refusedWrites());
        sentences.stream()
                .filter(sentence -> !logged.contains(sentence))
                .forEach(sentence -> LOG.warn("source {}: {}", config.name(), sentence));
        int others = sentences.size() - MOST_REFUSED;
        refusedWrites = sentences.stream().limit(MOST_REFUSED).collect(Collectors.joining("; "))
                + (others > 0 ? "; the leader's log names " + others + " more" : "");
    }

    public Coverage coverage() {
        return coverage;
    }

    private String leftOut(PublicationFacts publication) {
        List<String> operations = publication.leftOut();
        return operations.isEmpty()
                ? ""
                : "publication '" + config.publication() + "' leaves out " + String.join(", ", operations)
                        + ": consumers never receive these. "
                        + (publication.publishAll().isEmpty()
                                ? publication.obstacleToAllActions()
                                : "If that is not intended: "
                                        + publication.publishAll().getFirst());
    }

    /** What operators should know although changes arrive; else empty. */
    public String note() {
        return joined(refusedWrites, joined(leftOut, replaced.note()));
    }

    private static String joined(String one, String other) {
        return one.isEmpty() ? other : other.isEmpty() ? one : one + "; " + other;
    }
}
