/** The commands for running a node. */
@NullMarked
package dev.penstock.broker.cli.node;

import org.jspecify.annotations.NullMarked;
