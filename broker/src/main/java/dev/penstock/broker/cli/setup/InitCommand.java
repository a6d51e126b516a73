package dev.penstock.broker.cli.setup;

import dev.penstock.base.config.Address;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.SettingOptions;
import dev.penstock.broker.cli.sources.PlannedSource;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/** Writes the configuration files of a new cluster. */
@Command(
        name = "init",
        mixinStandardHelpOptions = true,
        description = {
            "Writes the configuration of each node of a new cluster.",
            "Each node gets <dir>/<host>/penstock.yaml and a certificate; with several nodes on one host the directories"
                    + " are n1, n2 and so on. <dir>/client.env has the administrator's API key for the client commands.",
            "Nodes on other machines use TLS on both ports, with certificates of the cluster's own authority."
        },
        footer = {
            "",
            "Example: penstock init --nodes a.example,b.example,c.example --database-url postgresql://penstock@db/shop",
            "One node on this machine, to be set up in the browser: penstock init",
            "Three nodes on this machine: penstock init --nodes localhost,localhost,localhost"
        })
public final class InitCommand implements Callable<Integer> {

    private static final String PLAIN_HTTP = "plain_http";

    @Option(
            names = "--nodes",
            paramLabel = "HOST[:PORT]",
            split = ",",
            defaultValue = "localhost",
            description =
                    "Addresses of 1, 3, 5 or 7 nodes, at which clients and the other nodes reach them. PORT is for HTTP,"
                            + " by default 7800; Raft uses PORT + 100. Default: one node on this machine.")
    private List<String> nodes = List.of();

    @Option(
            names = "--client-url",
            paramLabel = "URL",
            description =
                    "Address of a load balancer in front of the nodes, with which AWS SDKs survive the loss of a node."
                            + " With https the nodes get certificates for it.")
    private @Nullable String clientUrl;

    @Option(
            names = "--accept",
            paramLabel = "RISK",
            split = ",",
            description =
                    "plain_http: nodes on other machines take API keys and rows without TLS. Use it only in a private"
                            + " network.")
    private List<String> accepted = List.of();

    @Option(
            names = "--dir",
            paramLabel = "DIR",
            defaultValue = ".",
            description = "Directory for the files. Default: this directory.")
    private Path directory = Path.of(".");

    @Option(
            names = "--data-dir",
            paramLabel = "DIR",
            description = "Data directory of each node. Default: 'data' beside its configuration.")
    private String dataDirectory = "";

    @Option(
            names = "--database-url",
            paramLabel = "URL",
            description =
                    "Database to read, as its provider shows it: postgresql://user@host:port/database. Without it, add a database later, in the console or with 'sources add'.")
    private String databaseUrl = "";

    @Option(
            names = "--table",
            paramLabel = "SCHEMA.TABLE",
            split = ",",
            description =
                    "Table or pattern for the publication, which Penstock creates if it is missing. May be repeated.")
    private List<String> tables = List.of();

    @Option(
            names = "--slot",
            paramLabel = "NAME",
            description =
                    "Replication slot. If it exists and is unused, it is adopted. Default: a new slot 'penstock'.")
    private @Nullable String slot;

    @Option(names = "--publication", paramLabel = "NAME", description = "Publication. Default: penstock.")
    private @Nullable String publication;

    @Mixin
    private final SettingOptions settings = SettingOptions.withoutDefaults(CaptureSettings.OF_CHECKS);

    @Spec
    private @Nullable CommandSpec spec;

    @Override
    public Integer call() {
        List<Address> addresses = NodeAddresses.of(nodes);
        Optional<PlannedSource> source = PlannedSource.of(
                databaseUrl,
                tables,
                Optional.ofNullable(slot),
                Optional.ofNullable(publication),
                SettingValues.of(CaptureSettings.ALL, settings.given()));
        ClusterPlan plan = ClusterPlan.create(
                addresses,
                Optional.ofNullable(clientUrl).map(NodeAddresses::clientUrl),
                acceptsPlainHttp(),
                dataDirectory,
                source,
                new SecureRandom());
        if (plan.contradictsClientUrl()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "with an http:// --client-url, keys and rows would cross the network without TLS",
                    "use https://, or in a private network add --accept " + PLAIN_HTTP);
        }
        List<Path> files = NewFiles.write(directory, plan.files(directory));
        PrintWriter out = Objects.requireNonNull(spec).commandLine().getOut();
        PrintWriter err = Objects.requireNonNull(spec).commandLine().getErr();
        files.forEach(out::println);
        out.flush();
        plan.nextSteps(directory).forEach(err::println);
        return ExitCode.OK;
    }

    private boolean acceptsPlainHttp() {
        if (!accepted.stream().allMatch(PLAIN_HTTP::equals)) {
            throw new CommandFailed(ExitCode.USAGE, "expected " + PLAIN_HTTP + " for --accept", "");
        }
        return !accepted.isEmpty();
    }
}
