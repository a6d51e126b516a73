package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.base.ports.AppliedState;
import dev.penstock.broker.base.ports.Refused;
import dev.penstock.broker.base.ports.SourceView;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.engine.settings.VerificationField.Counts;
import dev.penstock.broker.engine.settings.VerificationField.Request;
import dev.penstock.broker.engine.settings.VerificationField.Result;
import dev.penstock.broker.engine.settings.VerificationField.Verdict;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.Rewinds;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.SinkPorts;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** One verification or reconciliation on one leader, which makes as many passes as it needs. One thread runs it, and any other may watch or stop it. */
public final class Comparison {

    private static final Logger LOG = LoggerFactory.getLogger(Comparison.class);

    /** A pass begins again after a migration or a lost connection, with a pause that doubles. */
    private static final int MAX_ATTEMPTS = 5;

    private static final long FIRST_PAUSE_MILLIS = 1_000;
    private static final int MAX_PASSES = 10;
    private static final long CONFIRM_MILLIS = 10_000;

    /** @param scratch a directory for temporary files */
    public record Ports(
            SinkService sinks,
            StoredSinks stored,
            SourceView sources,
            GroupWaits waits,
            LargeEventTurn turn,
            Path scratch) {

        public AppliedState state() {
            return node().state();
        }

        public Clock wallClock() {
            return node().wallClock();
        }

        SinkPorts node() {
            return sinks.destinations().ports();
        }
    }

    /** The state of the copy and the end of the log when a pass began. */
    private record Basis(long revision, long offset, List<String> disprovable) {}

    private final Ports ports;

    private final Request request;
    private final long term;
    private final Pace pace;
    private volatile Findings findings = new Findings();
    private final AtomicInteger pass = new AtomicInteger(1);
    private StoredSink sink;
    private Basis basis = new Basis(0, 0, List.of());
    private long stamp;

    public Comparison(Ports ports, StoredSink sink, Request request, long term) {
        this.ports = ports;
        this.sink = sink;
        this.request = request;
        this.term = term;
        this.pace = new Pace(request.rate());
    }

    /** Returns those of the present pass. After a repair that has succeeded they are what was wrong at first. */
    public Findings findings() {
        return findings;
    }

    public int pass() {
        return pass.get();
    }

    public void stop() {
        pace.stop();
    }

    /** Throws {@link CancellationException} if it was stopped. */
    public Conclusion run() {
        boolean isWhole = makePass();
        Findings first = findings;
        long repaired = first.counts().repaired();
        long fewest = first.counts().differences();
        // A repair can uncover more differences, so one pass without progress is allowed.
        for (int futile = 0; isWhole && findings.needsAnotherPass() && futile < 2 && pass.get() < MAX_PASSES; ) {
            pass.incrementAndGet();
            isWhole = makePass();
            Counts counts = findings.counts();
            repaired += counts.repaired();
            futile = counts.differences() < fewest ? 0 : futile + 1;
            fewest = Math.min(fewest, counts.differences());
        }
        if (isWhole && findings.counts().repaired() > 0) {
            findings.differAgain();
        }
        return conclude(first, repaired, isWhole);
    }

    private Conclusion conclude(Findings first, long repaired, boolean isWhole) {
        String reason = findings.reason();
        Verdict verdict = findings.counts().differences() > 0
                ? Verdict.DIFFERENT
                : reason.isEmpty() ? Verdict.EQUAL : Verdict.FAILED;
        Conclusion.Kind failure = Comparability.obstacle(ports, sink, request).isPresent()
                ? Conclusion.Kind.HINDERED
                : Conclusion.Kind.UNFINISHED;
        Map<Integer, Conclusion.OfTable> tables = new HashMap<>(isWhole ? findings.ofTables() : Map.of());
        request.tables()
                .forEach(id -> tables.putIfAbsent(
                        id,
                        new Conclusion.OfTable(
                                isWhole ? Conclusion.Kind.HINDERED : failure,
                                isWhole ? "the source does not publish it" : reason)));
        findings = verdict == Verdict.EQUAL ? first : findings;
        Counts found = findings.counts();
        Result result = new Result(
                request,
                verdict,
                new Counts(found.rows(), found.missing(), found.different(), found.surplus(), repaired),
                reason.isEmpty() ? "" : ErrorText.cut(reason),
                ports.wallClock().millis());
        return new Conclusion(
                result,
                basis.revision,
                basis.offset,
                tables,
                verdict == Verdict.EQUAL && request.isWhole() ? basis.disprovable : List.of(),
                stamp);
    }

