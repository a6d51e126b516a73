package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;

/**
 * Tells the sources that are older than the defaults of 0.8.0. Whatever reads a younger source was created with these defaults, so it has
 * another value only because a user has chosen it. Stateless.
 */
public final class OldSources {

    private OldSources() {}

    public static boolean has(AppliedState state, MachineView view, int streamId) {
        return !Feature.WHOLE_ROWS.isIn(state.formedAtLevel())
                && view.source(streamId).isPresent()
                && !view.largeValues(streamId).hasNewDefaults();
    }

    /** Returns whether a consumer or a timer of this stream must record that a former default is its user's choice, and can. */
    public static boolean recordsChoices(AppliedState state, MachineView view, int streamId) {
        return view.supports(Feature.CHOSEN_DEFAULTS) && has(state, view, streamId);
    }
}
