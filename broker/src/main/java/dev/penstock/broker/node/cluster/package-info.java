/** The nodes as a cluster: what they tell each other beside Raft, and what follows from it, such as a handover or an upgrade. */
@NullMarked
package dev.penstock.broker.node.cluster;

import org.jspecify.annotations.NullMarked;
