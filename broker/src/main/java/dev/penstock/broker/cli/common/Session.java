package dev.penstock.broker.cli.common;

import dev.penstock.client.ClientContext;
import dev.penstock.client.ClientOptions;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.PenstockException;
import java.io.IOException;
import java.io.PrintWriter;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.ArgGroup;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.Spec;

/**
 * Options of all client commands: cluster, key and output format. Cluster and key come from the options, else from the
 * environment, else from the file of a running demo.
 */
public final class Session {

    /** Longer than an election, and short enough for a user who waits. */
    private static final Duration RETRY_FOR = Duration.ofSeconds(3);

    private static final String LIVE = "{\"status\":\"ok\"}";

    /** Output formats, as a shell completes them. */
    public enum Form {
        table,
        /** JSON of the HTTP API. */
        json
    }

    /** Listed separately from the command's own options. */
    @ArgGroup(validate = false, heading = "%nConnection and output:%n")
    private Shared shared = new Shared();

    private static final class Shared {

        @Option(
                names = "--url",
                paramLabel = "URL",
                description =
                        "URL of a node, or several separated by commas. Default: PENSTOCK_URL, else a running demo.")
        private String url = "";

        @Option(
                names = "--token",
                paramLabel = "ID.SECRET",
                description =
                        "API key. Other users of this machine can see it while the command runs: prefer --token-file or"
                                + " PENSTOCK_TOKEN. Default: PENSTOCK_TOKEN, else the key of a running demo.")
        private String token = "";

        @Option(
                names = "--token-file",
                paramLabel = "FILE",
                description = "File with the API key; '-' is standard input.")
        private @Nullable Path tokenFile;

        /** Standard input can be read only once. */
        String token() {
            if (token.isEmpty() && tokenFile != null) {
                token = PasswordFile.read(tokenFile);
            }
            return token;
        }

        @Option(
                names = "--ca-file",
                paramLabel = "FILE",
                description =
                        "Trusted certificates for https, in PEM. Default: PENSTOCK_CA_FILE, else those that Java trusts.")
        private String caFile = "";

        @Option(
                names = {"-o", "--output"},
                paramLabel = "FORM",
                description = "Output format, table or json. Default: table.")
        private Form form = Form.table;

        @Option(names = "--json", description = "Same as -o json.")
        private boolean json;
    }

    /** The command that these options are part of. */
    @Spec(Spec.Target.MIXEE)
    private @Nullable CommandSpec command;

    /** By URLs and key, so that the requests of a command share a connection and its TLS handshake. */
    private final Map<String, PenstockClient> clients = new ConcurrentHashMap<>();

    /** Returns the standard output for a report that suggests commands. */
    public PrintWriter report() {
        return CommandName.of(cli()).in(out());
    }

    public CliEnvironment cli() {
        return CliEnvironment.of(Objects.requireNonNull(command));
    }

    /** Returns the arguments of the program. */
    List<String> arguments() {
        return Objects.requireNonNull(command)
                .root()
                .commandLine()
                .getParseResult()
                .originalArgs();
    }

    public boolean isJson() {
        return shared.json || shared.form == Form.json;
    }

    /**
     * Prints the items of several pages as one page of the API.
     *
     * @param items items whose {@code toString} is JSON
     * @param next start of the next page; null at the end
     */
    public void printPage(String member, List<?> items, @Nullable String next) {
        String list = items.stream().map(Object::toString).collect(Collectors.joining(","));
        out().println("{\"" + member + "\":[" + list + "],\"next\":" + (next == null ? "null" : "\"" + next + "\"")
                + "}");
    }

    public PrintWriter out() {
        return Objects.requireNonNull(command).commandLine().getOut();
    }

    public PrintWriter err() {
        return Objects.requireNonNull(command).commandLine().getErr();
    }

    /** URLs of the nodes, separated by commas. */
    public String urls() {
        return target().url();
    }

    /** True if {@code --url} is given, and what responds there is not a node. It does not get the key. */
    public boolean urlIsOfNoNode() {
        if (shared.url.isEmpty()) {
            return false;
        }
        try {
            return !client(new Target(shared.url, "")).json("/health/live").equals(LIVE);
        } catch (PenstockException e) {
            if (Failures.exitCodeOf(e) == ExitCode.UNAVAILABLE) {
                throw e;
            }
            return true;
        }
    }

