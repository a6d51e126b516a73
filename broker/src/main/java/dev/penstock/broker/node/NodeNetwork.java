package dev.penstock.broker.node;

import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.net.EventLoops;
import dev.penstock.broker.features.members.Introductions;
import dev.penstock.broker.features.members.MemberUrls;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.peer.PeerClient;
import dev.penstock.broker.http.peer.PeerHandlers;
import dev.penstock.broker.http.peer.PeerKeys;
import dev.penstock.broker.http.peer.PeerTls;
import dev.penstock.broker.node.cluster.ClusterPeers;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.members.MemberBook;
import java.nio.charset.StandardCharsets;
import java.time.Duration;

/**
 * What a node talks to clients and to other nodes with.
 *
 * @param client calls other nodes
 * @param handlers of the calls from other nodes; parts add theirs as they open
 * @param urls of the present members
 * @param peers the calls that every node answers
 */
record NodeNetwork(
        EventLoops loops,
        PeerKeys keys,
        PeerClient client,
        PeerHandlers handlers,
        MemberUrls urls,
        Introductions introductions,
        ClusterPeers peers,
        HttpCounters counters,
        FileBudget files) {

    static NodeNetwork open(NodeConfig config, DataDirectory directory, OpenParts open) throws StartRefused {
        String nodeId = config.node().id();
        MemberUrls urls = new MemberUrls(
                MemberBook.open(directory, config.cluster().id(), NodeSettings.peers(config)),
                config.http().tls().isPresent());
        EventLoops loops = open.add(
                "network threads",
                new EventLoops(
                        EventLoops.DEFAULT_WORKERS,
                        Duration.ofMillis(config.timeouts().shutdownMillis())));
        PeerKeys keys = new PeerKeys(config.cluster().secret().reveal().getBytes(StandardCharsets.UTF_8));
        PeerClient client = open.add(
                "peer channels",
                new PeerClient(loops, keys, nodeId, config.http().tls().map(tls -> new PeerTls())));
        return new NodeNetwork(
                loops,
                keys,
                client,
                new PeerHandlers(),
                urls,
                new Introductions(client, urls),
                new ClusterPeers(nodeId, client, urls::all),
                new HttpCounters(),
                FileBudget.ofThisProcess(config.limits()));
    }

    MemberBook members() {
        return urls.book();
    }
}
