/** The history of a row: finds its events by the key hashes in the index of each batch, and compares its versions. */
@NullMarked
package dev.penstock.broker.features.history;

import org.jspecify.annotations.NullMarked;
