package dev.penstock.peers.measure;

/** How long each measurement takes. The options of the command describe the components. */
public record Timing(
        int warmupSeconds, int rounds, int roundSeconds, int latencySeconds, int failoverSeconds, int restartSeconds) {}
