/** The commands for backups. */
@NullMarked
package dev.penstock.broker.cli.backups;

import org.jspecify.annotations.NullMarked;
