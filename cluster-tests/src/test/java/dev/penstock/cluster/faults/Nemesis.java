package dev.penstock.cluster.faults;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

/**
 * Chooses the faults. Each round has all of them in a random order, so a long run leaves none out. The same seed gives the
 * same faults with the same load and the same choices, although not the same timing. Confined to one thread.
 */
final class Nemesis {
    private final List<Fault> faults;
    private final Random random;

    /** @param seed for the load and the choices of this one run */
    record Turn(Fault fault, long seed) {}

    Nemesis(List<Fault> faults, long seed) {
        this.faults = List.copyOf(faults);
        this.random = new Random(seed);
    }

    List<Turn> nextRound() {
        List<Turn> round = new ArrayList<>();
        for (Fault fault : faults) {
            for (int i = 0; i < fault.weight(); i++) {
                round.add(new Turn(fault, random.nextLong()));
            }
        }
        Collections.shuffle(round, random);
        return round;
    }
}
