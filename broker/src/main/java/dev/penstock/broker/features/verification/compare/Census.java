package dev.penstock.broker.features.verification.compare;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.copies.Ownership;
import dev.penstock.replicator.feed.SnapshotGate;
import dev.penstock.replicator.postgres.rows.TableScan;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.types.settings.VerificationField;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** Counts the rows of a mirror's targets that neither its source nor another sink knows. It writes nothing. For one thread. */
public final class Census {

    private static final long PREVIEW_MILLIS = 10_000;

    private record Count(String target, long rows, long unknown) {
        boolean isForeign() {
            return Ownership.isForeign(rows, unknown);
        }

        String text() {
            return target + " at the destination has " + Words.count(rows, "row")
                    + ", of which the source does not know " + unknown;
        }
    }

    private Census() {}

    /** Returns warnings for the test of a sink, which need not be stored. It stops counting after ten seconds. */
    public static List<String> preview(Comparison.Ports ports, StoredSink sink) {
        CopyStatus status;
        try (MachineView view = ports.state().openView()) {
            status = CopyRecords.status(view, sink.group(), 0)
                    .filter(copy -> copy.plan().traits().isMirror())
                    .orElse(null);
        }
        List<String> warnings = new ArrayList<>();
        if (status == null) {
            return warnings;
        }
        Throttle throttle = new Throttle(new RateLimiter());
        CompletableFuture.delayedExecutor(PREVIEW_MILLIS, TimeUnit.MILLISECONDS).execute(throttle::stop);
        Ownership ownership = new Ownership(status);
        Scope scope = new Scope(
                status,
                new Assignment(Assignment.Kind.VERIFICATION, new VerificationField.Request(0, false, 0, 0, List.of())));
        List<String> occupied = List.of();
        try (Sides sides = new Sides(ports, sink, status, throttle)) {
            for (Scope.Unit unit : scope.units(sides.tables, sides.expected::home, true)) {
                occupied = sides.targets(unit).entrySet().stream()
                        .filter(one -> !ownership.mayWrite(one.getKey())
                                && ownership.find(one.getKey(), one.getValue(), sides.copy) == Ownership.Found.OCCUPIED)
                        .map(Map.Entry::getKey)
                        .toList();
                throttle.pause(0);
                count(sides, unit, occupied, new Findings()).stream()
                        .filter(count -> count.unknown > 0)
                        .forEach(count -> warnings.add(
                                count.text() + (count.isForeign() ? waits(sink) : "; the mirror deletes these")));
            }
        } catch (IOException | RuntimeException e) {
            String cause = e instanceof CancellationException
                    ? "that takes too long"
                    : NotCompared.of(e).reason();
            occupied.forEach(target -> warnings.add(target
                    + " at the destination has rows, and the mirror deletes those that the source does not know, unless they are the majority. They were not counted, because "
                    + cause));
        }
        return warnings;
    }

    /** Throws {@link NotCompared} unless most rows of each target are known. */
    static void requireKnown(Sides sides, Scope.Unit unit, Collection<String> occupied, Findings findings)
            throws IOException {
        count(sides, unit, occupied, findings).stream()
                .filter(Count::isForeign)
                .findFirst()
                .ifPresent(count -> {
                    throw NotCompared.hindered(count.text() + waits(sides.sink));
                });
    }

    private static String waits(StoredSink sink) {
        return "; the mirror writes nothing there until you confirm with penstock sinks verify " + sink.name()
                + " --repair that it may delete and overwrite them";
    }

    private static List<Count> count(Sides sides, Scope.Unit unit, Collection<String> occupied, Findings findings)
            throws IOException {
        if (occupied.isEmpty()) {
            return List.of();
        }
        findings.doing("counts the rows that the destination had before");
        try (Ledger known = new Ledger(sides.ports.scratch())) {
            ExpectedRows.Refusals refusals = (reason, row) -> findings.problem(Optional.empty(), reason, row);
            for (TableVersion table :
                    unit.members().stream().filter(sides.tables::contains).toList()) {
                sides.source.scan(table, TableScan.Part.ALL, SnapshotGate.resumed()::nextRead, refusals, chunk -> {
                    Stream.concat(
                                    sides.expected.of(chunk.rows(), refusals).stream()
                                            .flatMap(Optional::stream)
                                            .map(Copy.Row::place),
                                    sides.expected.placesOfUnmatched(chunk.rows()))
                            .forEach(known::touch);
                    findings.read(chunk.rows().size());
                    sides.throttle.acquire(chunk.rows().size());
                });
            }
            Targets targets = new Targets();
            occupied.forEach(target -> targets.add(target, 0));
            new OtherWriters(sides, known, new Findings()).addRows(targets);
            List<Count> counts =
                    occupied.stream().map(target -> count(sides, target, known)).toList();
            if (!findings.isFlawless() && counts.stream().anyMatch(Count::isForeign)) {
                throw uncounted(findings.reason(), sides.sink);
            }
            return counts;
        } catch (InvalidEventException e) {
            throw uncounted(String.valueOf(e.getMessage()), sides.sink);
        }
    }

    private static NotCompared uncounted(String reason, StoredSink sink) {
        return NotCompared.hindered(
                "the rows at the destination cannot be matched with the source (" + reason + ")" + waits(sink));
    }

    /** An id can be listed twice, unless equal rows have it. */
    private static Count count(Sides sides, String target, Ledger known) {
        AtomicLong rows = new AtomicLong();
        AtomicLong unknown = new AtomicLong();
        sides.copy.list(target, Optional.empty(), id -> {
            sides.throttle.pause(0);
            Copy.Place place = new Copy.Place(target, id);
            if (sides.copy.isKeyless(target) || known.add(new Copy.Place("\0" + target, id), 1) == 1) {
                rows.incrementAndGet();
                unknown.addAndGet(known.touches(place) + known.balance(place) == 0 ? 1 : 0);
            }
        });
        return new Count(target, rows.get(), unknown.get());
    }
}
