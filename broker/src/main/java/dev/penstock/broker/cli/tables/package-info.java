/** The commands for tables. */
@NullMarked
package dev.penstock.broker.cli.tables;

import org.jspecify.annotations.NullMarked;
