package dev.penstock.base.ports;

import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.StreamKind;
import dev.penstock.storage.model.StreamState;
import java.util.List;

/** Finds streams. Stateless. */
public final class Streams {

    private Streams() {}

    /**
     * The stream, or a refusal. A node that has just started may not have applied the stream's creation yet: only one
     * that has caught up reports it as unknown.
     */
    public static StreamState named(String name, AppliedState state, MachineView view) {
        return view.stream(name).orElseThrow(() -> unknown(name, state, view));
    }

    /** Returns the streams that {@linkplain StreamKind#hasSource have a source}, or had one. */
    public static List<StreamState> withSource(MachineView view) {
        return view.streams().stream()
                .filter(stream -> stream.kind().hasSource())
                .toList();
    }

    private static Refused unknown(String name, AppliedState state, MachineView view) {
        if (!state.isCaughtUp()) {
            return new Refused(
                    ErrorCode.NO_LEADER,
                    "this node has just started and does not know all streams yet; repeat the request");
        }
        boolean awaited = state.isConfigured(name)
                || view.addedSources().stream().anyMatch(source -> source.name().equals(name));
        return awaited
                ? new Refused(
                        ErrorCode.NO_LEADER,
                        "the source '" + name + "' is to be read, but was not reached yet, so that it has no stream;"
                                + " repeat the request, and see /health/sources")
                : new Refused(ErrorCode.UNKNOWN_STREAM, "expected a known stream, but there is no '" + name + "'")
                        .withLogIndex(view.appliedIndex());
    }
}
