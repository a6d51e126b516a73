/** The leader's part in backups: snapshots for them, and their schedule. */
@NullMarked
package dev.penstock.broker.backup;

import org.jspecify.annotations.NullMarked;
