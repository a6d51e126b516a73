/** The commands for setting up a cluster. */
@NullMarked
package dev.penstock.broker.cli.setup;

import org.jspecify.annotations.NullMarked;
