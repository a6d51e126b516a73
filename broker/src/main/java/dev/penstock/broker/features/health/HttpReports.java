package dev.penstock.broker.features.health;

import dev.penstock.base.status.HttpReport;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpCounters.Limit;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Makes the {@link HttpReport} of this node from the counters of its server. Thread-safe, never blocks. */
public final class HttpReports {

    /** These are counted with the limits, but refuse no request of a working client. */
    private static final Set<Limit> HARMLESS = Set.of(Limit.IDLE, Limit.TLS_HANDSHAKE, Limit.MALFORMED);

    private final HttpCounters counters;
    private final Map<Limit, RecentIncrease> limits = new HashMap<>();
    private final RecentIncrease denials = new RecentIncrease();
    private final RecentIncrease reloadFailures = new RecentIncrease();

    public HttpReports(HttpCounters counters) {
        this.counters = counters;
    }

    public synchronized HttpReport report(long nowMillis) {
        List<String> reached = new ArrayList<>();
        for (Limit limit : Limit.values()) {
            RecentIncrease hits = limits.computeIfAbsent(limit, unused -> new RecentIncrease());
            if (!HARMLESS.contains(limit) && hits.observe(counters.hits(limit), nowMillis) > 0) {
                reached.add(limit.word());
            }
        }
        long denied = Arrays.stream(HttpCounters.Denial.values())
                .mapToLong(counters::denials)
                .sum();
        return new HttpReport(
                counters.tlsEnd(),
                reloadFailures.observe(counters.tlsReloadFailures(), nowMillis) > 0,
                reached,
                denials.observe(denied, nowMillis));
    }
}
