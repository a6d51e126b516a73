package dev.penstock.broker.node.fitness;

import dev.penstock.base.status.Worker;
import dev.penstock.storage.model.Failure;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Decides when this node tries each of its duties, and keeps the results. Has neither a thread nor a clock. Thread-safe. */
final class Trials {

    /** Postgres starts a process for each login, so one that works is repeated seldom. */
    static final long INTERVAL_MILLIS = 60_000;

    /** Shorter than the delay of the alert, so that a database that comes back raises none. */
    private static final long RETRY_MILLIS = 2_000;

    /** The pauses before a refused password is sent again. Servers can lock a role out after a few refusals in a row. */
    private static final List<Long> PASSWORD_PAUSES_MILLIS = List.of(20_000L, 80_000L, 300_000L);

    private static final Logger LOG = LoggerFactory.getLogger(Trials.class);

    private static final class Trial {
        Duty.Verdict last = Duty.Verdict.PASSED;
        long dueMillis = Long.MIN_VALUE;
        long begun;
        long ended;
        int login;
        int refusals;
        long heldUntilMillis = Long.MIN_VALUE;
    }

    private final Executor logins;
    private final Executor local;
    private final LongSupplier nowMillis;
    private final Map<Worker, Trial> trials = new HashMap<>();
    private final Map<String, Set<Worker>> failingElsewhere = new HashMap<>();

    /**
     * @param logins has a thread for each source
     * @param local runs the trials of webhooks and sinks
     * @param nowMillis a monotonic clock
     */
    Trials(Executor logins, Executor local, LongSupplier nowMillis) {
        this.logins = logins;
        this.local = local;
        this.nowMillis = nowMillis;
    }

    synchronized Map<Worker, Failure> obstacles() {
        Map<Worker, Failure> obstacles = new HashMap<>();
        trials.forEach((worker, trial) -> {
            if (!trial.last.obstacle().isEmpty()) {
                obstacles.put(worker, trial.last.obstacle());
            }
        });
        return obstacles;
    }

    /** Begins the trials that are due, and forgets those of former duties. */
    synchronized void look(List<Duty> duties) {
        trials.keySet().retainAll(duties.stream().map(Duty::worker).collect(Collectors.toSet()));
        for (Duty duty : duties) {
            Trial trial = trialOf(duty);
            if (trial.begun == trial.ended && nowMillis.getAsLong() >= trial.dueMillis) {
                var unused = begin(duty);
            }
        }
    }

    /** Tries the sources, and the duties that have no result yet. A trial that is running does not count, because it has begun too early. */
    synchronized CompletableFuture<Void> tryNow(List<Duty> duties) {
        return CompletableFuture.allOf(duties.stream()
                .filter(duty -> duty.isSource() || trialOf(duty).ended == 0)
                .map(this::begin)
                .toArray(CompletableFuture[]::new));
    }

    /** Notes what fails for a witness. If something works for it again, the role may have been repaired, so a password is tried early. */
    synchronized void compare(String witness, Set<Worker> failing) {
        for (Worker before : failingElsewhere.getOrDefault(witness, Set.of())) {
            Trial trial = trials.get(before);
            if (trial != null && !failing.contains(before)) {
                trial.heldUntilMillis = Long.MIN_VALUE;
            }
        }
        failingElsewhere.put(witness, Set.copyOf(failing));
    }

    private Trial trialOf(Duty duty) {
        return trials.computeIfAbsent(duty.worker(), any -> new Trial());
    }

    private CompletableFuture<Void> begin(Duty duty) {
        Trial trial = trialOf(duty);
        long number = ++trial.begun;
        return CompletableFuture.runAsync(() -> run(duty, trial, number), duty.isSource() ? logins : local);
    }

    private void run(Duty duty, Trial trial, long number) {
        Optional<Duty.Verdict> verdict = Optional.empty();
        int login = 0;
        try {
            login = duty.login().getAsInt();
            if (!isHeld(trial, login)) {
                verdict = Optional.of(duty.attempt().get());
            }
        } catch (RuntimeException | VirtualMachineError e) {
            verdict = Optional.of(
                    new Duty.Verdict(Failure.of("its trial has failed: ").then(Failure.thrown(e)), false));
        }
        end(duty.worker(), trial, number, login, verdict);
    }

    private synchronized boolean isHeld(Trial trial, int login) {
        return login == trial.login && nowMillis.getAsLong() < trial.heldUntilMillis;
    }

    private synchronized void end(Worker worker, Trial trial, long number, int login, Optional<Duty.Verdict> verdict) {
        if (number < trial.ended) {
            return;
        }
        long now = nowMillis.getAsLong();
        trial.ended = number;
        verdict.ifPresent(found -> {
            log(worker, trial.last.obstacle(), found.obstacle());
            boolean begins = found.obstacle().isEmpty() || login != trial.login;
            trial.refusals = begins ? 0 : trial.refusals;
            trial.heldUntilMillis = found.refusesPassword() ? now + pauseAfter(trial.refusals++) : Long.MIN_VALUE;
            trial.login = login;
            trial.last = found;
        });
        trial.dueMillis = now + (trial.last.obstacle().isEmpty() ? INTERVAL_MILLIS : RETRY_MILLIS);
    }

    private static long pauseAfter(int earlierRefusals) {
        return PASSWORD_PAUSES_MILLIS.get(Math.min(earlierRefusals, PASSWORD_PAUSES_MILLIS.size() - 1));
    }

    private static void log(Worker worker, Failure before, Failure now) {
        if (before.isEmpty() && !now.isEmpty()) {
            LOG.warn(
                    "This node could not work for {} {} as the leader: {}",
                    worker.kind().word(),
                    worker.name(),
                    now);
        } else if (now.isEmpty() && !before.isEmpty()) {
            LOG.info("This node could work for {} {} again", worker.kind().word(), worker.name());
        }
    }
}
