package dev.penstock.storage.model;

/** How Postgres compares text. */
public enum Collation {
    /** By code point, and only the letters of ASCII have a case. */
    C,
    CODE_POINTS,
    /** In the order of a language. Only identical texts are equal. */
    LANGUAGE,
    NONDETERMINISTIC
}
