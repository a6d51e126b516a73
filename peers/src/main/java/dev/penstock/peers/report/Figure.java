package dev.penstock.peers.report;

/** A row of a table. */
public record Figure(String key, String title, Better better) {
    public static final Figure RATE = new Figure("rate", "messages/s", Better.HIGHER);
    public static final Figure SPREAD = new Figure("spread", "best minus worst round, %", Better.NEITHER);
    public static final Figure SERVER_CPU = cost("cpu.servers", "processor time of all servers, µs/message");
    public static final Figure LEADER_CPU = cost("cpu.leader", "processor time of the leader, µs/message");
    public static final Figure FOLLOWER_CPU = cost("cpu.follower", "processor time of each follower, µs/message");
    public static final Figure CLIENT_CPU = cost("cpu.client", "processor time of the client, µs/message");
    public static final Figure MEMORY = cost("memory", "resident memory of all servers, MiB");
    public static final Figure STORED = cost("disk.stored", "kept on the disk of each node, bytes/message");

    public static final Figure LATENCY_P50 = cost("latency.p50", "INSERT to consumer, p50, ms");
    public static final Figure LATENCY_P99 = cost("latency.p99", "INSERT to consumer, p99, ms");
    public static final Figure LATENCY_LOAD =
            new Figure("latency.load", "INSERT to consumer, measured at rows/s", Better.NEITHER);
    public static final Figure FAILOVER_GAP = cost("failover.gap", "Longest gap after SIGKILL of the leader, s");

    public static final Figure UNTIL_READY = cost("restart.ready", "from the start until ready, s");
    public static final Figure FIRST_SHARE =
            new Figure("restart.first", "share of the warm rate in the first 3 s, %", Better.HIGHER);
    public static final Figure UNTIL_HALF = cost("restart.half", "from ready until half of the warm rate, s");
    public static final Figure UNTIL_NINE_TENTHS =
            cost("restart.most", "from ready until nine tenths of the warm rate, s");

    /** Decides which way a ratio is taken. */
    public enum Better {
        HIGHER,
        LOWER,
        NEITHER
    }

    private static Figure cost(String key, String title) {
        return new Figure(key, title, Better.LOWER);
    }

    /** This figure for one kind of backlog. */
    public Figure of(Work work) {
        return new Figure(work.id + "." + key, title, better);
    }
}
