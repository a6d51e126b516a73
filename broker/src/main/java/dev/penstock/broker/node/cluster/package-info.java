/** What the nodes tell each other beside Raft, and what follows from it, such as a repair or a change of the leader. */
@NullMarked
package dev.penstock.broker.node.cluster;

import org.jspecify.annotations.NullMarked;
