package dev.penstock.replicator.gaps;

import dev.penstock.storage.model.ClusterHistory;
import java.nio.charset.StandardCharsets;
import java.util.Optional;
import java.util.UUID;

/**
 * The application_name of a replicator's connections: {@code penstock:<cluster>:<node>:<term>:<history>}. It tells a leader
 * whether its slot's reader is a predecessor, which it may terminate, or anybody else, whom it must not.
 *
 * @param history empty, and left out of the text, if the reader began before its cluster had an identity. Releases without
 *     histories know only that form, and they can be members until then.
 */
public record ReaderName(String cluster, String node, long term, String history) {

    private static final String PRODUCT = "penstock";

    /** Limit of application_name in Postgres: NAMEDATALEN - 1 bytes. */
    private static final int MAX_BYTES = 63;

    private static final int CLUSTER_CHARS = 8;

    /** Relation of a reader to this leader. */
    public enum Verdict {
        /** Earlier leader, or an earlier connection of this one: may be terminated. */
        PREDECESSOR,
        /** Later leader: this one is deposed, and has not learned of it yet. */
        SUCCESSOR,
        /** Reader of another cluster or program. */
        FOREIGN
    }

    public static ReaderName of(String clusterId, String nodeId, long term) {
        return of(clusterId, nodeId, term, Optional.empty());
    }

    public static ReaderName of(String clusterId, String nodeId, long term, Optional<ClusterHistory> history) {
        String cluster = plain(clusterId, CLUSTER_CHARS);
        String id = history.map(known -> shortId(known.id())).orElse("");
        int room = MAX_BYTES - new ReaderName(cluster, "", term, id).toString().length();
        return new ReaderName(cluster, plain(nodeId, room), term, id);
    }

    /** Empty unless the name is that of a leader. Checks of a database connect with the lowest or the highest term. */
    static Optional<ReaderName> parse(String applicationName) {
        String[] parts = applicationName.split(":", -1);
        if (parts.length < 4 || parts.length > 5 || !parts[0].equals(PRODUCT)) {
            return Optional.empty();
        }
        try {
            return Optional.of(new ReaderName(
                            parts[1], parts[2], Long.parseLong(parts[3]), parts.length == 5 ? parts[4] : ""))
                    .filter(name -> name.term > 0 && name.term < Long.MAX_VALUE);
        } catch (NumberFormatException e) {
            return Optional.empty();
        }
    }

    /** The last 48 bits, all of which are random. */
    private static String shortId(UUID id) {
        String text = id.toString();
        return text.substring(text.lastIndexOf('-') + 1);
    }

    /** Text of ASCII characters without colons. */
    private static String plain(String text, int maxLength) {
        byte[] ascii = text.replace(':', '_').getBytes(StandardCharsets.US_ASCII);
        return new String(ascii, 0, Math.min(maxLength, ascii.length), StandardCharsets.US_ASCII);
    }

    /** @param own the cluster's history now, which it may have got after this name was made */
    public Verdict evaluate(String applicationName, Optional<ClusterHistory> own) {
        ReaderName other = parse(applicationName).orElse(null);
        if (other == null || !isOfSameCluster(other, own)) {
            return Verdict.FOREIGN;
        }
        // The history leaves less room for the node.
        boolean ownEarlier = other.term == term && other.node.startsWith(node);
        return other.term < term || ownEarlier ? Verdict.PREDECESSOR : Verdict.SUCCESSOR;
    }

    /** A restored cluster has its identity from the start, so a name without one is never its own. */
    private boolean isOfSameCluster(ReaderName other, Optional<ClusterHistory> own) {
        return other.isOf(cluster, own.map(ClusterHistory::id))
                && (!other.history.isEmpty()
                        || own.flatMap(ClusterHistory::parent).isEmpty());
    }

    /** Compares the history, or the start of the cluster's id if this name has none. */
    boolean isOf(String clusterId, Optional<UUID> historyId) {
        return history.isEmpty()
                ? cluster.equals(plain(clusterId, CLUSTER_CHARS))
                : historyId.map(ReaderName::shortId).equals(Optional.of(history));
    }

    @Override
    public String toString() {
        return PRODUCT + ":" + cluster + ":" + node + ":" + term + (history.isEmpty() ? "" : ":" + history);
    }
}
