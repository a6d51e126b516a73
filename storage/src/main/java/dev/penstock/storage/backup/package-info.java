/** Backups as files in a target: their format, and how they are written, read and pruned. */
@NullMarked
package dev.penstock.storage.backup;

import org.jspecify.annotations.NullMarked;
