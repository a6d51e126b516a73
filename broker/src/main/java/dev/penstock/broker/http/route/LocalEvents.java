package dev.penstock.broker.http.route;

import dev.penstock.broker.http.Response;
import java.util.concurrent.CompletableFuture;

/** The events in the log of a node that forwards requests, which the leader need not send to it. Never blocks. */
public interface LocalEvents {

    /** Returns the Raft index up to which the leader may leave events out of a response, or 0 if it must send them all. */
    long readableIndex();

    /** Completes with the client's response, which is the leader's unless that lacks events. Fails if they cannot be read. */
    CompletableFuture<Response> fillIn(Response ofLeader);
}
