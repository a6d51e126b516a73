package dev.penstock.broker.http;

import java.time.Duration;
import java.util.Set;

/**
 * Limits for one client. The defaults are documented; tests shorten the times.
 *
 * @param maxBodyBytes of an ordinary request
 * @param maxBatchBodyBytes of SQS batches and of requests with receipts
 * @param maxConnections from addresses outside the cluster
 * @param maxConnectionsPerAddress from one such address
 * @param maxPeerConnections from all members of the cluster together, counted separately
 * @param maxOpenConnections of all kinds together, so that the process keeps files for its store
 * @param headerDeadline from the first byte of a request to the end of its header
 * @param bodyDeadline from the end of the header to the end of the body
 * @param idle between two requests of a connection
 * @param writeStall without a byte of a response read by the client
 * @param leaderWait for a leader, for a request without a wait of its own
 * @param maxBufferedBodyBytes of all bodies that are being received
 */
public record HttpLimits(
        int maxRequestLineBytes,
        int maxHeaderBytes,
        int maxBodyBytes,
        int maxBatchBodyBytes,
        int maxConnections,
        int maxConnectionsPerAddress,
        int maxPeerConnections,
        int maxOpenConnections,
        Duration headerDeadline,
        Duration bodyDeadline,
        Duration idle,
        Duration writeStall,
        Duration leaderWait,
        long maxBufferedBodyBytes) {

    private static final int KIB = 1024;
    private static final int MIB = 1024 * KIB;

    /** Paths of Prisma Pulse's client, whose header has the fields of a model. */
    private static final Set<String> LONG_HEADER_PATHS = Set.of("/stream", "/subscribe");

    private static final int LONG_HEADER_BYTES = 64 * KIB;

    /** The limit for the path that is asked for the most. */
    public int longestHeaderBytes() {
        return Math.max(maxHeaderBytes, LONG_HEADER_BYTES);
    }

    public int maxHeaderBytes(String path) {
        return LONG_HEADER_PATHS.contains(path) ? longestHeaderBytes() : maxHeaderBytes;
    }

    public static HttpLimits defaults() {
        return new HttpLimits(
                8 * KIB,
                16 * KIB,
                2 * MIB,
                8 * MIB,
                2_000,
                200,
                2_000,
                1_000_000,
                Duration.ofSeconds(5),
                Duration.ofSeconds(15),
                Duration.ofSeconds(60),
                Duration.ofSeconds(30),
                Duration.ofSeconds(5),
                128L * MIB);
    }

    public HttpLimits withTimes(Duration header, Duration body, Duration idleTime, Duration stall) {
        return new HttpLimits(
                maxRequestLineBytes,
                maxHeaderBytes,
                maxBodyBytes,
                maxBatchBodyBytes,
                maxConnections,
                maxConnectionsPerAddress,
                maxPeerConnections,
                maxOpenConnections,
                header,
                body,
                idleTime,
                stall,
                leaderWait,
                maxBufferedBodyBytes);
    }

    public HttpLimits withLeaderWait(Duration wait) {
        return new HttpLimits(
                maxRequestLineBytes,
                maxHeaderBytes,
                maxBodyBytes,
                maxBatchBodyBytes,
                maxConnections,
                maxConnectionsPerAddress,
                maxPeerConnections,
                maxOpenConnections,
                headerDeadline,
                bodyDeadline,
                idle,
                writeStall,
                wait,
                maxBufferedBodyBytes);
    }

    public HttpLimits withConnections(int total, int perAddress, int peers) {
        return new HttpLimits(
                maxRequestLineBytes,
                maxHeaderBytes,
                maxBodyBytes,
                maxBatchBodyBytes,
                total,
                perAddress,
                peers,
                maxOpenConnections,
                headerDeadline,
                bodyDeadline,
                idle,
                writeStall,
                leaderWait,
                maxBufferedBodyBytes);
    }

    /**
     * Interval at which a connection checks its deadlines: fine enough for the shortest, coarse enough to cost nothing.
     */
    public long tickMillis() {
        long shortest = Math.min(
                Math.min(headerDeadline.toMillis(), bodyDeadline.toMillis()),
                Math.min(idle.toMillis(), writeStall.toMillis()));
        return Math.max(10, Math.min(500, shortest / 4));
    }
}
