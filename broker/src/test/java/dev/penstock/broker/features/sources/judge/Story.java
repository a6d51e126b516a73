package dev.penstock.broker.features.sources.judge;

import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.stream.Stream;

/**
 * What happens in one {@link Trial}.
 *
 * @param before the state of a transaction that writes before the rows are published
 * @param after the state of one that writes between that and the read
 */
record Story(long seed, Way way, Pending.State before, Pending.State after, Set<Twist> twists, List<Wish> wishes) {

    /** How the rows become published. */
    enum Way {
        NEW_SOURCE,
        ADOPTED_SLOT,
        ADD_TABLE,
        PATTERN,
        ALTER_PUBLICATION,
        ROW_FILTER,
        COLUMN_LIST,
        PARTITION,
        RESYNC;

        /** Returns whether a part of the table is published from the start. */
        boolean widens() {
            return this == ROW_FILTER || this == COLUMN_LIST || this == PARTITION;
        }

        /** Returns whether the stream has the changes from before, so that only a reader of their actions gets them. */
        boolean streamsEarlierWrites() {
            return this == ADOPTED_SLOT || this == COLUMN_LIST;
        }
    }

    enum Twist {
        /** A way that widens does so when the backfills have sent some rows. */
        PUBLISHED_HALFWAY,
        LEADER_MOVES_DURING_WAIT,
        LEADER_MOVES_DURING_CHUNK,
        /** Only the first transaction writes. Postgres may send its unpublished changes after all if it has sent later ones of the table. */
        QUIET,
        KEYS_CHANGE,
        FULL_IDENTITY,
        /** Thousands of commits follow one that waits for a standby. */
        FLOOD
    }

    static Story draw(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        List<Twist> twists = Stream.of(Twist.values())
                .filter(twist -> random.nextInt(5) < (twist == Twist.QUIET ? 1 : 2))
                .toList();
        return new Story(
                seed,
                Way.values()[Math.floorMod(seed, Way.values().length)],
                pick(random, List.of(Pending.State.values())),
                pick(random, List.of(Pending.State.values())),
                Set.copyOf(twists),
                Stream.of(
                                Wish.Kind.GROUP,
                                pick(random, List.of(Wish.Kind.GROUP, Wish.Kind.WEBHOOK)),
                                pick(random, List.of(Wish.Kind.MIRROR, Wish.Kind.DOCUMENTS, Wish.Kind.TIMER)))
                        .map(kind -> Wish.draw(kind, random))
                        .toList());
    }

    static <T> T pick(SplittableRandom random, List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    boolean has(Twist twist) {
        return twists.contains(twist);
    }

    /** Returns whether a request names everybody for the rows of the orders. */
    boolean namesEverybody() {
        return wishes.stream()
                .anyMatch(wish -> wish.audience() == Wish.Audience.SHARED && wish.kind() != Wish.Kind.DOCUMENTS);
    }

    boolean hasStandby() {
        return before == Pending.State.AWAITS_STANDBY || after == Pending.State.AWAITS_STANDBY;
    }
}
