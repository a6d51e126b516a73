package dev.penstock.broker.features.verification.compare;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.destinations.SinkStatus;
import dev.penstock.broker.features.groups.waits.GroupWaits;
import dev.penstock.broker.features.groups.waits.WaitCursor;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.SourceState;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionException;

/** Waits until a sink has dealt with everything that was committed before the call, for as long as it makes progress. */
record CatchUp(Comparison.Ports ports, Throttle throttle, Findings findings) {

    private static final long STEP_MILLIS = 2_000;

    /** A sink that is paused or failing gets little time. Any other may be writing one huge transaction. */
    private static final long STOPPED_MILLIS = 20_000;

    private static final long SILENT_MILLIS = 600_000;

    void await(StoredSink sink) {
        String activity = findings.activity();
        Optional<WaitCursor> cursor = Optional.empty();
        List<Object> reached = List.of();
        long stalledMillis = 0;
        while (step(sink, cursor) instanceof GroupWaits.TimedOut behind) {
            List<Object> now = List.of(behind.cursor(), progress(sink, behind.cursor()));
            stalledMillis = now.equals(reached) ? stalledMillis + STEP_MILLIS : 0;
            reached = now;
            String reason = behind.reason();
            cursor = Optional.of(behind.cursor());
            findings.doing("waits for the sink " + sink.name() + ": " + reason);
            if (stalledMillis >= allowedMillis(ports.sinks().named(sink.name()))) {
                throw NotCompared.because("the sink " + sink.name() + " does not catch up: " + reason
                        + "; penstock status names the cause and its fix");
            }
        }
        findings.doing(activity);
    }

    private List<Long> progress(StoredSink sink, WaitCursor at) {
        try (MachineView view = ports.state().openView()) {
            return at.progress(view, sink.stream());
        }
    }

    private GroupWaits.Result step(StoredSink sink, Optional<WaitCursor> cursor) {
        throttle.pause(0);
        try {
            return ports.waits().awaitPassed(sink.name(), STEP_MILLIS, cursor).join();
        } catch (CompletionException e) {
            Refused refused = CommandExecutor.refusalOf(e);
            throw refused.code() == ErrorCode.WAIT_FAILED
                    ? NotCompared.because(String.valueOf(refused.getMessage()))
                    : refused;
        }
    }

    private long allowedMillis(StoredSink sink) {
        try (MachineView view = ports.state().openView()) {
            boolean sourceStands = view.pausedSources().contains(sink.stream())
                    || view.source(sink.stream())
                            .filter(source -> source.phase() == SourceState.Phase.STOPPED)
                            .isPresent();
            if (sink.group().paused() || sourceStands) {
                return STEP_MILLIS;
            }
        }
        SinkStatus status = ports.stored().status(sink);
        return status.failure().isEmpty() && status.held().isEmpty() ? SILENT_MILLIS : STOPPED_MILLIS;
    }
}
