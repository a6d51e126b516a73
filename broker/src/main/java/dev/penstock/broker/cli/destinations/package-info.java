/** The commands for destinations. */
@NullMarked
package dev.penstock.broker.cli.destinations;

import org.jspecify.annotations.NullMarked;
