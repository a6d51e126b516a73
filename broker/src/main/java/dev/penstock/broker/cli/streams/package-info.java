/** The commands for streams. */
@NullMarked
package dev.penstock.broker.cli.streams;

import org.jspecify.annotations.NullMarked;
