package dev.penstock.client;

import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/**
 * Selects the URL of each request. One URL is used until it fails. Requests that the leader handles go to the leader's
 * URL if that is known: each response names the node that sent it, and the leader. A URL that has fallen silent is avoided until it
 * responds again. URLs are numbered from 0. Thread-safe.
 */
final class Nodes {

    /** Interval for URLs that never lead to the leader, such as those of load balancers. */
    private static final long ASK_EVERY_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** By URL, id of the node that answered last; empty if none did, or if the last request failed. */
    private final String[] ids;

    private final BitSet silent = new BitSet();
    private String leader = "";
    private int current;
    private long nextAskNanos;

    /** @param nowNanos {@link System#nanoTime()} */
    Nodes(int urls, long nowNanos) {
        ids = new String[urls];
        Arrays.fill(ids, "");
        nextAskNanos = nowNanos;
    }

    /** For requests that every node answers by itself. */
    synchronized int any() {
        return current;
    }

    /** For requests that other nodes forward to the leader. */
    synchronized int leader() {
        int url = urlOfLeader();
        return url < 0 ? current : url;
    }

    private int urlOfLeader() {
        return leader.isEmpty() ? -1 : Arrays.asList(ids).indexOf(leader);
    }

    /**
     * @param node id of the node that answered; empty from versions that do not send it
     * @param knownLeader id of the leader, as that node knows it; empty if it knows none
     */
    synchronized void answered(int url, String node, String knownLeader) {
        silent.clear(url);
        if (silent.get(current)) {
            current = url;
        }
        if (node.isEmpty()) {
            return;
        }
        ids[url] = node;
        // A node without a leader only proves that it does not lead itself.
        if (!knownLeader.isEmpty() || node.equals(leader)) {
            leader = knownLeader;
        }
    }

    /** Called after a failed request: the next one goes to another URL. */
    synchronized void failed(int url) {
        ids[url] = "";
        if (url == current) {
            int next = after(url, new BitSet(), false);
            current = next < 0 ? (url + 1) % ids.length : next;
        }
    }

    synchronized void fellSilent(int url) {
        silent.set(url);
        failed(url);
    }

    synchronized List<Integer> silent() {
        return silent.stream().boxed().toList();
    }

    /**
     * Returns the next URL that has not been tried, or -1 if there is none.
     *
     * @param orSilent whether a silent URL will do if no other is left
     */
    synchronized int after(int url, BitSet tried, boolean orSilent) {
        int lastResort = -1;
        for (int step = 1; step <= ids.length; step++) {
            int next = (url + step) % ids.length;
            if (!tried.get(next) && !silent.get(next)) {
                return next;
            }
            if (!tried.get(next) && orSilent && lastResort < 0) {
                lastResort = next;
            }
        }
        return lastResort;
    }

    /** URLs to ask for their node, because one of them may be the leader's. Empty until the next interval. */
    synchronized List<Integer> toAsk(long nowNanos) {
        if (leader.isEmpty() || urlOfLeader() >= 0 || nowNanos - nextAskNanos < 0) {
            return List.of();
        }
        nextAskNanos = nowNanos + ASK_EVERY_NANOS;
        return IntStream.range(0, ids.length)
                .filter(url -> url != current)
                .boxed()
                .toList();
    }
}
