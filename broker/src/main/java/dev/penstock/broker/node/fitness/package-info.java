/**
 * Whether a node could do a leader's work. Each node tries its {@link dev.penstock.broker.node.fitness.Duty duties} now and then
 * ({@code Trials}), and reports its obstacles in its status. A leader that has an obstacle hands over to a node that has fewer
 * ({@code FitnessTransfer}). No decision depends on the kind of an error.
 */
@NullMarked
package dev.penstock.broker.node.fitness;

import org.jspecify.annotations.NullMarked;
