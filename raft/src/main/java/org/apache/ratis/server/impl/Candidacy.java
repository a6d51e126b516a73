package org.apache.ratis.server.impl;

import java.io.IOException;
import java.util.Collection;
import java.util.Optional;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.util.Timestamp;
import org.jspecify.annotations.NullMarked;
import org.jspecify.annotations.Nullable;

/**
 * The steps of a follower towards an election, which only Ratis' package can take. {@code LeaderLoss} says when they are due.
 * Thread-safe. The class alone is null-marked.
 */
@NullMarked
public final class Candidacy {

    private final RaftServerImpl member;

    /** @param at when Ratis' timer was last reset: by a leader's request, a new term, or a vote or pre-vote that was granted */
    public record Contact(long term, Timestamp at) {}

    public Candidacy(RaftServer.Division server) {
        this.member = (RaftServerImpl) server;
    }

    /** Empty unless this node is a follower that votes. Ratis ends a node that stands before it was added. */
    public Optional<Contact> lastContact() {
        return member.getRole()
                .getFollowerState()
                .filter(follower -> member.isRunning()
                        && member.getInfo().isFollower()
                        && member.getRaftConf().containsInConf(member.getId()))
                .map(follower -> new Contact(member.getInfo().getCurrentTerm(), follower.getLastRpcTime()));
    }

    /**
     * Stops believing in the leader until its next request, so that this follower grants pre-votes. It also resets Ratis' timer, which
     * would interfere, and returns that as the new contact. Does nothing if there was a later contact, or if a request of the leader is
     * still being stored.
     */
    public Optional<Contact> forgetLeader(Contact last) {
        synchronized (member) {
            FollowerState follower = member.getRole().getFollowerState().orElse(null);
            if (follower == null
                    || follower.getOutstandingOp() > 0
                    || !lastContact().equals(Optional.of(last))) {
                return Optional.empty();
            }
            member.getState().setLeader(null, "the leader is missed");
            follower.updateLastRpcTime(FollowerState.UpdateType.REQUEST_VOTE);
            return lastContact();
        }
    }

    /** Null if the log is empty. */
    public @Nullable TermIndex lastEntry() {
        return member.getState().getLastEntry();
    }

    /** Asks for a pre-vote, which changes no term. Blocks until the peer responds, or for Ratis' timeout of a request. */
    public RequestVoteReplyProto askForPreVote(RaftPeerId peer, long term, @Nullable TermIndex lastEntry)
            throws IOException {
        return member.getServerRpc()
                .requestVote(
                        ServerProtoUtils.toRequestVoteRequestProto(member.getMemberId(), peer, term, lastEntry, true));
    }

    /** False for a refusal, and for a vote that an election in the next term would not get or not count. */
    public static boolean isSupport(RequestVoteReplyProto reply, long term) {
        return reply.getServerReply().getSuccess() && reply.getTerm() <= term && LeaderElection.nonEmptyLog(reply);
    }

    /** The other voters, also those of the former configuration while the members change. */
    public Collection<RaftPeerId> others() {
        return member.getRaftConf().getOtherPeers(member.getId()).stream()
                .map(peer -> peer.getId())
                .toList();
    }

    /** True if these peers and this node are a majority. */
    public boolean isMajority(Collection<RaftPeerId> supporters) {
        return member.getRaftConf().hasMajority(supporters, member.getId());
    }

    /** Begins the next term as a candidate. Returns false, and does nothing, if there was a later contact or a leader is known. */
    public boolean stand(Contact last) {
        synchronized (member) {
            if (member.getInfo().getLeaderId() != null || !lastContact().equals(Optional.of(last))) {
                return false;
            }
            member.changeToCandidate(true);
            return true;
        }
    }
}
