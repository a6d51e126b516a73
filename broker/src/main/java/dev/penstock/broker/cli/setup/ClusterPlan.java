package dev.penstock.broker.cli.setup;

import dev.penstock.base.config.Address;
import dev.penstock.base.tls.CertificateAuthority;
import dev.penstock.broker.cli.keys.ClientEnvironment;
import dev.penstock.broker.cli.sources.PlannedSource;
import dev.penstock.storage.model.DiskShare;
import java.net.URI;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HexFormat;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/**
 * New cluster, with the files that {@code init} writes for it.
 *
 * @param http one address per node; node {@code n<i>} is the i-th
 * @param clientUrl the one address for clients
 * @param plainHttp whether nodes on other machines take keys and rows without TLS
 * @param dataDirectory empty = {@code data} beside the configuration
 */
public record ClusterPlan(
        List<Address> http,
        Optional<URI> clientUrl,
        boolean plainHttp,
        String dataDirectory,
        Optional<PlannedSource> source,
        String clusterId,
        String clusterSecret,
        String masterKey,
        String keyId,
        String keySecret,
        CertificateFiles certificates) {

    public static final String CONFIG_FILE = "penstock.yaml";
    private static final String PASSWORD_FILE = "source.password";
    private static final String CLIENT_FILE = "client.env";
    private static final String PASSWORD_VARIABLE = "PENSTOCK_DB_PASSWORD";

    private static final String OPEN_HTTP = """
              # Not encrypted without http.tls (docs/production/security.md): allow connections from your private network only.
              insecure: true
            """;

    private static final String LOCAL_ENDPOINTS = """

            # Webhooks and sinks may connect to this machine. Other private networks need webhooks.allowed_networks.
            allow_loopback: true
            """;
    private static final String RAFT_TLS =
            """
              # With these certificates nodes authenticate each other. To renew them: docs/production/security.md
              tls:
                certificate_file: %s
                key_file: %s
                ca_file: %s
            """.formatted(CertificateFiles.CERTIFICATE, CertificateFiles.KEY, CertificateFiles.AUTHORITY);

    private static final String HTTP_TLS = "  tls: { certificate_file: %s, key_file: %s }\n"
            .formatted(CertificateFiles.HTTP_CERTIFICATE, CertificateFiles.HTTP_KEY);

    /** 256 bits. */
    private static final int SECRET_BYTES = 32;

    public static ClusterPlan create(
            List<Address> http,
            Optional<URI> clientUrl,
            boolean plainHttp,
            String dataDirectory,
            Optional<PlannedSource> source,
            SecureRandom random) {
        Instant now = Instant.now();
        String clusterId = "c-" + hex(random, 6);
        return new ClusterPlan(
                List.copyOf(http),
                clientUrl,
                plainHttp,
                dataDirectory,
                source,
                clusterId,
                text(random),
                text(random),
                "PK" + hex(random, 9).toUpperCase(Locale.ROOT),
                text(random),
                new CertificateFiles(CertificateAuthority.create(clusterId, now), now));
    }

    private static String hex(SecureRandom random, int bytes) {
        byte[] drawn = new byte[bytes];
        random.nextBytes(drawn);
        return HexFormat.of().formatHex(drawn);
    }

    private static String text(SecureRandom random) {
        byte[] drawn = new byte[SECRET_BYTES];
        random.nextBytes(drawn);
        return Base64.getUrlEncoder().withoutPadding().encodeToString(drawn);
    }

    /** True if all nodes run on this machine. */
    private boolean isLocal() {
        return http.stream().allMatch(Address::isLoopback);
    }

    private boolean hasHttps() {
        return !plainHttp
                && (!isLocal()
                        || clientUrl
                                .filter(url -> url.getScheme().equals("https"))
                                .isPresent());
    }

    /** True if clients would use plain HTTP at an address that leads to nodes with TLS. */
    boolean contradictsClientUrl() {
        return hasHttps()
                && clientUrl.filter(url -> url.getScheme().equals("http")).isPresent();
    }

    private static String id(int node) {
        return "n" + (node + 1);
    }

    /** Directory of a node's files: the name of its host, or the node's id if several nodes have the same host. */
    private String directory(int node) {
        long hosts = http.stream().map(Address::host).distinct().count();
        return hosts == http.size() ? http.get(node).host().replace(':', '_') : id(node);
    }

    /** Content by file name, relative to {@code root}. Each call issues new certificates for the nodes. */
    public Map<String, String> files(Path root) {
        Map<String, String> files = new LinkedHashMap<>();
        for (int node = 0; node < http.size(); node++) {
            String directory = directory(node);
            files.put(directory + "/" + CONFIG_FILE, yaml(node));
            source.flatMap(PlannedSource::password)
                    .ifPresent(password -> files.put(directory + "/" + PASSWORD_FILE, password + "\n"));
            files.putAll(certificates.ofNode(directory, id(node)));
            if (hasHttps()) {
                files.putAll(certificates.forClients(directory, clientUrl, http.get(node)));
            }
        }
        files.put(CLIENT_FILE, clientEnvironment(root));
        files.putAll(certificates.ofAuthority());
        return files;
    }

    private String clientEnvironment(Path root) {
        List<String> urls = http.stream()
                .map(address -> (hasHttps() ? "https://" : "http://") + address)
                .toList();
        return "# URL and key for the client commands: set -a; . ./" + CLIENT_FILE + "; set +a\n"
                + ClientEnvironment.text(
                        String.join(",", urls), clientUrl.map(URI::toString).orElse(""), keyId, keySecret)
                + (hasHttps() ? ClientEnvironment.trusting(root.resolve(CertificateFiles.AUTHORITY)) : "");
    }

    private String yaml(int node) {
        String dataDir = dataDirectory.isEmpty() ? "data" : dataDirectory;
        return "# Node " + id(node) + " of cluster " + clusterId + ", for "
                + http.get(node).host() + ".\n"
                + "# Contains secrets: keep its mode at 0600. All settings: docs/reference/configuration.md\n"
                + "cluster:\n"
                + "  id: " + quoted(clusterId) + "\n"
                + "  secret: { value: " + quoted(clusterSecret) + " }\n"
                + "  # Encrypts stored secrets, such as keys. The same on all nodes. Keep a copy.\n"
                + "  master_key: { value: " + quoted(masterKey) + " }\n"
                + "  # From this percentage of the smallest disk on, new streams delete acknowledged events: docs/production/retention.md\n"
                + "  disk_share: " + DiskShare.RECOMMENDED_PERCENT + "\n"
                + "\nnode:\n"
                + "  id: " + id(node) + "\n"
                + "  data_dir: " + quoted(dataDir) + "\n"
                + listeners(http.get(node))
                + "\npeers:\n" + peers()
                + "\n" + sourceYaml()
                + (isLocal() ? LOCAL_ENDPOINTS : "")
                + "\nkeys:\n"
                + "  - id: " + quoted(keyId) + "\n"
                + "    secret: " + quoted(keySecret) + "\n"
                + "    scopes: [admin]\n";
    }

    private String listeners(Address own) {
        String host = isLocal() ? own.host() : "0.0.0.0";
        return "\nhttp:\n  bind: " + quoted(new Address(host, own.port()).toString()) + "\n"
                + clientUrl
                        .map(url -> "  client_url: " + quoted(url.toString()) + "\n")
                        .orElse("")
                + (hasHttps() ? HTTP_TLS : isLocal() ? "" : OPEN_HTTP)
                + "\nraft:\n  bind: "
                + quoted(new Address(host, NodeAddresses.raftOf(own).port()).toString()) + "\n"
                + RAFT_TLS;
    }

    private String peers() {
        StringBuilder yaml = new StringBuilder();
        for (int node = 0; node < http.size(); node++) {
            Address own = http.get(node);
            yaml.append(peer(id(node), own.toString(), NodeAddresses.raftOf(own).toString()))
                    .append('\n');
        }
        return yaml.toString();
    }

    /** An entry of {@code peers}. */
    public static String peer(String id, String http, String raft) {
        return "  - { id: " + id + ", http: " + quoted(http) + ", raft: " + quoted(raft) + " }";
    }

    private String sourceYaml() {
        if (source.isEmpty()) {
            return """
                    # Add databases in the console or with 'penstock sources add', or name one here, on all nodes.
                    # source:
                    #   url: postgresql://penstock@db.example:5432/shop
                    #   password: { env: PENSTOCK_DB_PASSWORD }
                    #   tables: [public.orders]
                    """;
        }
        PlannedSource planned = source.get();
        String password = planned.password().isPresent()
                ? "{ file: " + PASSWORD_FILE + " }"
                : "{ env: " + PASSWORD_VARIABLE + " }";
        StringBuilder settings = new StringBuilder();
        planned.settings().byName().forEach((name, value) -> settings.append("  " + name + ": " + value + "\n"));
        StringBuilder tables = new StringBuilder();
        planned.tables()
                .forEach(table -> tables.append("    - ").append(quoted(table)).append('\n'));
        return "source:\n"
                + "  url: " + quoted(planned.url()) + "\n"
                + "  password: " + password + "\n"
                + planned.slot()
                        .map(slot -> "  slot: " + quoted(slot) + "\n  adopt_slot: true\n")
                        .orElse("  slot: penstock\n")
                + "  publication: " + quoted(planned.publication()) + "\n"
                + "  bigint: safe      # numbers that JavaScript would round are strings\n"
                + settings
                + (tables.isEmpty() ? "" : "  # Used once, to create the publication. Change that in SQL.\n  tables:\n")
                + tables;
    }

    /** YAML in single quotes, which has no escapes but the doubled quote. */
    private static String quoted(String text) {
        return "'" + text.replace("'", "''") + "'";
    }

    /** Instructions for the user. */
    List<String> nextSteps(Path directory) {
        List<String> steps = new ArrayList<>();
        steps.add("Streams keep all events until they take " + DiskShare.RECOMMENDED_PERCENT
                + " % of the smallest disk. From then on the oldest events that every group has acknowledged are deleted,"
                + " in a stream without groups simply the oldest ('penstock streams retention' changes this).");
        steps.add("These files contain the cluster's secrets (mode 0600). Next:");
        if (source.filter(planned -> planned.password().isEmpty()).isPresent()) {
            steps.add("  export " + PASSWORD_VARIABLE + "=…      # on each node, or remove 'password' from the files");
        }
        for (int node = 0; node < http.size(); node++) {
            String own = shown(directory.resolve(directory(node)));
            if (isLocal()) {
                steps.add("  penstock start --config " + own + "/" + CONFIG_FILE + (http.size() > 1 ? " &" : ""));
            } else {
                steps.add("  scp -r " + own + " " + http.get(node).host() + ":penstock-node");
            }
        }
        if (!isLocal()) {
            steps.add("  penstock start --config penstock-node/" + CONFIG_FILE
                    + "      # on each machine; deploy/ has a systemd unit");
        }
        steps.add("  set -a; . " + shown(directory.resolve(CLIENT_FILE)) + "; set +a; penstock status");
        if (source.isEmpty()) {
            steps.add(
                    "Then connect a database in the console, whose link 'start' prints, or with 'penstock sources add'.");
        }
        steps.add("Keep " + shown(directory.resolve(CertificateFiles.AUTHORITY_KEY))
                + " offline, not on a node: it issues certificates for nodes ('penstock certificates').");
        if (clientUrl.isPresent() && http.size() > 1) {
            steps.add("Put a load balancer at " + clientUrl.get()
                    + ": docs/production/proxy.md. A DNS name with the addresses of all nodes"
                    + " is not enough, because clients such as Spring's use only the first one.");
        }
        if (hasHttps()) {
            steps.add(
                    "The nodes use TLS. Clients and browsers must trust "
                            + shown(directory.resolve(CertificateFiles.AUTHORITY)) + ", which " + CLIENT_FILE
                            + " names: docs/production/security.md#http-port, and for the AWS SDK for Java docs/consume/sqs.md");
        }
        if (clientUrl.isEmpty() && http.size() > 1) {
            steps.add("warning: there is no --client-url, and " + ClientEnvironment.ONE_NODE);
        }
        return steps;
    }

    /** Path for a shell, where {@code .} searches a name without a slash in PATH. */
    public static String shown(Path path) {
        Path plain = path.normalize();
        if (plain.toString().isEmpty()) {
            return ".";
        }
        return plain.isAbsolute() ? plain.toString() : "./" + plain;
    }

    @Override
    public String toString() {
        return "ClusterPlan[" + clusterId + ", " + http + "]";
    }
}
