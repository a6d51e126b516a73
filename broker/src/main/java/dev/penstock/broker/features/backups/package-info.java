/** The leader's part in backups: snapshots for them, and their schedule. */
@NullMarked
package dev.penstock.broker.features.backups;

import org.jspecify.annotations.NullMarked;
