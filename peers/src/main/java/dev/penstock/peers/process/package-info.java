/** Starts and ends processes, and reads what they use. Linux only. */
@NullMarked
package dev.penstock.peers.process;

import org.jspecify.annotations.NullMarked;
