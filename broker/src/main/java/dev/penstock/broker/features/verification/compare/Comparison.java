package dev.penstock.broker.features.verification.compare;

import dev.penstock.base.pacing.ExponentialBackoff;
import dev.penstock.base.pacing.RateLimiter;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.SourceView;
import dev.penstock.broker.engine.planning.LargeEventTurn;
import dev.penstock.broker.features.destinations.SinkService;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.destinations.copies.Cause;
import dev.penstock.broker.features.destinations.copies.Ownership;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.sinks.types.settings.VerificationField.Result;
import dev.penstock.sinks.types.settings.VerificationField.Verdict;
import dev.penstock.sinks.types.spi.OpenRanges;
import dev.penstock.sinks.types.spi.SinkPorts;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.ErrorText;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.TableVersion;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Clock;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Makes the passes of one assignment, one after the other. One that fails holds up no other. One thread runs it, and any other may watch or stop it. */
public final class Comparison {

    /** A pass begins again after a migration or a lost connection, with a pause that doubles. */
    private static final int MAX_ATTEMPTS = 5;

    private static final ExponentialBackoff BACKOFF = ExponentialBackoff.doubling(1_000, 8_000);

    /** A pass is made again at once if its repairs may have made room for rows that were refused. */
    private static final int MAX_PASSES = 10;

