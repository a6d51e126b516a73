package dev.penstock.storage.model;

/** Where the events of a stream come from. Only the name of a stream stores its kind. */
public enum StreamKind {
    /** It has the name of its source, and also the messages that are sent to its queues. */
    SOURCE,
    /** It is filled from an archive, and its {@link StreamName} has a label. */
    FILLED,
    /** The machine keeps the dead letters of another stream in it. It has holes, and no client sees it. */
    DEAD_LETTERS;

    /** No source and no other stream can have this suffix. */
    static final String DEAD_LETTERS_SUFFIX = ".dead";

    public static StreamKind of(String stream) {
        if (stream.endsWith(DEAD_LETTERS_SUFFIX)) {
            return DEAD_LETTERS;
        }
        return stream.indexOf('.') < 0 ? SOURCE : FILLED;
    }

    /** Returns whether it gets new changes. Only such a stream is a default, is part of a resource file, and can outgrow the disk. */
    public boolean hasSource() {
        return switch (this) {
            case SOURCE -> true;
            case FILLED, DEAD_LETTERS -> false;
        };
    }
}
