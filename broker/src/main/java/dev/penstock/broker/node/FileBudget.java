package dev.penstock.broker.node;

import com.sun.management.UnixOperatingSystemMXBean;
import dev.penstock.base.config.LimitSettings;
import dev.penstock.broker.http.HttpLimits;
import java.lang.management.ManagementFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Divides the files that this process may open. A store that cannot open one halts the node, so connections get only what it leaves.
 *
 * @param httpConnections of clients and nodes together
 * @param webhookConnections with a request in flight. As many may be idle beside them.
 */
record FileBudget(int httpConnections, int webhookConnections) {

    /**
     * RocksDB keeps up to 256 files open, and the HTTP port has up to 176 connections above its limit, for nodes, probes and refusals.
     * The rest is for Raft, snapshots, Postgres and sinks.
     */
    private static final int RESERVED = 256 + 176 + 128;

    /** The store seldom takes all that is reserved, so a node with very few files still serves some clients. */
    private static final int LEAST_SPARE = 64;

    private static final int UNLIMITED = HttpLimits.defaults().maxOpenConnections();

    private static final Logger LOG = LoggerFactory.getLogger(FileBudget.class);

    static FileBudget ofThisProcess(LimitSettings limits) {
        if (!(ManagementFactory.getOperatingSystemMXBean() instanceof UnixOperatingSystemMXBean system)) {
            return new FileBudget(UNLIMITED, limits.webhookConnections());
        }
        long allowed = system.getMaxFileDescriptorCount();
        long open = system.getOpenFileDescriptorCount();
        // Clients and their WebSockets each have the limit.
        int wanted = 2 * limits.connections() + HttpLimits.defaults().maxPeerConnections();
        FileBudget budget = of(allowed < 0 ? UNLIMITED : allowed - open, limits.webhookConnections());
        if (budget.httpConnections < wanted || budget.webhookConnections < limits.webhookConnections()) {
            LOG.warn(
                    "This process may open only {} files, so it takes at most {} HTTP connections and makes at most {} to webhooks. For the"
                            + " configured limits, raise LimitNOFILE of the systemd unit, nofile of the container or ulimit -n to {}",
                    allowed,
                    budget.httpConnections,
                    budget.webhookConnections,
                    open
                            + RESERVED
                            + Math.max(wanted + 2L * limits.webhookConnections(), 8L * limits.webhookConnections()));
        }
        return budget;
    }

    /** Webhooks get at most a quarter, because their requests can wait for a connection and those of clients cannot. */
    static FileBudget of(long unusedFiles, int webhookConnections) {
        int spare = (int) Math.min(UNLIMITED, Math.max(LEAST_SPARE, unusedFiles - RESERVED));
        int webhooks = Math.min(webhookConnections, spare / 8);
        return new FileBudget(spare - 2 * webhooks, webhooks);
    }
}
