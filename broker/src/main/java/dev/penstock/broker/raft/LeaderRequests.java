package dev.penstock.broker.raft;

import dev.penstock.broker.raft.disk.NodeIdentity;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.thirdparty.io.grpc.ForwardingServerCallListener.SimpleForwardingServerCallListener;
import org.apache.ratis.thirdparty.io.grpc.Metadata;
import org.apache.ratis.thirdparty.io.grpc.ServerCall;
import org.apache.ratis.thirdparty.io.grpc.ServerCallHandler;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.jspecify.annotations.Nullable;

/**
 * Notes who leads from the requests of leaders, before Ratis gets them. Ratis accepts a new leader only after it has written
 * the new term, so a node with a stalled disk would not know where to forward its clients' requests. Thread-safe.
 */
final class LeaderRequests implements ServerInterceptor {

    record Sender(long term, String nodeId) {}

    private final AtomicReference<@Nullable Sender> newest = new AtomicReference<>();

    /** The leader with the highest term that has sent a request. */
    Optional<Sender> newest() {
        return Optional.ofNullable(newest.get());
    }

    @Override
    public <Q, A> ServerCall.Listener<Q> interceptCall(
            ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
        return new SimpleForwardingServerCallListener<>(next.startCall(call, headers)) {
            @Override
            public void onMessage(Q message) {
                if (message instanceof AppendEntriesRequestProto append) {
                    note(append);
                }
                super.onMessage(message);
            }
        };
    }

    private void note(AppendEntriesRequestProto append) {
        long term = append.getLeaderTerm();
        newest.updateAndGet(known -> known != null && known.term() >= term
                ? known
                : new Sender(
                        term,
                        NodeIdentity.nodeIdOf(
                                append.getServerRequest().getRequestorId().toStringUtf8())));
    }
}
