package dev.penstock.broker.cli.members;

import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.StoppedNode;
import dev.penstock.broker.node.RecoveryCheck;
import dev.penstock.raft.disk.NodeIdentity;
import dev.penstock.raft.start.SoleMember;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** Continues a cluster with one stopped node, without the others. */
@Command(
        name = "recover",
        mixinStandardHelpOptions = true,
        description = {
            "Makes this node, which must be stopped, the only member of its cluster. It keeps its data.",
            "Use it only if a majority of the nodes is lost for good. It is refused while it can reach a majority."
        },
        footer = {
            "",
            "Example: penstock cluster recover --config n1.yaml --yes",
            "See docs/production/members.md#recover-from-the-loss-of-a-majority for how to choose the node, and what to do afterwards."
        })
final class RecoverCommand implements Runnable {

    @Mixin
    private final StoppedNode node = new StoppedNode();

    @Mixin
    private final ConfirmOption consent = new ConfirmOption();

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public void run() {
        node.change((config, directory) -> {
            RecoveryCheck.workingMajority(config, directory).ifPresent(evidence -> {
                throw new CommandFailed(
                        ExitCode.CONFLICT,
                        evidence + "; a recovery would make two clusters, so nothing was changed",
                        "start this node again, and replace lost nodes with penstock cluster replace-node; to give up"
                                + " the nodes that answer, stop them first");
            });
            consent.require(
                    node.option(),
                    "the cluster will continue with the data of this node alone: what only the other nodes have is lost,"
                            + " and they must never start with their old data again",
                    "");
            NodeIdentity alone = SoleMember.become(directory);
            Objects.requireNonNull(spec)
                    .commandLine()
                    .getErr()
                    .println("node " + alone.nodeId() + " is the only member of its cluster: start it, then add the"
                            + " other nodes again, each with an empty data directory (docs/production/members.md)");
        });
    }
}