    /** Returns the stored state of the copy, once the sink has passed all migrations that this state knows of. */
    private CopyStatus caughtUp() {
        CopyStatus copy = stored();
        Comparability.obstacle(ports, sink, request).ifPresent(reason -> {
            throw NotCompared.because(reason);
        });
        for (int attempt = 0; attempt < MAX_ATTEMPTS; attempt++) {
            List<TableVersion> before = copy.plan().tables();
            new CatchUp(ports, pace, findings).await(sink);
            copy = stored();
            if (before.equals(copy.plan().tables())
                    && (copy.isStored() || !ports.sinks().copies().areStored())) {
                return copy;
            }
        }
        throw NotCompared.forNow("its tables are being altered");
    }

    private CopyStatus stored() {
        CopyRecords copies = ports.sinks().copies();
        pace.await(copies.change(sink.group(), CopyStatus::record), CONFIRM_MILLIS);
        CopyStatus copy = copies.status(sink.group()).orElseThrow(() -> NotCompared.because(Comparability.NO_COPY));
        sink = new StoredSink(copy.plan().sink(), sink.stream(), sink.row());
        basis = new Basis(copy.now().revision() - (copies.areStored() ? 1 : 0), 0, List.of());
        return copy;
    }

    /** Returns false if the pass has not come to its end. */
    private boolean makePass() {
        for (int attempt = 1; ; attempt++) {
            findings = new Findings();
            try {
                tryPass();
                return true;
            } catch (NotCompared e) {
                if (!e.mayPass || attempt == MAX_ATTEMPTS) {
                    findings.problem(Optional.empty(), String.valueOf(e.getMessage()), "");
                    return false;
                }
                findings.doing("begins again, because " + e.getMessage());
                pace.pause(FIRST_PAUSE_MILLIS << (attempt - 1));
            }
        }
    }

    private void tryPass() {
        try {
            CopyStatus copy = caughtUp();
            try (Pass one = new Pass(
                    ports, sink, new Scope(copy, request, pass.get() == 1), pace, findings, this::confirmLeader)) {
                basis = new Basis(basis.revision, one.offset(), one.disprovable());
                one.run();
            }
            stamp = request.repair() && ports.sinks().copies().areStored()
                    ? new Rewinds(ports.sinks()).stamp(sink, basis.revision)
                    : 0;
        } catch (NotCompared | CancellationException e) {
            throw e;
        } catch (Copy.Failed e) {
            String reason = String.valueOf(e.getMessage());
            throw e.mayPass() ? NotCompared.forNow(reason) : NotCompared.because(reason);
        } catch (Refused | InvalidEventException e) {
            throw NotCompared.forNow(String.valueOf(e.getMessage()));
        } catch (IOException | UncheckedIOException e) {
            throw NotCompared.because(
                    "the leader cannot write a temporary file in its data directory: " + e.getMessage());
        } catch (RuntimeException e) {
            pace.pause(0);
            LOG.error("The verification of sink {} has failed", sink.name(), ForeignText.forLog(e));
            throw NotCompared.because(
                    "the comparison has failed with " + e.getClass().getName() + "; the leader's log has more");
        }
    }

    private void confirmLeader() {
        CompletableFuture<?> confirmed = ports.node().confirmLeader().apply(term);
        if (!pace.await(confirmed, CONFIRM_MILLIS) || confirmed.isCompletedExceptionally()) {
            throw NotCompared.forNow("no majority has confirmed that this node leads");
        }
    }
}
