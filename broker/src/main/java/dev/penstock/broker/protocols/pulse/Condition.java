package dev.penstock.broker.protocols.pulse;

import java.util.List;

/** A part of a Prisma filter, ready to be tested on rows. Immutable. */
interface Condition {

    Truth test(StoredRow row);

    default Condition not() {
        return row -> test(row).not();
    }

    /** True if there are none. */
    static Condition all(List<Condition> parts) {
        return row -> {
            Truth all = Truth.TRUE;
            for (int i = 0; i < parts.size() && all != Truth.FALSE; i++) {
                all = all.and(parts.get(i).test(row));
            }
            return all;
        };
    }

    /** False if there are none. */
    static Condition any(List<Condition> parts) {
        return all(parts.stream().map(Condition::not).toList()).not();
    }

    /** Whether a result of {@code compareTo} satisfies Prisma's operator {@code lt}, {@code lte}, {@code gt} or {@code gte}. */
    static Truth ordered(String operator, int comparison) {
        return Truth.of(comparison == 0 ? operator.endsWith("e") : (comparison < 0) == operator.startsWith("l"));
    }
}
