package dev.penstock.base.config;

/** Time-outs of the node. */
public record TimeoutSettings(
        @ConfigKey(
                key = "election_min",
                doc =
                        "A follower that hears nothing from the leader for a random time from this to `election_max` starts an election. The same on all nodes.",
                fallback = "600ms",
                atLeast = "150ms",
                atMost = "30s")
        long electionMinMillis,

        @ConfigKey(
                key = "election_max",
                doc = "Also: a leader that reaches no majority for this long steps down.",
                fallback = "1200ms",
                atLeast = "300ms",
                atMost = "60s")
        long electionMaxMillis,

        @ConfigKey(
                key = "step_down_wait",
                doc =
                        "How long a leader that lost its majority leaves the candidacy to others. A leader whose process has paused for longer than this steps down.",
                fallback = "2s",
                atLeast = "100ms",
                atMost = "60s")
        long stepDownWaitMillis,

        @ConfigKey(
                key = "leader_wait",
                doc = "How long a request without a `wait` of its own waits for a leader and its response.",
                fallback = "5s",
                atLeast = "100ms",
                atMost = "60s")
        long leaderWaitMillis,

        @ConfigKey(
                key = "shutdown",
                doc = "Time for an orderly stop, with the handover of leadership.",
                fallback = "10s",
                atLeast = "1s",
                atMost = "10m")
        long shutdownMillis) {}
