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

    public static final Figure HIGHEST_RATE = new Figure("rate", "rows/s to each of five groups", Better.HIGHER);
    public static final Figure WRITTEN = context("written", "rows/s that the writers reached");
    public static final Figure DELAY = cost("delay", "delay, median, ms");
    public static final Figure DELAY_P99 = cost("delay.p99", "delay, 99th percentile, ms");
    public static final Figure DELAY_ORDERED = cost("delay.ordered", "delay in the ordered groups, median, ms");
    public static final Figure DELAY_UNORDERED = cost("delay.unordered", "delay in the other groups, median, ms");
    public static final Figure SERVER_CORES = context("cores.servers", "all servers, % of a core");
    public static final Figure CONNECTOR_CPU = cost("cpu.connector", "processor time of Kafka Connect, µs/message");
    public static final Figure COMPILER_CPU =
            context("cpu.compilers", "the compilers' part of all servers, µs/message");
    public static final Figure SOURCE_CPU = context("cpu.source", "Postgres and the writers, µs/message");
    public static final Figure RELAY_CORES = context("cores.relay", "the relay, % of a core");
    public static final Figure RELAY_LATE = context("relay.late", "the relay's mean excess delay each way, µs");
    public static final Figure MACHINE = context("machine", "the whole machine, % busy");

    public static final Figure FAILOVER_GAP = cost("failover.gap", "Longest gap after SIGKILL of the leader, s");

    public static final Figure FAILOVER_RATE = context("failover.rate", "rows/s, which is half of the highest rate");
    public static final Figure FAILOVER_USUAL = context("failover.usual", "delay before the kill, median, ms");
    public static final Figure FAILOVER_LONGEST = cost("failover.longest", "the latest row after it, ms");
    public static final Figure FAILOVER_END = cost("failover.end", "until the delay is within twice the usual one, s");

    /** Is no row. It is present if the compilers of a system were still busy when a measurement began. */
    public static final Figure NOT_WARM = context("cold", "not warm");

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

    private static Figure context(String key, String title) {
        return new Figure(key, title, Better.NEITHER);
    }

    /** This figure for one load of the production setup, where a message is a row that goes to all groups. */
    public Figure of(Load load) {
        return new Figure(load + "." + key, title.replace("/message", "/row"), better);
    }

    /** This figure for one kind of backlog. */
    public Figure of(Work work) {
        return new Figure(work.id + "." + key, title, better);
    }
}
