/** The commands for the history of rows. */
@NullMarked
package dev.penstock.broker.cli.history;

import org.jspecify.annotations.NullMarked;
