package dev.penstock.storage.model;

/** When a {@link StoredBatch} was committed and appended, which is known without reading it. */
public record BatchTimes(long logIndex, long wallMillis, long maxCommitMicros) {}
