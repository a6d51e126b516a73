/** The command {@code peers/run}: its options, and the order of the work. */
@NullMarked
package dev.penstock.peers.cli;

import org.jspecify.annotations.NullMarked;
