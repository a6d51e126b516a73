/**
 * Adds, removes and upgrades the nodes of a cluster.
 *
 * <p>Raft's configuration says who is a member, and has both addresses of each. {@code MemberBook}
 * ({@code raft.members}) gives them to everything that talks between nodes, and prefers an entry of {@code peers} that
 * an operator has edited since. Ratis keeps the first address that it sees of a peer, so {@code PeerConnections}
 * replaces it with the present one.
 *
 * <p>On the leader, {@code MemberChanges} runs one change at a time. {@code ChangeSteps} asks the members and the new
 * node how they are, {@code ChangeRules} decides, and {@code RaftMembers} has Ratis copy the log and change the voters
 * by joint consensus. A leader that is to leave hands over first. A removed node gets no entry that says so:
 * {@code OwnMembership} asks the others when it hears of no leader.
 */
@NullMarked
package dev.penstock.broker.features.members;

import org.jspecify.annotations.NullMarked;
