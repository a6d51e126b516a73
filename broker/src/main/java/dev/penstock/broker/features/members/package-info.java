/** Adds, removes and upgrades the nodes of a cluster. */
@NullMarked
package dev.penstock.broker.features.members;

import org.jspecify.annotations.NullMarked;
