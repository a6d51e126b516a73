package dev.penstock.storage.model;

/**
 * Where a stored batch lies in its stream, and how large and how old it is.
 *
 * @param stampMillis log time of its append
 */
public record BatchExtent(long baseOffset, long endOffset, int bytes, long stampMillis) {}
