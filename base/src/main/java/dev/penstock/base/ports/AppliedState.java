package dev.penstock.base.ports;

import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.FeatureSupport;
import dev.penstock.storage.model.Takeover;
import java.util.Optional;

/** The applied state of this node. Thread-safe. */
public interface AppliedState extends FeatureSupport {

    /** A consistent read view; close it soon. */
    MachineView openView();

    /** Index of the last applied entry; cheap. */
    long appliedIndex();

    /**
     * True once this node has applied, since its start, all that was committed when it first learned of a leader. From
     * then on, something it does not know does not exist.
     */
    boolean isCaughtUp();

    /** True while this node does not lead and its disk is stalled: the others go on, and it applies nothing. Cheap. */
    default boolean isFallingBehind() {
        return false;
    }

    /** True for the stream of a source that is configured: before its first start is through, there is none yet. */
    default boolean isConfigured(String stream) {
        return false;
    }

    /** Log time now on a ready leader, else that of the last applied entry. Milliseconds. */
    long logTimeMillis();

    @Override
    default int featureLevel() {
        try (MachineView view = openView()) {
            return view.featureLevel();
        }
    }

    /** The identity of the cluster's data; empty until a leader has stored it. */
    default Optional<ClusterHistory> history() {
        try (MachineView view = openView()) {
            return view.history();
        }
    }

    /** True in a cluster that was formed empty by a version that knows histories, until it has its identity. */
    default boolean awaitsHistory() {
        return false;
    }

    /** The feature level of the version that formed the cluster; 1 if this node's directory joined later or was restored. */
    default int formedAtLevel() {
        return 1;
    }

    /** The feature level at which the cluster was restored from a backup; 1 if this node's directory was not restored. */
    default int restoredAtLevel() {
        return 1;
    }

    /** Reads the store. */
    default Takeover takeover() {
        try (MachineView view = openView()) {
            return view.takeover();
        }
    }

    /** Called after each applied entry, on the apply thread: be short, never block. */
    void onApplied(Listener listener);

    interface Listener {
        void applied(ApplyResult applied);

        /** The whole state has been replaced by the leader's snapshot, without its entries being applied one by one. */
        default void replaced() {}

        /** {@link #isFallingBehind} has become true. Called on the events thread. */
        default void fallsBehind() {}
    }
}
