package dev.penstock.storage.model;

/**
 * The last state of a document that readers have got.
 *
 * @param digest of the whole document
 * @param record its JSON, or only the small members of a large one
 */
public record SentDocument(long digest, byte[] record) {}
