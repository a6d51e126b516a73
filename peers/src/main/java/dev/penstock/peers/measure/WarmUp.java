package dev.penstock.peers.measure;

import dev.penstock.cluster.measure.Usage;
import dev.penstock.peers.report.Figure;
import dev.penstock.peers.report.Results;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;

/** Repeats a piece of work until the compilers of the servers and of the client are quiet. Stateless. */
final class WarmUp {

    /** The share of the machine's processor time that all compilers together may still use. */
    private static final double QUIET = 0.05;

    /** Compilers work in bursts, between which a shorter window would fall. */
    private static final long WINDOW_NANOS = TimeUnit.SECONDS.toNanos(10);

    private WarmUp() {}

    static void run(String name, Broker broker, Timing timing, Results results, Callable<?> work) throws Exception {
        List<ProcessHandle> processes = new ArrayList<>(broker.servers());
        processes.add(ProcessHandle.current());
        long endNanos = System.nanoTime() + TimeUnit.SECONDS.toNanos(timing.warmupSeconds());
        double share;
        do {
            long startNanos = System.nanoTime();
            long before = Usage.compilerMicros(processes);
            do {
                work.call();
            } while (timing.warmupSeconds() > 0 && System.nanoTime() - startNanos < WINDOW_NANOS);
            share = (Usage.compilerMicros(processes) - before)
                    * 1e3
                    / (System.nanoTime() - startNanos)
                    / Runtime.getRuntime().availableProcessors();
            results.progress("%s, warm-up: the compilers use %.0f %% of the machine".formatted(name, 100 * share));
        } while (share > QUIET && System.nanoTime() < endNanos);
        if (share > QUIET) {
            results.put(Figure.NOT_WARM, name);
            results.remark("**not warm** for %s: the compilers still used %.0f %% of the machine"
                    .formatted(name, 100 * share));
        }
    }
}
