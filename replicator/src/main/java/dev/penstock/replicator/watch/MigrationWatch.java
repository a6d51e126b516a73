package dev.penstock.replicator.watch;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.SourceProbe;
import dev.penstock.replicator.log.BatchAssembler;
import dev.penstock.replicator.log.VersionLog;
import dev.penstock.replicator.tasks.SourceTask;
import dev.penstock.replicator.versions.TableVersions;
import dev.penstock.replicator.versions.TableVersions.News;
import dev.penstock.storage.model.Lsn;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads the catalog at intervals, for the tables and migrations that no row has announced. It stores what it finds when the stream has
 * passed that moment, which a marker in the WAL tells. For one connection and one thread.
 */
public final class MigrationWatch implements SourceTask {

    /** A marker with this beginning never gets events. */
    public static final String QUIET_MARKER = "tables:";

    private static final String MARKER = "schema:";

    private static final long INTERVAL_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Postgres checks a table in some 20 microseconds, which is a fiftieth of this. */
    private static final long NANOS_PER_TABLE = TimeUnit.MILLISECONDS.toNanos(1);

    /** @param asked the oids of the tables that had versions when the view was read */
    private record Look(CatalogView view, Set<Integer> asked) {}

    private final SourceProbe probe;
    private final VersionLog log;
    private final TableVersions versions;
    private final BatchAssembler batches;
    private final CoverageRequests requests;
    private final LongConsumer onRequest;
    private final BackgroundProbe<Optional<Look>> reading;
    private final BackgroundProbe<Boolean> marking;
    private final Interval pace = new Interval();

    private Set<Integer> lastAsked = Set.of();
    private boolean isUpToDate;
    private long askedNanos;

    /** The look that the stream has yet to pass. */
    private @Nullable Look waiting;

    private boolean isPreviewed;

    /** The marker of that look; empty if none could be written. */
    private String marker = "";

    /** The requests that are being served end when the log has the version with this number. */
    private int awaitedNumber;

    /** @param onRequest gets the time when a look begins that somebody has asked for, as each wait for documents or timers does */
    public MigrationWatch(
            Probing probing,
            VersionLog log,
            TableVersions versions,
            BatchAssembler batches,
            LongConsumer onRequest,
            Runnable wake) {
        this.probe = probing.probe();
        this.requests = probing.requests();
        this.onRequest = onRequest;
        this.log = log;
        this.versions = versions;
        this.batches = batches;
        this.reading = new BackgroundProbe<>(probing.thread(), wake);
        this.marking = new BackgroundProbe<>(probing.thread(), wake);
    }

    /** What outlives a connection. */
    public record Probing(SourceProbe probe, Executor thread, CoverageRequests requests) {}

    @Override
    public void step(Lsn passed, long nowNanos) {
        if (!batches.mayCloseVersions()) {
            return;
        }
        takeMark();
        if (waiting != null && marker.isEmpty() && !waiting.view.walEnd().isAfter(passed)) {
            versions.store(waiting.view, waiting.asked, Optional.empty(), nowNanos);
            versions.storePreviews(waiting.view, nowNanos);
            waiting = null;
        }
        if (reading.isOpen()) {
            Optional<Optional<Look>> result = reading.take();
            isUpToDate &= result.isPresent() || reading.isOpen();
            result.ifPresent(look -> take(look, nowNanos));
        }
        if (!reading.isOpen() && requests.areServed() && log.tables().lastNumber() >= awaitedNumber) {
            requests.end();
        }
        boolean isFree = !reading.isOpen() && !marking.isOpen() && !requests.areServed();
        if (isFree
                && (requests.areWaiting()
                        || pace.isDue(Math.max(INTERVAL_NANOS, lastAsked.size() * NANOS_PER_TABLE), nowNanos))) {
            ask(nowNanos);
        }
    }

    private void ask(long nowNanos) {
        requests.begin();
        if (requests.areServed()) {
            onRequest.accept(nowNanos);
        }
        Set<Integer> asked = versions.oids();
        // A table that has come and gone since the last look has a version, but leaves the catalog as it was.
        boolean onlyIfAltered = isUpToDate && lastAsked.containsAll(asked);
        lastAsked = asked;
        askedNanos = nowNanos;
        isUpToDate = true;
        reading.ask(() -> probe.tables(asked, onlyIfAltered).map(view -> new Look(view, asked)));
    }

    private void take(Optional<Look> altered, long nowNanos) {
        boolean isBehind = waiting != null;
        if (altered.isPresent() && !isBehind) {
            mark(altered.get());
        }
        if (waiting != null && !isPreviewed && (isBehind || requests.areServed())) {
            versions.storePreviews(waiting.view, nowNanos);
            isPreviewed = true;
        }
        if (altered.isPresent() && isBehind) {
            versions.storePreviews(altered.get().view, nowNanos);
            isUpToDate &= !marker.isEmpty();
        }
        if (waiting == null && isUpToDate) {
            versions.foundUnchanged(askedNanos);
        }
        awaitedNumber = versions.lastNumber();
    }

    private void mark(Look look) {
        isUpToDate &= !versions.isOutdated(look.view, look.asked);
        News news = versions.compare(look.view, look.asked);
        if (news != News.NOTHING) {
            String content = (news == News.EVENTS ? MARKER : QUIET_MARKER) + UUID.randomUUID();
            waiting = look;
            isPreviewed = false;
            marker = content;
            marking.ask(() -> probe.mark(content));
        }
    }

    private void takeMark() {
        if (!marking.isOpen()) {
            return;
        }
        Optional<Boolean> written = marking.take();
        if (written.isPresent()) {
            marker = written.get() ? marker : "";
        } else if (!marking.isOpen()) {
            waiting = null;
            isUpToDate = false;
        }
    }

    @Override
    public boolean awaits(String content) {
        return waiting != null && !marker.isEmpty() && marker.equals(content);
    }

    /** A marker only tells a place. Any role can write one, but nothing in it is believed. */
    @Override
    public void markerArrived(String content, TableVersions.Marker place, long nowNanos) {
        if (waiting != null && awaits(content)) {
            versions.store(
                    waiting.view,
                    waiting.asked,
                    content.startsWith(MARKER) ? Optional.of(place) : Optional.empty(),
                    nowNanos);
            waiting = null;
            isUpToDate = false;
        }
    }

    @Override
    public void close() {}
}
