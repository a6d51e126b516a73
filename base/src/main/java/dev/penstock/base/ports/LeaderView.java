package dev.penstock.base.ports;

import java.util.Optional;

/** The leadership as this node knows it. Thread-safe, never blocks. */
public interface LeaderView {

    Leadership leadership();

    /** Called on every change, on a thread of the adapter: be short. */
    void onChange(Runnable listener);

    enum Role {
        LEADER,
        FOLLOWER,
        CANDIDATE
    }

    /**
     * @param ready true on a leader that has applied its start-up entry of this term, and the lowest feature level that it serves.
     *     Only then do leader tasks run, and are messages granted.
     * @param leader node id (such as {@code n1}) of the known leader
     */
    record Leadership(Role role, long term, boolean ready, Optional<String> leader) {
        public boolean leads() {
            return role == Role.LEADER && ready;
        }
    }
}
