/**
 * Collects what the nodes report, and turns the findings of all features into alerts.
 *
 * <p>Once a second each node asks the others for their {@code NodeStatus}, and {@code AlertRules} turns the answers and
 * a survey of the groups into findings. {@code AlertHistory} raises a finding as an alert when it has lasted for the
 * delay of its {@code AlertCode}. The leader's alerts travel with every status, so all nodes show the same list, also
 * one that reaches the leader only through another node. A node without such a list shows its own.
 *
 * <p>Whatever can wait for the disk is read through {@code BoundedRead}, which returns the last value after half a
 * second. So a node whose disk has stalled still reports, and says so. docs/internals/extending.md has the recipe for a new alert.
 */
@NullMarked
package dev.penstock.broker.features.health;

import org.jspecify.annotations.NullMarked;
