package dev.penstock.broker.protocols.pulse;

/** The result of a condition: the three values of SQL, and one for an event that does not have what would decide. */
enum Truth {
    TRUE,
    FALSE,
    NULL,
    UNDECIDED;

    static Truth of(boolean holds) {
        return holds ? TRUE : FALSE;
    }

    Truth not() {
        return switch (this) {
            case TRUE -> FALSE;
            case FALSE -> TRUE;
            case NULL, UNDECIDED -> this;
        };
    }

    Truth and(Truth other) {
        if (this == FALSE || other == FALSE) {
            return FALSE;
        }
        if (this == UNDECIDED || other == UNDECIDED) {
            return UNDECIDED;
        }
        return this == TRUE ? other : NULL;
    }
}
