package dev.penstock.storage.model;

/**
 * The values of the join columns of some rows, by their keys. Only the builder of documents interprets them.
 *
 * @param number not negative
 * @param links empty to remove the page
 */
public record LinkPage(long number, byte[] links) {}
