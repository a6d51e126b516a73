package dev.penstock.broker.cli.members;

import dev.penstock.broker.cli.common.ClientCommand;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.setup.ClusterPlan;
import dev.penstock.broker.cli.setup.NodeAddresses;
import dev.penstock.client.ClusterInfo;
import dev.penstock.client.ClusterMembers;
import dev.penstock.client.Members;
import java.io.PrintWriter;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands that change the members of a running cluster. */
final class MemberCommands {

    static final String ADDRESS = "HOST[:PORT]";
    private static final String MANUAL = "See docs/production/members.md for all steps.";

    private MemberCommands() {}

    /** A command that uses the routes for members. */
    abstract static class OfMembers extends ClientCommand {

        Members members() {
            return session.client().members();
        }

        void printChanged(String what, ClusterMembers members) {
            if (session.isJson()) {
                session.out().println(members.toJson());
                return;
            }
            List<String> ids =
                    members.members().stream().map(ClusterMembers.Member::id).toList();
            session.out().println(what + "; members: " + String.join(", ", ids));
            session.out().flush();
            PrintWriter err = session.err();
            if (ids.size() % 2 == 0) {
                err.println(ids.size() + " members tolerate no more failures than " + (ids.size() - 1)
                        + ", so add or remove one more.");
            }
            err.println("After the last change, give the clients the new addresses, and update each");
            err.println("node's configuration with the output of: penstock cluster peers");
        }
    }

    @Command(
            name = "add-node",
            description = {
                "Adds a node to the running cluster.",
                "The node must run with an empty data directory and 'node.join: true'; 'prepare-node' writes its files."
                        + " The command waits until the node has copied the state and votes."
            },
            footer = {"", "Example: penstock cluster add-node n4 --address d.example", MANUAL})
    static final class Add extends OfMembers implements Runnable {

        @Parameters(index = "0", paramLabel = "ID", description = "The 'node.id' of the new node.")
        private String id = "";

        @Option(
                names = "--address",
                paramLabel = ADDRESS,
                required = true,
                description = "HTTP address of the new node. Default port: 7800.")
        private String address = "";

        @Override
        public void run() {
            String http = NodeAddresses.one(address).toString();
            printChanged("added " + id, members().add(id, http));
        }
    }

    @Command(
            name = "remove-node",
            description = {
                "Removes a member from the running cluster. The node stops, if it runs.",
                "This is refused if the other members would have no working majority."
            },
            footer = {"", "Example: penstock cluster remove-node n4", MANUAL})
    static final class Remove extends OfMembers implements Runnable {

        @Parameters(arity = "1..*", paramLabel = "ID", hideParamSyntax = true, description = "The member to remove.")
        private List<String> ids = List.of();

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            if (ids.size() > 1) {
                throw new CommandFailed(
                        ExitCode.USAGE,
                        "expected one node, but got " + ids.size() + "; nothing was changed",
                        "remove one at a time, so that the cluster keeps a majority after each step");
            }
            String id = ids.get(0);
            consent.ask(id + " will stop, and can only come back as a new node with an empty data directory");
            printChanged("removed " + id, members().remove(id));
        }
    }

    @Command(
            name = "replace-node",
            description = {
                "Puts a new node in the place of a member, which may be running or lost.",
                "The new node must run with an empty data directory and 'node.join: true'. The old one is removed when"
                        + " the new one has copied the state."
            },
            footer = {
                "",
                "Example: penstock cluster replace-node n1 --with n4 --address d.example",
                "After a lost disk: penstock cluster replace-node n1",
                MANUAL
            })
    static final class Replace extends OfMembers implements Runnable {

        @Parameters(index = "0", paramLabel = "ID", description = "The member to replace.")
        private String id = "";

        @Option(names = "--with", paramLabel = "ID", description = "The 'node.id' of the new node. Default: the same.")
        private @Nullable String with;

        @Option(
                names = "--address",
                paramLabel = ADDRESS,
                description = "HTTP address of the new node. Default: that of the old one.")
        private @Nullable String address;

        @Mixin
        private final ConfirmOption consent = new ConfirmOption();

        @Override
        public void run() {
            String newId = Objects.requireNonNullElse(with, id);
            String http = address == null ? null : NodeAddresses.one(address).toString();
            consent.ask("the present " + id + " will stop, and its data directory cannot be used again");
            printChanged(
                    "replaced " + id + (newId.equals(id) ? "" : " with " + newId),
                    members().replace(id, newId, http));
        }
    }

    @Command(
            name = "transfer-leader",
            description = "Makes another member the leader, for example before work on the leader's machine.",
            footer = {"", "Example: penstock cluster transfer-leader n2"})
    static final class TransferLeader extends OfMembers implements Runnable {

        @Parameters(
                arity = "0..1",
                paramLabel = "ID",
                description = "The new leader. Default: the follower that has applied most of the log.")
        private @Nullable String id;

        @Override
        public void run() {
            String target = id == null ? bestFollower(session.client().cluster()) : id;
            ClusterMembers members = members().transferLeader(target);
            session.out().println(session.isJson() ? members.toJson() : target + " is the leader");
        }

        private static String bestFollower(ClusterInfo cluster) {
            return cluster.nodes().stream()
                    .filter(node -> node.role().equals("follower"))
                    .max(Comparator.comparingLong(ClusterInfo.Node::appliedIndex))
                    .orElseThrow(() -> new CommandFailed(
                            ExitCode.CONFLICT,
                            "no follower answers, so no other node can lead",
                            "penstock status shows which nodes are down"))
                    .id();
        }
    }

    @Command(
            name = "peers",
            description = "Prints the section 'peers' of a node's configuration for the present members.")
    static final class Peers extends OfMembers implements Runnable {

        @Override
        public void run() {
            ClusterMembers members = members().list();
            session.out().println(session.isJson() ? members.toJson() : yaml(members));
        }

        private static String yaml(ClusterMembers members) {
            return members.members().stream()
                    .map(member -> ClusterPlan.peer(member.id(), member.http(), member.raft()))
                    .collect(Collectors.joining("\n", "peers:\n", ""));
        }
    }
}
