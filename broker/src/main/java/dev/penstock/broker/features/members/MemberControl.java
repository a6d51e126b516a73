package dev.penstock.broker.features.members;

import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Reads and changes the members of the cluster. {@code broker.cluster} implements it; never blocks. */
public interface MemberControl {

    Members members();

    /**
     * Makes a change, on the leader. Completes when it is done, or with {@link Members#changing} if it takes long: the same
     * request then waits for the same change. Fails with a refusal that names the reason.
     */
    CompletableFuture<Members> change(Change change);

    /**
     * The voters of Raft, sorted by node id.
     *
     * @param changing whether a change of members is running
     * @param leader node id; empty while there is none
     */
    record Members(boolean changing, Optional<String> leader, List<Voter> voters) {
        public Members {
            voters = List.copyOf(voters);
        }
    }

    /**
     * @param peerId changes when the node is replaced under the same id
     * @param http host:port
     * @param raft host:port
     */
    record Voter(String id, String peerId, String http, String raft) {}

    /** What an operator asks for. Ids and addresses are as the operator gave them. */
    sealed interface Change {}

    record Add(String id, String http) implements Change {}

    record Remove(String id) implements Change {}

    /** @param http of the new node; empty if it has the address of the old one */
    record Replace(String oldId, String newId, Optional<String> http) implements Change {}

    record TransferLeader(String to) implements Change {}
}
