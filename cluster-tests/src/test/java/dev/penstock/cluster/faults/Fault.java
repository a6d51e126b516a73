package dev.penstock.cluster.faults;

import java.util.Optional;

/**
 * One row of the fault matrix.
 *
 * @param name by which {@code -Dfaults} selects it
 * @param preparation runs before the load starts
 * @param script injects the fault under load, says which alerts it expects, and ends the fault
 * @param weight how often it runs in each round of the {@link Nemesis}
 * @param obstacle why this machine cannot inject it; empty if it can
 */
record Fault(String name, Limits limits, Script preparation, Script script, int weight, Optional<String> obstacle) {
    interface Script {
        void play(Scene scene) throws Exception;
    }

    Fault(String name, Limits limits, Script script) {
        this(name, limits, scene -> {}, script, 1, Optional.empty());
    }

    Fault after(Script first) {
        return new Fault(name, limits, first, script, weight, obstacle);
    }

    Fault times(int count) {
        return new Fault(name, limits, preparation, script, count, obstacle);
    }

    Fault unless(Optional<String> reason) {
        return new Fault(name, limits, preparation, script, weight, reason);
    }
}
