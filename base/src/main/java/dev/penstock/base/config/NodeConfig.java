package dev.penstock.base.config;

import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Valid configuration of a node. Only {@link ConfigLoader} creates one, so that users need no further checks.
 *
 * @param peers all nodes of the cluster, including this one; never empty
 * @param source empty = the node only serves the log
 * @param insecure true if other machines may connect without TLS
 */
public record NodeConfig(
        @ConfigKey(key = "cluster", doc = "The same on all nodes.")
        ClusterSettings cluster,

        @ConfigKey(key = "node", doc = "The node and its directories.")
        IdentitySettings node,

        @ConfigKey(key = "http", doc = "The port for clients.")
        HttpSettings http,

        @ConfigKey(key = "raft", doc = "The port for the other nodes.")
        RaftSettings raft,

        @ConfigKey(
                key = "peers",
                doc = "All nodes, including this one: an odd number to form a cluster. Optional for a single node.")
        List<PeerSettings> peers,

        @ConfigKey(
                key = "source",
                doc = "The Postgres database to read; without it the node only serves its log. The same on all nodes.")
        Optional<SourceSettings> source,

        @ConfigKey(key = "keys", doc = "Keys of the HTTP API, at least one. The same on all nodes.")
        List<KeySettings> keys,

        @ConfigKey(key = "metrics", doc = "Access to `/metrics`.")
        MetricsSettings metrics,

        @ConfigKey(key = "limits", doc = "[Limits](http-api.md#limits) for clients.")
        LimitSettings limits,

        @ConfigKey(key = "delivery", doc = "Optimisations of delivery. The same on all nodes.")
        DeliverySettings delivery,

        @ConfigKey(key = "sqs", doc = "Names of queues in SQS. The same on all nodes.")
        SqsSettings sqs,

        @ConfigKey(key = "webhooks", doc = "How [webhooks](../deliver/webhooks.md) are sent. The same on all nodes.")
        WebhookSettings webhooks,

        @ConfigKey(key = "storage", doc = "Memory and disk.")
        StorageSettings storage,

        @ConfigKey(
                key = "backup",
                doc = "Scheduled [backups](../production/backup.md); without it there are none. The same on all nodes.")
        Optional<BackupSettings> backup,

        @ConfigKey(
                key = "aws",
                doc =
                        "The node's [credentials for AWS](../production/security.md#credentials-for-aws); without it the node looks for none.")
        Optional<AwsSettings> aws,

        @ConfigKey(key = "timeouts", doc = "How long a node waits.")
        TimeoutSettings timeouts,

        @ConfigKey(key = "log", doc = "The program's log, which always goes to standard error.")
        LogSettings log,

        @ConfigKey(
                key = "allow_loopback",
                doc =
                        "Lets webhooks and sinks connect to the node's own machine. `penstock init` sets it if all nodes are on localhost.",
                fallback = "false")
        boolean allowsLoopback,

        @ConfigKey(key = "insecure", doc = "Sets `http.insecure` and `raft.insecure`.", fallback = "false")
        boolean insecure) {

    public NodeConfig {
        peers = List.copyOf(peers);
        keys = List.copyOf(keys);
    }

    /** This node's entry in {@link #peers}, with its addresses for clients and other nodes. */
    public PeerSettings self() {
        return peers.stream()
                .filter(peer -> peer.id().equals(node.id()))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("expected " + node.id() + " among the peers " + peers));
    }

    /** The private networks to which webhooks and sinks may connect. */
    public List<String> allowedNetworks() {
        return Stream.concat(
                        webhooks.allowedNetworks().stream(),
                        allowsLoopback ? Stream.of("127.0.0.0/8", "::1") : Stream.<String>empty())
                .toList();
    }
}
