package dev.penstock.broker.features.archives;

import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.RepeatedTask;
import dev.penstock.broker.engine.sinks.SinkTask;
import dev.penstock.sinks.types.archive.ArchiveAccess;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.ForeignText;
import dev.penstock.storage.model.StreamState;
import java.io.IOException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Continues the unfinished fills while this node leads. They take turns, on a thread of their own. Thread-safe. */
public final class FillTask implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(FillTask.class);
    private static final long LOOK_MILLIS = 1_000;

    /** A damaged file is read to its end at each attempt. */
    private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(5);

    private record Trouble(Failure failure, long retryNanos) {}

    private final FillPorts ports;
    private final Map<Integer, Filler> fillers = new HashMap<>();
    private final Map<Integer, Trouble> troubles = new ConcurrentHashMap<>();
    private final ScheduledExecutorService thread = SinkTask.newThread("penstock-fills");

    public FillTask(FillPorts ports) {
        this.ports = ports;
    }

    public void start() {
        Future<?> unused =
                thread.scheduleWithFixedDelay(() -> RepeatedTask.run(this::run), 0, LOOK_MILLIS, TimeUnit.MILLISECONDS);
    }

    void wake() {
        thread.execute(() -> RepeatedTask.run(this::run));
    }

    /** Returns why the last attempt of this leader has failed. */
    public Optional<Failure> failure(StreamState stream) {
        return Optional.ofNullable(troubles.get(stream.id())).map(Trouble::failure);
    }

    private void run() {
        for (boolean hasWorked = true; hasWorked && !thread.isShutdown(); ) {
            LeaderView.Leadership leadership = ports.leader().leadership();
            Map<StreamState, Fill> due = leadership.leads() ? unfinished() : Map.of();
            Set<Integer> ids = due.keySet().stream().map(StreamState::id).collect(Collectors.toSet());
            troubles.keySet().retainAll(ids);
            Map.copyOf(fillers).forEach((id, filler) -> {
                if (!ids.contains(id) || filler.term() != leadership.term()) {
                    drop(id);
                }
            });
            hasWorked = false;
            for (Map.Entry<StreamState, Fill> one : due.entrySet()) {
                hasWorked |= advance(one.getKey(), one.getValue(), leadership.term());
            }
        }
    }

    private Map<StreamState, Fill> unfinished() {
        try (MachineView view = ports.state().openView()) {
            return view.streams().stream()
                    .filter(stream -> view.isFilling(stream) && !view.takeover().paused())
                    .collect(Collectors.toMap(
                            stream -> stream, stream -> view.fill(stream).orElseThrow()));
        } catch (Refused replaced) {
            return Map.of();
        }
    }

    private boolean advance(StreamState stream, Fill fill, long term) {
        Trouble last = troubles.get(stream.id());
        if (last != null && System.nanoTime() - last.retryNanos < 0) {
            return false;
        }
        try {
            fillers.computeIfAbsent(stream.id(), id -> new Filler(ports, stream, fill, term))
                    .appendSomeFiles();
            troubles.remove(stream.id());
            return true;
        } catch (IOException | RuntimeException e) {
            drop(stream.id());
            troubles.put(stream.id(), new Trouble(failureOf(stream, e), System.nanoTime() + PAUSE_NANOS));
            return false;
        }
    }

    private static Failure failureOf(StreamState stream, Exception e) {
        if (e instanceof Refused refused) {
            return refused.failure();
        }
        return ArchiveAccess.reasonOf(e).map(Failure::foreign).orElseGet(() -> {
            LOG.error("Cannot fill the stream {}; it is tried again", stream.name(), ForeignText.forLog(e));
            return Failure.of("the leader cannot read the archive, and has logged the cause");
        });
    }

    private void drop(int streamId) {
        Optional.ofNullable(fillers.remove(streamId)).ifPresent(Filler::close);
    }

    @Override
    public void close() {
        thread.shutdownNow();
        try {
            if (!thread.awaitTermination(2, TimeUnit.SECONDS)) {
                LOG.warn("The fills did not stop within 2 s");
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
