/** Starts each system, and fills and consumes its queues with its own Java client. */
@NullMarked
package dev.penstock.peers.systems;

import org.jspecify.annotations.NullMarked;
