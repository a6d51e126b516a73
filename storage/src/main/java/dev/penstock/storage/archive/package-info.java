/**
 * The files of an archive, which docs/reference/archive-format.md describes. They are a stored format.
 *
 * <p>Each range of a stream has its events, an index, and a description ({@code ArchiveFile}) that is written last. {@code FileWriter}
 * builds the first two, {@code Archive} finds the descriptions of one history, and {@code FileReader} turns the files into batches again.
 * A {@code Catalog} searches the names of descriptions, and a {@code Walk} reads a range of any length in bounded memory.
 * {@code ArchiveProgress} is what the cluster stores of an archive, and {@code Confirmations} decides when a file counts as archived.
 * Nothing here needs a cluster.
 */
@NullMarked
package dev.penstock.storage.archive;

import org.jspecify.annotations.NullMarked;
