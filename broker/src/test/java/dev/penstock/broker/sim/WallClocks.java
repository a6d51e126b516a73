package dev.penstock.broker.sim;

import dev.penstock.broker.engine.tasks.OutageCounter;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** The wall clocks of three nodes. One is a day behind, one is an hour ahead, and the first one keeps jumping forward by a minute. */
record WallClocks(World world) implements OutageCounter.Clocks {

    @Override
    public Map<String, CompletableFuture<Long>> wallMillis() {
        long trueMillis = 1_700_000_000_000L + world.nowNanos / 1_000_000;
        return new TreeMap<>(Map.of(
                "n1", CompletableFuture.completedFuture(trueMillis + world.nowNanos / 3_000_000_000L * 60_000),
                "n2", CompletableFuture.completedFuture(trueMillis - 86_400_000),
                "n3", CompletableFuture.completedFuture(trueMillis + 3_600_000)));
    }
}
