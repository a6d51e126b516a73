/** The commands for sources. */
@NullMarked
package dev.penstock.broker.cli.sources;

import org.jspecify.annotations.NullMarked;
