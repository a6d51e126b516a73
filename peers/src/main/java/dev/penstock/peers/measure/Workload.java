package dev.penstock.peers.measure;

import java.util.SplittableRandom;

/**
 * The changes of the production setup, numbered from 0. Transactions have one to five of them in turn. Half of the changes insert
 * a row, and the others update one. Stateless.
 */
final class Workload {
    /** The writers take the transactions in turn. */
    static final int WRITERS = 16;

    /** Changes that are a multiple of this apart have the same writer, and so commit in the order of their numbers. */
    static final int PERIOD = 15 * WRITERS;

    static final int MEAN_ROWS = 3;

    private Workload() {}

    static int firstChange(int transaction) {
        int place = transaction % 5;
        return transaction / 5 * 15 + place * (place + 1) / 2;
    }

    /** An insert has its own number as the key. An update is of the row that was changed 1, 2, 4, … or 512 periods before. */
    static int key(int change) {
        SplittableRandom random = new SplittableRandom(change);
        int earlier = change - (PERIOD << random.nextInt(10));
        return random.nextBoolean() || earlier < 0 ? change : key(earlier);
    }

    /** Rounds a number of changes up to whole periods. */
    static int whole(double changes) {
        return PERIOD * Math.max(1, (int) Math.ceil(changes / PERIOD));
    }
}
