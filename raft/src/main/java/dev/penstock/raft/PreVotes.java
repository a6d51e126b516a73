package dev.penstock.raft;

import java.io.IOException;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.apache.ratis.proto.RaftProtos.RequestVoteReplyProto;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.Candidacy;
import org.apache.ratis.server.protocol.TermIndex;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The pre-votes that a follower collects from the other followers in one term. Ratis' own round cannot be used, because after a
 * refusal it waits a whole election timeout for the lost leader's response. One thread; each request has a thread of its own.
 */
final class PreVotes {
    private static final Logger LOG = LoggerFactory.getLogger(PreVotes.class);

    private final RaftServer.Division member;
    private final Candidacy candidacy;
    private final long term;
    private final @Nullable TermIndex lastEntry;
    private final List<RaftPeerId> voters;
    private final Semaphore responses = new Semaphore(0);

    /** A request completes with the end of the voter's log if the voter supports this node. */
    private final Map<RaftPeerId, CompletableFuture<Optional<TermIndex>>> requests = new HashMap<>();

    /** @param lastEntry the end of this node's log; null stands for an empty log, which gets no votes */
    PreVotes(RaftServer.Division member, RaftPeerId leader, long term, @Nullable TermIndex lastEntry) {
        this.member = member;
        this.candidacy = new Candidacy(member);
        this.term = term;
        this.lastEntry = lastEntry;
        this.voters =
                candidacy.others().stream().filter(id -> !id.equals(leader)).toList();
    }

    /** Asks each voter that has not agreed yet, unless its response is still to come. It does not wait. */
    void ask() {
        for (RaftPeerId voter : voters) {
            CompletableFuture<Optional<TermIndex>> earlier = requests.get(voter);
            if (earlier == null || (earlier.isDone() && earlier.join().isEmpty())) {
                CompletableFuture<Optional<TermIndex>> request = new CompletableFuture<>();
                requests.put(voter, request);
                RaftThreads.daemon(() -> send(voter, request), "penstock-pre-vote")
                        .start();
            }
        }
    }

    private void send(RaftPeerId voter, CompletableFuture<Optional<TermIndex>> request) {
        try {
            RequestVoteReplyProto reply = candidacy.askForPreVote(voter, term, lastEntry);
            if (Candidacy.isSupport(reply, term)) {
                request.complete(Optional.of(TermIndex.valueOf(reply.getLastEntry())));
            }
        } catch (IOException | RuntimeException e) {
            LOG.debug("No pre-vote from {}", voter, e);
            // If the voter was down earlier, gRPC would fail all requests until its next attempt, up to two minutes
            // later.
            if (member.getInfo().isFollower()) {
                member.getRaftServer().getServerRpc().handleException(voter, e, true);
            }
        } finally {
            request.complete(Optional.empty());
            responses.release();
        }
    }

    /** Returns true as soon as a majority agrees, and false when all voters have responded or the time is over. */
    boolean awaitMajority(long millis) throws InterruptedException {
        long untilNanos = System.nanoTime() + TimeUnit.MILLISECONDS.toNanos(millis);
        while (true) {
            boolean complete = requests.values().stream().allMatch(CompletableFuture::isDone);
            if (candidacy.isMajority(supporters().keySet())) {
                return true;
            }
            if (complete || !responses.tryAcquire(untilNanos - System.nanoTime(), TimeUnit.NANOSECONDS)) {
                return false;
            }
        }
    }

    /** Breaks the tie between followers that support each other, whose logs must be equal: the smallest id stands. */
    boolean winsTie() {
        Collection<String> equals = supporters().entrySet().stream()
                .filter(supporter -> supporter.getValue().equals(lastEntry))
                .map(supporter -> supporter.getKey().toString())
                .toList();
        return !equals.isEmpty()
                && equals.stream().allMatch(id -> member.getId().toString().compareTo(id) < 0);
    }

    private Map<RaftPeerId, TermIndex> supporters() {
        Map<RaftPeerId, TermIndex> logEnds = new HashMap<>();
        requests.forEach(
                (voter, request) -> request.getNow(Optional.empty()).ifPresent(end -> logEnds.put(voter, end)));
        return logEnds;
    }
}
