package dev.penstock.broker.http.server;

import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpLimits;
import dev.penstock.broker.http.InMemoryGroups;
import dev.penstock.broker.http.TestNode;
import dev.penstock.storage.model.GroupConfig;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** A leader with the group {@code orders}, and a follower that has the limits and trusts the proxies. */
final class ProxiedNodes implements AutoCloseable {

    final TestNode leader;
    final TestNode follower;

    ProxiedNodes(HttpLimits limits, String... proxies) throws IOException {
        InMemoryGroups groups = new InMemoryGroups().with("orders", GroupConfig.Ordering.NONE);
        leader = TestNode.start("n1", groups);
        follower = new TestNode(
                "n2",
                groups,
                limits,
                Set.of(),
                new HttpCounters(),
                Optional.empty(),
                TrustedProxies.of(List.of(proxies)));
        leader.leader.leads("n1");
        follower.leader.follows("n1");
        follower.peers.put("n1", leader.uri());
    }

    @Override
    public void close() {
        follower.close();
        leader.close();
    }
}
