package dev.penstock.broker.expressions;

/** A JSON part of a stored event; its place among the four of a body. */
enum Fragment {
    RECORD(0),
    CHANGES(1),
    UNCHANGED(2),
    KEY(3),
    /** The whole native JSON, which only a delivered event has. */
    EVENT(4);

    private final int place;

    Fragment(int place) {
        this.place = place;
    }

    int place() {
        return place;
    }
}
