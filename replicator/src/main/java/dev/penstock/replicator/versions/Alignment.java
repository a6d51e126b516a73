package dev.penstock.replicator.versions;

import java.util.BitSet;
import java.util.List;
import java.util.stream.Stream;

/**
 * The best ways to assign the columns of a relation to attributes of its table. Both have the same order, so a way is a choice of the
 * attributes that are left out.
 */
final class Alignment {

    /** The score of what cannot be. Sums with it stay far below all others. */
    static final int IMPOSSIBLE = -1_000_000;

    /** Columns and attributes are given by their indexes. */
    interface Rules {

        /** Returns how much speaks for the column being the attribute, or {@link #IMPOSSIBLE}. */
        int score(int column, int attribute);

        /** @param isAfterLast whether the attribute comes after all columns, so that it may have been added later */
        boolean mayLack(int attribute, boolean isAfterLast);
    }

    private Alignment() {}

    /** Returns for each column the attributes that it is in any of the best ways. All sets are empty if there is no way. */
    static List<BitSet> best(int columns, int attributes, Rules rules) {
        List<BitSet> found = Stream.generate(BitSet::new).limit(columns).toList();
        int spare = attributes - columns;
        if (spare < 0) {
            return found;
        }
        int[][] rest = bestOfRest(columns, spare, rules);
        // The numbers of attributes that a best way has left out when it reaches the column.
        BitSet reached = new BitSet();
        reached.set(0, rest[0][0] > IMPOSSIBLE / 2);
        for (int column = 0; column < columns; column++) {
            for (int lacking = reached.nextSetBit(0); lacking >= 0; lacking = reached.nextSetBit(lacking + 1)) {
                int attribute = column + lacking;
                int best = rest[column][lacking];
                if (lacking < spare && rules.mayLack(attribute, false) && rest[column][lacking + 1] == best) {
                    reached.set(lacking + 1);
                }
                boolean isTaken = rules.score(column, attribute) + rest[column + 1][lacking] == best;
                found.get(column).set(attribute, isTaken);
                reached.set(lacking, isTaken);
            }
        }
        return found;
    }

    /** Returns the best score from each column on, by the number of attributes that were left out before it. */
    private static int[][] bestOfRest(int columns, int spare, Rules rules) {
        int[][] rest = new int[columns + 1][spare + 1];
        for (int column = columns; column >= 0; column--) {
            for (int lacking = column == columns ? spare - 1 : spare; lacking >= 0; lacking--) {
                int attribute = column + lacking;
                int taken = column == columns ? IMPOSSIBLE : rules.score(column, attribute) + rest[column + 1][lacking];
                int leftOut = lacking < spare && rules.mayLack(attribute, column == columns)
                        ? rest[column][lacking + 1]
                        : IMPOSSIBLE;
                rest[column][lacking] = Math.max(taken, leftOut);
            }
        }
        return rest;
    }
}
