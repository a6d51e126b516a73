package dev.penstock.storage.model;

/** Kind of an event. The code is stored format: never renumber. */
public enum Action {
    INSERT(1, "insert"),
    UPDATE(2, "update"),
    DELETE(3, "delete"),
    TRUNCATE(4, "truncate"),
    /** Existing row, copied by a backfill. */
    READ(5, "read"),
    /** Logical message ({@code pg_logical_emit_message}). */
    MESSAGE(6, "message"),
    /** Gap: the source could not supply or prove a range of changes. Reaches every group whatever its filter. */
    GAP(7, "gap"),
    /** A new version of a table. Only readers that name the action get it. */
    SCHEMA(8, "schema");

    private static final Action[] BY_CODE = new Action[9];

    static {
        for (Action action : values()) {
            BY_CODE[action.code] = action;
        }
    }

    private final int code;
    private final String word;

    Action(int code, String word) {
        this.code = code;
        this.word = word;
    }

    public int code() {
        return code;
    }

    /** Name in the API, such as {@code insert}. */
    public String word() {
        return word;
    }

    /** Action with this code. Throws {@link IllegalArgumentException} on a code that this version does not know. */
    public static Action ofCode(int code) {
        if (code < 1 || code >= BY_CODE.length) {
            throw new IllegalArgumentException("expected an action code 1 to 8, but got " + code);
        }
        return BY_CODE[code];
    }
}