    /** @param scratch a directory for temporary files */
    public record Ports(
            SinkService sinks,
            StoredSinks stored,
            SourceView sources,
            GroupWaits waits,
            LargeEventTurn turn,
            LargeRowTurn largeRows,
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

    private final Ports ports;
    private final Assignment assignment;
    private final Siblings siblings;
    private final Journal journal;
    private final Throttle throttle;
    private final Findings ended = new Findings();
    private volatile Findings outline = new Findings();
    private volatile Findings current = new Findings();

    /** By target. */
    private final Map<Optional<String>, Integer> passes = new HashMap<>();

    private final Set<Optional<String>> done = new HashSet<>();
    private final Set<Integer> concluded = new HashSet<>();

    /** A table that has left rows in a former target has two passes. */
    private final Map<Integer, Map<Optional<String>, Cause.Compared>> results = new HashMap<>();

    private List<String> disprovable = List.of();
    private boolean usesRanges = true;
    private boolean joinsTargets = true;

    /** Guarded by this, as are the next three fields. */
    private Set<Integer> held;

    private Set<Integer> inPass = Set.of();
    private long passNanos;
    private boolean isNarrowed;

    public Comparison(Ports ports, StoredSink sink, Assignment assignment, Siblings siblings, long term) {
        this.ports = ports;
        this.assignment = assignment;
        this.siblings = siblings;
        this.journal = new Journal(ports, sink, assignment, siblings, term);
        RateLimiter shared = assignment.is(Assignment.Kind.BACKGROUND) ? siblings.backgroundLimiter : siblings.limiter;
        this.throttle = new Throttle(shared.withRate(assignment.request().rate()));
        this.held = Set.copyOf(assignment.request().tables());
    }

    public static Findings findings(Collection<Comparison> all) {
        Findings sum = new Findings();
        all.forEach(one -> List.of(one.outline, one.ended, one.current).forEach(sum::addAll));
        return sum;
    }

    public Findings findings() {
        return findings(List.of(this));
    }

    /** Returns the tables that it will answer for. */
    public synchronized Set<Integer> held() {
        return Stream.concat(held.stream(), journal.unstored().stream()).collect(Collectors.toSet());
    }

    /** Leaves all other tables to another comparison if the present pass has taken longer than this. Returns whether that has happened. */
    public synchronized boolean narrow(long millis) {
        if (!isNarrowed
                && !inPass.isEmpty()
                && !assignment.is(Assignment.Kind.VERIFICATION)
                && System.nanoTime() - passNanos > TimeUnit.MILLISECONDS.toNanos(millis)) {
            isNarrowed = true;
            held = inPass;
        }
        return isNarrowed;
    }

    private synchronized boolean enter(Set<Integer> tables) {
        boolean isOwn = !isNarrowed || !Collections.disjoint(held, tables);
        inPass = isOwn ? tables : Set.of();
        passNanos = System.nanoTime();
        return isOwn;
    }

    /** Counts its chunks, and the rounds of its waits, which have time limits of their own. */
    public long steps() {
        return throttle.steps();
    }

    public void stop() {
        throttle.stop();
    }

    /** Throws {@link CancellationException} if it was stopped. */
    public Result run() {
        for (int attempt = 1; !attempt(attempt == MAX_ATTEMPTS); attempt++) {
            throttle.pause(BACKOFF.delayMillis(attempt));
            joinsTargets &= attempt < 2;
        }
        Findings all = findings();
        String reason = all.reason();
        Verdict verdict =
                all.hasDifferencesLeft() ? Verdict.DIFFERENT : reason.isEmpty() ? Verdict.EQUAL : Verdict.FAILED;
        journal.store(verdict == Verdict.EQUAL && assignment.request().isWhole() ? disprovable : List.of());
        return new Result(
                assignment.request(),
                verdict,
                all.counts(),
                reason.isEmpty() ? "" : ErrorText.cut(reason),
                ports.wallClock().millis());
    }

    /** Returns whether all passes have a result. */
    private boolean attempt(boolean isLast) {
        Set<Optional<String>> postponed = new HashSet<>();
        try {
            boolean isOutdated = true;
            while (isOutdated) {
                try (Agenda agenda = Agenda.make(ports, assignment, journal, throttle, current)) {
                    outline = agenda.outline();
                    if (done.isEmpty()) {
                        disprovable = agenda.scope().copy().record().notes().stream()
                                .filter(note -> agenda.sides().copy.disproves(PlainTexts.note(note)))
                                .toList();
                    }
                    isOutdated = !follow(agenda, postponed, isLast);
                }
                if (isOutdated || !postponed.isEmpty()) {
                    journal.store(List.of());
                }
            }
            return postponed.isEmpty() || isLast;
        } catch (RuntimeException e) {
            throttle.pause(0);
            NotCompared failure = NotCompared.of(e);
            if (failure.mayPass && !isLast) {
                current.doing("begins again, because " + failure.reason());
                return false;
            }
            ended.problem(Optional.empty(), failure.reason(), "");
            giveUp(id -> true, failure);
            return true;
        }
    }

    private void giveUp(Predicate<Integer> tables, NotCompared failure) {
        List<Integer> open = held().stream()
                .filter(id -> !concluded.contains(id) && tables.test(id))
                .toList();
        siblings.tried(open, ports.wallClock().millis());
        if (!assignment.is(Assignment.Kind.BACKGROUND)) {
            open.forEach(id -> journal.add(id, journal.result(failure.outcome, failure.reason())));
        }
    }

    /** Returns false after a pass that may have outdated the agenda or its connections. */
    private boolean follow(Agenda agenda, Set<Optional<String>> postponed, boolean isLast) {
        Set<Integer> answered = answers(agenda.units());
        giveUp(id -> !answered.contains(id), NotCompared.hindered("the source does not publish it"));
        for (List<Scope.Unit> all :
                joinsTargets ? agenda.passes() : agenda.units().map(List::of).toList()) {
            List<Scope.Unit> units = all.stream()
                    .filter(unit -> !done.contains(unit.target()) && !postponed.contains(unit.target()))
                    .toList();
            List<Optional<String>> targets =
                    units.stream().map(Scope.Unit::target).toList();
            if (units.isEmpty()
                    || !enter(units.stream()
                            .flatMap(unit -> unit.members().stream())
                            .map(TableVersion::tableId)
                            .collect(Collectors.toSet()))) {
                continue;
            }
            // In the background even an empty table counts as a second of work.
            throttle.acquire(
                    assignment.is(Assignment.Kind.BACKGROUND)
                            ? assignment.request().rate()
                            : 0);
            if (!siblings.take(targets)) {
                postponed.addAll(targets);
                continue;
            }
            siblings.tried(answers(units.stream()), ports.wallClock().millis());
            try {
                if (!makePass(agenda, units, targets)) {
                    ended.addRepairsOf(current);
                    return false;
                }
                units.forEach(unit -> conclude(agenda, unit, current.of(unit)));
                ended.addAll(current);
            } catch (IOException | RuntimeException e) {
                throttle.pause(0);
                usesRanges &= !(e instanceof OpenRanges.Undecided);
                postponed.addAll(failed(agenda, units, NotCompared.of(e), isLast) ? targets : List.of());
                return false;
            } finally {
                current = new Findings();
            }
        }
        return true;
    }

    /** Returns false if the pass has to be made again. */
    private boolean makePass(Agenda agenda, List<Scope.Unit> units, List<Optional<String>> targets) throws IOException {
        Sides sides = agenda.sides();
        int number = passes.merge(targets.get(0), 1, Integer::sum);
        try {
            if (assignment.request().repair()) {
                claim(sides, units);
            }
            SettledPartitions settled = new SettledPartitions(sides, agenda.scope());
            try (Pass pass = new Pass(
                    sides,
                    agenda.scope(),
                    usesRanges ? units.stream().map(settled::leftOutOf).toList() : units,
                    current,
                    journal)) {
                pass.run();
            }
        } finally {
            siblings.release(targets);
            alertIfUnexplained(agenda, units);
        }
        if (current.hasRefusals() && !siblings.areIdle()) {
            throw NotCompared.forNow("the destination refuses rows while other tables are being reconciled");
        }
        return !current.hasRefusals() || current.counts().repaired() == 0 || number >= MAX_PASSES;
    }

    /** Makes the targets that had rows the mirror's own, or throws. The pass then makes up for the events that were withheld. */
    private void claim(Sides sides, List<Scope.Unit> units) throws IOException {
        List<Ownership.Look> looks = new ArrayList<>();
        for (Scope.Unit unit : units) {
            Map<String, Integer> occupied = sides.targets(unit);
            occupied.keySet().removeIf(journal.ownership()::mayWrite);
            Census.requireKnown(sides, unit, occupied.keySet(), current);
            occupied.forEach((target, tableId) ->
                    looks.add(new Ownership.Look(target, tableId, List.of(), Ownership.Found.OWN)));
        }
        if (journal.record(looks)) {
            current = new Findings();
        }
    }

    private void alertIfUnexplained(Agenda agenda, List<Scope.Unit> units) {
        for (Scope.Unit unit : assignment.is(Assignment.Kind.BACKGROUND) ? units : List.<Scope.Unit>of()) {
            if (current.hasFound(unit)) {
                journal.alert(
                        unit.answers(),
                        "the background comparison has found rows of " + nameOf(agenda, unit)
                                + " that differed for no known cause, and corrects them; look for another writer at the destination");
            }
        }
    }

    /** Returns true if the pass is postponed until the next attempt. */
    private boolean failed(Agenda agenda, List<Scope.Unit> units, NotCompared failure, boolean isLast) {
        boolean isPostponed = failure.mayPass && !isLast;
        if (isPostponed || units.size() > 1) {
            joinsTargets &= isPostponed;
            ended.addRepairsOf(current);
        } else {
            current.problem(Optional.empty(), failure.reason(), "");
            ended.addAll(current);
            conclude(agenda, units.get(0), Map.entry(failure.outcome, failure.reason()));
        }
        return isPostponed;
    }

    private void conclude(Agenda agenda, Scope.Unit unit, Map.Entry<Cause.Outcome, String> found) {
        done.add(unit.target());
        Cause.Outcome outcome = agenda.scope().outcome(unit, found.getKey());
        if (assignment.is(Assignment.Kind.BACKGROUND)
                && (outcome == Cause.Outcome.HINDERED || outcome == Cause.Outcome.DIFFERENT)) {
            journal.alert(
                    unit.answers(),
                    "the background comparison cannot make " + nameOf(agenda, unit) + " equal: " + found.getValue());
        }
        for (int id : unit.answers()) {
            Map<Optional<String>, Cause.Compared> ofTable = results.computeIfAbsent(id, first -> new HashMap<>());
            ofTable.put(unit.target(), journal.result(outcome, found.getValue()));
            if (agenda.units()
                    .noneMatch(other -> other.answers().contains(id) && !ofTable.containsKey(other.target()))) {
                concluded.add(id);
                journal.add(
                        id,
                        ofTable.values().stream().reduce(Cause.Compared::and).orElseThrow());
            }
        }
    }

    private static Set<Integer> answers(Stream<Scope.Unit> units) {
        return units.flatMap(unit -> unit.answers().stream()).collect(Collectors.toSet());
    }

    private static String nameOf(Agenda agenda, Scope.Unit unit) {
        return agenda.sides().plan.nameOf(unit.members().get(0)).text();
    }
}