    public PenstockClient client() {
        return client(target());
    }

    /** A client for some of {@link #urls}. */
    public PenstockClient clientOf(String urls) {
        return client(new Target(urls, target().token()));
    }

    /** One client for each URL, which tries each request once. */
    public Map<String, PenstockClient> clientOfEachUrl(Duration answerTimeout) {
        Target all = target();
        ClientOptions usual = options();
        ClientOptions once = new ClientOptions(usual.connectTimeout(), answerTimeout, Duration.ZERO, usual.tls());
        Map<String, PenstockClient> each = new LinkedHashMap<>();
        for (String url : all.url().split(",", -1)) {
            each.put(url.strip(), client(new Target(url, all.token()), once));
        }
        return each;
    }

    private PenstockClient client(Target target) {
        return clients.computeIfAbsent(target.url() + " " + target.token(), _ -> client(target, options()));
    }

    private static PenstockClient client(Target target, ClientOptions options) {
        try {
            List<URI> urls = urls(target.url());
            boolean plain = urls.stream().allMatch(url -> "http".equals(url.getScheme()));
            return new PenstockClient(
                    urls,
                    target.token(),
                    plain
                            ? new ClientOptions(
                                    options.connectTimeout(),
                                    options.answerTimeout(),
                                    options.retryFor(),
                                    NoTls.context())
                            : options);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(ExitCode.USAGE, String.valueOf(e.getMessage()), "");
        }
    }

    /** @param url of one node, or several separated by commas */
    private record Target(String url, String token) {}

    private Target target() {
        CliEnvironment cli = cli();
        Optional<ClientContext> context = context(cli);
        String chosenUrl = first(shared.url, cli.variable("PENSTOCK_URL"));
        // The context's token belongs to the context's nodes: it is not shown to others.
        boolean contextFits = context.isPresent()
                && (chosenUrl.isEmpty() || chosenUrl.equals(context.get().url()));
        String chosenToken = first(shared.token(), cli.variable("PENSTOCK_TOKEN"));
        if (contextFits) {
            chosenUrl = context.get().url();
            chosenToken = first(chosenToken, context.get().token());
        }
        if (chosenUrl.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "no node to talk to",
                    "give --url http://host:7800, or set PENSTOCK_URL, or run penstock demo in another terminal");
        }
        if (chosenToken.isEmpty()) {
            throw new CommandFailed(
                    ExitCode.AUTHENTICATION,
                    "no key for " + chosenUrl,
                    "set PENSTOCK_TOKEN to <id>.<secret>, or give --token-file; keys stand in the nodes' penstock.yaml");
        }
        return new Target(chosenUrl, chosenToken);
    }

    private ClientOptions options() {
        ClientOptions options = ClientOptions.defaults().withRetryFor(RETRY_FOR);
        String chosen = first(shared.caFile, cli().variable("PENSTOCK_CA_FILE"));
        if (chosen.isEmpty()) {
            return options;
        }
        try {
            return options.withCaFile(Path.of(chosen));
        } catch (IOException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the certificates in " + chosen + " cannot be used (" + e.getMessage() + ")",
                    "name a file of certificates in PEM with --ca-file or PENSTOCK_CA_FILE");
        }
    }

    private Optional<ClientContext> context(CliEnvironment cli) {
        Path place = ClientContext.usualPlace(cli.environment(), cli.home().toString());
        try {
            return ClientContext.read(place);
        } catch (IOException e) {
            throw new CommandFailed(ExitCode.FAILURE, "the context of the demo cannot be used: " + e.getMessage(), "");
        }
    }

    private static List<URI> urls(String text) {
        List<URI> urls = new ArrayList<>();
        for (String url : text.split(",", -1)) {
            try {
                urls.add(new URI(url.strip()));
            } catch (URISyntaxException e) {
                throw new IllegalArgumentException(
                        "expected a URL such as http://127.0.0.1:7800, but got '" + url.strip() + "'", e);
            }
        }
        return urls;
    }

    private static String first(String one, String other) {
        return one.isEmpty() ? other : one;
    }

    public void warn(List<String> warnings) {
        warnings.forEach(warning -> err().println("warning: " + warning));
    }
}
