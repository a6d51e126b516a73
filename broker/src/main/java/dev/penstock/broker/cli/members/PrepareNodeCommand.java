package dev.penstock.broker.cli.members;

import dev.penstock.base.config.Address;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.setup.CertificateFiles;
import dev.penstock.broker.cli.setup.CertificatesCommand;
import dev.penstock.broker.cli.setup.ClusterPlan;
import dev.penstock.broker.cli.setup.NewFiles;
import dev.penstock.broker.cli.setup.NodeAddresses;
import dev.penstock.broker.cli.setup.NodeTemplate;
import dev.penstock.client.ClusterMembers;
import dev.penstock.client.ClusterMembers.Member;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Writes the files of a node that is to be added to a running cluster. */
@Command(
        name = "prepare-node",
        description = {
            "Writes the configuration and the certificate of a new node for the running cluster.",
            "It copies the settings and secrets of an existing node, and changes nothing in the cluster."
        },
        footer = {
            "",
            "Example: penstock cluster prepare-node n4 --address d.example --dir shop",
            "See docs/production/members.md for all steps."
        })
final class PrepareNodeCommand extends MemberCommands.OfMembers implements Runnable {

    @Parameters(index = "0", paramLabel = "ID", description = "The 'node.id' of the new node.")
    private String id = "";

    @Option(
            names = "--address",
            paramLabel = MemberCommands.ADDRESS,
            required = true,
            description = "Address at which clients and the other nodes reach it. PORT is for HTTP, by default 7800;"
                    + " Raft uses PORT + 100.")
    private String address = "";

    @Option(names = "--replaces", paramLabel = "ID", description = "The member whose place it will take, if any.")
    private @Nullable String replaces;

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = ".",
            description = "The directory that 'init' wrote, with raft-ca.key. Default: this directory.")
    private Path directory = Path.of(".");

    @Option(
            names = "--like",
            paramLabel = "FILE",
            description = "The configuration to copy. Default: the first <dir>/*/penstock.yaml.")
    private @Nullable Path like;

    @Override
    public void run() {
        CertificatesCommand.checkId(id);
        Address http = NodeAddresses.one(address);
        NodeTemplate template = NodeTemplate.read(like == null ? firstConfiguration() : like);
        template.requireCluster(session.client().cluster().clusterId());
        List<Member> others = others(members().list(), http);

        String own =
                http.isLoopback() || Files.exists(directory.resolve(hostDirectory(http))) ? id : hostDirectory(http);
        Map<String, String> files = new LinkedHashMap<>();
        template.filesOf(id, http, others).forEach((name, text) -> files.put(own + "/" + name, text));
        if (template.hasTls("raft")) {
            files.putAll(new CertificateFiles(authority(), Instant.now()).ofNode(own, id));
        }
        boolean issuesForHttp = template.hasHttpCertificateOf(directory.resolve(CertificateFiles.AUTHORITY));
        if (issuesForHttp) {
            files.putAll(new CertificateFiles(authority(), Instant.now()).forClients(own, template.clientUrl(), http));
        }
        NewFiles.write(directory, files).forEach(session.out()::println);
        session.out().flush();
        printNextSteps(ClusterPlan.shown(directory.resolve(own)), http, template.hasTls("http") && !issuesForHttp);
    }

    private static String hostDirectory(Address http) {
        return http.host().replace(':', '_');
    }

    private Path firstConfiguration() {
        try (Stream<Path> children = Files.list(directory)) {
            return children.sorted()
                    .map(child -> child.resolve(ClusterPlan.CONFIG_FILE))
                    .filter(Files::isRegularFile)
                    .findFirst()
                    .orElseThrow(this::noConfiguration);
        } catch (IOException e) {
            throw noConfiguration();
        }
    }

    private CommandFailed noConfiguration() {
        return new CommandFailed(
                ExitCode.NOT_FOUND,
                "there is no " + directory.resolve("*/" + ClusterPlan.CONFIG_FILE),
                "name the directory that init wrote with --dir, or the configuration of a node with --like");
    }

    /** The members that will stay. */
    private List<Member> others(ClusterMembers members, Address http) {
        if (replaces != null && members.find(replaces).isEmpty()) {
            throw new CommandFailed(
                    ExitCode.NOT_FOUND, "'" + replaces + "' is not a member", "penstock cluster shows the members");
        }
        List<Member> others = members.members().stream()
                .filter(member -> !member.id().equals(replaces))
                .toList();
        List<String> ports = List.of(http.toString(), NodeAddresses.raftOf(http).toString());
        for (Member member : others) {
            if (member.id().equals(id) || ports.contains(member.http()) || ports.contains(member.raft())) {
                throw new CommandFailed(
                        ExitCode.CONFLICT,
                        "the member " + member.id() + " has this "
                                + (member.id().equals(id) ? "id" : "address"),
                        "choose another, or add --replaces " + member.id());
            }
            if (Address.parse(member.http()).isLoopback() != http.isLoopback()) {
                throw new CommandFailed(
                        ExitCode.CONFLICT,
                        member.id() + " at " + member.http() + " and " + id + " at " + http
                                + " could not reach each other, because one address is valid on its own machine only",
                        "give each node a network address first: docs/production/members.md#from-one-node-to-three");
            }
        }
        return others;
    }

    private CertificateAuthority authority() {
        try {
            return CertificateAuthority.read(
                    directory.resolve(CertificateFiles.AUTHORITY), directory.resolve(CertificateFiles.AUTHORITY_KEY));
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.FAILURE,
                    "the certificate authority cannot be used: " + e.getMessage(),
                    "copy the cluster's raft-ca.crt and raft-ca.key to " + directory);
        }
    }

    private void printNextSteps(String own, Address http, boolean lacksCertificate) {
        PrintWriter err = session.err();
        err.println("These files contain the cluster's secrets (mode 0600). Next:");
        if (lacksCertificate) {
            err.println("  # put the new node's certificate and key where 'http.tls' in its configuration names them");
        }
        if (http.isLoopback()) {
            err.println("  penstock start --config " + own + "/" + ClusterPlan.CONFIG_FILE + " &");
        } else {
            err.println("  scp -r " + own + " " + http.host() + ":penstock-node");
            err.println(
                    "  penstock start --config penstock-node/" + ClusterPlan.CONFIG_FILE + "      # on " + http.host());
        }
        err.println("  penstock cluster "
                + (replaces == null ? "add-node " + id : "replace-node " + replaces + " --with " + id) + " --address "
                + http);
    }
}
