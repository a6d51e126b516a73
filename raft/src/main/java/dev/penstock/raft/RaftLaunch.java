package dev.penstock.raft;

import dev.penstock.base.net.BindFailures;
import dev.penstock.raft.disk.DataDirectory;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.disk.StartRefused;
import dev.penstock.raft.disk.StartRefused.Reason;
import dev.penstock.raft.disk.StateDamaged;
import dev.penstock.raft.members.Member;
import dev.penstock.raft.members.MemberBook;
import dev.penstock.raft.members.Membership;
import dev.penstock.raft.state.LogTailRecovery;
import dev.penstock.raft.state.RatisStateMachine;
import dev.penstock.raft.state.Snapshots;
import dev.penstock.raft.tls.RaftTls;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.nio.channels.UnresolvedAddressException;
import java.nio.channels.UnsupportedAddressTypeException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import org.apache.ratis.conf.Parameters;
import org.apache.ratis.conf.RaftProperties;
import org.apache.ratis.grpc.GrpcConfigKeys;
import org.apache.ratis.protocol.RaftGroup;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftPeer;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.impl.AppendChain;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.thirdparty.io.grpc.ServerInterceptor;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Brings up Ratis on a data directory: repairs its log, checks its settings, explains its refusals. One use. */
final class RaftLaunch {
    private static final Logger LOG = LoggerFactory.getLogger(RaftLaunch.class);

    private final RaftConfig config;
    private final NodeIdentity identity;
    private final DataDirectory directory;
    private final RaftGroupId groupId;
    private final Path current;

    RaftLaunch(RaftConfig config, NodeIdentity identity, DataDirectory directory) {
        this.config = config;
        this.identity = identity;
        this.directory = directory;
        this.groupId = RaftGroupId.valueOf(NodeIdentity.groupId(config.clusterId()));
        this.current = directory.raft().resolve(groupId.getUuid().toString()).resolve("current");
    }

    RaftGroupId groupId() {
        return groupId;
    }

    void prepareLog() throws IOException, StartRefused {
        if (directory.raftBorn() && !Files.exists(current.resolve("raft-meta"))) {
            throw new StartRefused(
                    Reason.WIPED,
                    "The Raft log and vote of this node are gone (" + current + "), but it had them: restore them, or,"
                            + " if they are lost for good, empty the data directory and start this node with --join.");
        }
        if (directory.stoppedUncleanly()) {
            LOG.info("The last stop was not orderly: rewriting the open segment of the Raft log");
            new LogTailRecovery(directory.files()).rewriteOpenSegments(current);
        } else {
            LogTailRecovery.requireWholeOpenSegments(current);
        }
        new LogTailRecovery(directory.files())
                .dropIfOvertaken(current, Snapshots.newestIndex(current.resolveSibling("sm")));
        directory.markRunning();
    }

    record Built(RaftServer server, RaftMembers members, LeaderPort leaderPort) {}

    /** Creates the server and does not start it: listeners must be registered before the machine reports. */
    Built build(
            RatisStateMachine machine,
            LargeSnapshotCheck snapshotCheck,
            List<ServerInterceptor> leaders,
            MemberBook book,
            Optional<RaftTls> tls)
            throws IOException {
        RaftProperties properties = RatisSettings.properties(config, directory.raft());
        RatisSettings.assertSafe(properties);
        LeaderPort leaderPort = new LeaderPort();
        RaftServer built = RaftServer.newBuilder()
                .setServerId(RaftPeerId.valueOf(identity.peerId()))
                .setGroup(RaftGroup.valueOf(groupId, members(book)))
                .setOption(RaftStorage.StartupOption.RECOVER)
                .setProperties(properties)
                .setParameters(parameters(snapshotCheck, leaders, leaderPort, tls))
                .setStateMachine(machine)
                .build();
        RaftMembers members = new RaftMembers(built.getDivision(groupId), book, tls);
        return new Built(built, members, leaderPort);
    }

    private Parameters parameters(
            LargeSnapshotCheck snapshotCheck,
            List<ServerInterceptor> leaders,
            LeaderPort leaderPort,
            Optional<RaftTls> tls) {
        Parameters parameters = new Parameters();
        AddresseeCheck addressee = new AddresseeCheck(identity.peerId());
        GrpcConfigKeys.Server.setServicesCustomizer(parameters, (server, types) -> {
            tls.ifPresent(present -> present.guard(server));
            // The last one is asked first.
            server.addTransportFilter(leaderPort).intercept(snapshotCheck);
            leaders.forEach(server::intercept);
            return server.intercept(addressee).intercept(new SenderCheck()).intercept(new ServersOnly());
        });
        tls.ifPresent(present -> PatientTransport.connectWith(present, parameters));
        return parameters;
    }

    /**
     * The members that count until Ratis has read its log. A node that joins starts without members: it must not stand for
     * election before the others have added it. So does one that was stopped before it had applied that change, which is in its
     * log.
     */
    List<RaftPeer> members(MemberBook book) throws IOException {
        List<Member> members =
                new ArrayList<>(Membership.stored(directory, config.clusterId()).voters());
        if (members.isEmpty()) {
            identity.foundersInOrder()
                    .forEach((node, uuid) -> Optional.ofNullable(
                                    book.configured().get(node))
                            .ifPresent(address -> members.add(new Member(NodeIdentity.peerId(node, uuid), address))));
        }
        return members.stream().anyMatch(member -> member.peerId().equals(identity.peerId()))
                ? members.stream().map(Member::toPeer).toList()
                : List.of();
    }

    /** Ratis ends the process with a stack trace if it cannot bind, so the address is tried first. Nothing listens there meanwhile. */
    void requireAddress() throws StartRefused {
        try (SocketChannel probe = SocketChannel.open()) {
            probe.setOption(StandardSocketOptions.SO_REUSEADDR, true)
                    .bind(new InetSocketAddress(config.bindHost(), config.bindPort()));
        } catch (IOException | UnresolvedAddressException | UnsupportedAddressTypeException e) {
            throw new StartRefused(
                    Reason.IN_USE,
                    "The Raft address " + config.bindHost() + ":" + config.bindPort() + " cannot be used: "
                            + BindFailures.explain(e, "raft.bind"),
                    e);
        }
    }

    /** Starts the server, or closes it if it cannot start. */
    void start(RaftServer built) throws IOException, StartRefused {
        try {
            AppendChain.install(built.getDivision(groupId));
            built.start();
            built.getDivision(groupId);
        } catch (IOException | RuntimeException e) {
            built.close();
            throw refusal(e);
        }
    }

    private StartRefused refusal(Exception e) throws IOException, StartRefused {
        String why = rootMessage(e);
        if (StateDamaged.isBehind(e)) {
            directory.noteDamage(why, -1);
            return new StartRefused(
                    Reason.DAMAGED,
                    "The state of this node is damaged (" + why
                            + "): start it again, it then fetches one from another node before it takes part.",
                    e);
        }
        LogTailRecovery.nameDamagedSegment(current);
        return new StartRefused(Reason.DAMAGED, "Raft could not start: " + why, e);
    }

    @SuppressWarnings("ReferenceEquality") // It asks for the very same object.
    static String rootMessage(Throwable failure) {
        Throwable root = failure;
        while (root.getCause() != null && root.getCause() != root) {
            root = root.getCause();
        }
        String message = root.getMessage();
        return message == null ? root.toString() : message;
    }
}
