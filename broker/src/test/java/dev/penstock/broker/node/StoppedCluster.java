package dev.penstock.broker.node;

import dev.penstock.client.Message;
import dev.penstock.client.PenstockClient;
import dev.penstock.client.ReceiveOptions;
import dev.penstock.testkit.Checkout;
import dev.penstock.testkit.InProcessCluster;
import dev.penstock.testkit.TestPostgres;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.stream.Stream;
import org.awaitility.Awaitility;

/**
 * The file {@code cluster.zip} of a release, and what {@link StoppedClusterCapture} and {@link ReleasedDirectoriesIT} both know of it. The
 * README of the released files tells its story.
 *
 * @param featureLevel of the release
 * @param systemIdentifier of the Postgres that the cluster has read
 * @param slotLsn up to which the slot was confirmed there
 * @param destination the SQL that creates what the sink has written
 * @param receipts of the open leases of {@link #WORKERS}, in the order of their offsets
 * @param orderedReceipt of the open lease of {@link #ORDERED}
 */
record StoppedCluster(
        int featureLevel,
        long systemIdentifier,
        String slotLsn,
        String destination,
        List<String> receipts,
        String orderedReceipt) {
    static final int NODES = 3;
    static final String WORKERS = "workers";
    static final String ORDERED = "ordered";
    static final String STRICT = "strict";
    static final String WEBHOOK = "hook";
    static final String SINK = "audit";

    /** The database into which the sink writes. */
    static final String DESTINATION = "destination";

    private static final String FACTS = "facts.properties";

    /** The logs of RocksDB and the lock of Ratis name the machine, and a node unpacks its native libraries at each start. */
    private static final String LEFT_OUT = ".*/(LOG.*|in_use\\.lock)|(tmp|native)(/.*)?";

    static Path file(String commit) {
        return Checkout.resolve("broker/src/test/resources/released/" + commit + "/cluster.zip");
    }

    boolean hasWebhook() {
        return featureLevel >= 4;
    }

    boolean hasSink() {
        return featureLevel >= 5;
    }

    void pack(InProcessCluster cluster, Path file) throws IOException {
        Properties facts = new Properties();
        facts.putAll(Map.of(
                "feature_level",
                Integer.toString(featureLevel),
                "system_identifier",
                Long.toString(systemIdentifier),
                "slot_lsn",
                slotLsn,
                "destination",
                destination,
                "receipts",
                String.join(" ", receipts),
                "ordered_receipt",
                orderedReceipt));
        Files.createDirectories(file.getParent());
        Files.deleteIfExists(file);
        try (FileSystem zip = FileSystems.newFileSystem(file, Map.of("create", "true"));
                OutputStream out = Files.newOutputStream(zip.getPath(FACTS))) {
            facts.store(out, null);
            for (int node = 0; node < NODES; node++) {
                copy(cluster.dataDirectory(node), zip.getPath("/n" + (node + 1)));
            }
        }
    }

    static StoppedCluster read(Path file) throws IOException {
        Properties facts = new Properties();
        try (FileSystem zip = FileSystems.newFileSystem(file);
                InputStream in = Files.newInputStream(zip.getPath(FACTS))) {
            facts.load(in);
        }
        return new StoppedCluster(
                Integer.parseInt(facts.getProperty("feature_level")),
                Long.parseLong(facts.getProperty("system_identifier")),
                facts.getProperty("slot_lsn"),
                facts.getProperty("destination"),
                List.of(facts.getProperty("receipts").split(" ", -1)),
                facts.getProperty("ordered_receipt"));
    }

    static void unpack(Path file, InProcessCluster cluster) throws IOException {
        try (FileSystem zip = FileSystems.newFileSystem(file)) {
            for (int node = 0; node < NODES; node++) {
                copy(zip.getPath("/n" + (node + 1)), cluster.dataDirectory(node));
            }
        }
    }

    private static void copy(Path from, Path to) throws IOException {
        try (Stream<Path> tree = Files.walk(from)) {
            for (Path path : tree.toList()) {
                String name = from.relativize(path).toString();
                if (!name.matches(LEFT_OUT)) {
                    Files.copy(path, to.resolve(name));
                }
            }
        }
    }

    /** Lets the WAL go on in the segment with this number, so that its LSNs do not depend on the version of Postgres. */
    static void skipWalTo(TestPostgres postgres, int segment) throws SQLException {
        while (postgres.query("select pg_current_wal_insert_lsn() < '0/" + segment + "000000'")
                .contains("t")) {
            postgres.execute("select txid_current()", "select pg_switch_wal()");
        }
    }

    /** Waits until the group has handed out this many messages. */
    static List<Message> receive(PenstockClient client, String group, int count, Duration visibility) {
        List<Message> messages = new ArrayList<>();
        Awaitility.await(count + " messages of " + group)
                .atMost(InProcessCluster.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> {
                    ReceiveOptions rest = ReceiveOptions.upTo(count - messages.size())
                            .visibleAfter(visibility)
                            .waiting(Duration.ofSeconds(1));
                    messages.addAll(client.receive(group, rest).messages());
                    return messages.size() == count;
                });
        return messages;
    }

    /** Waits until the group has settled all events before this offset. */
    static void awaitFloor(PenstockClient client, String group, long offset) {
        Awaitility.await("the floor of " + group)
                .atMost(InProcessCluster.TIMEOUT)
                .pollDelay(Duration.ZERO)
                .until(() -> Long.parseLong(client.group(group).floor()), floor -> floor == offset);
    }

    static List<String> receipts(List<Message> messages) {
        return messages.stream().map(Message::receipt).toList();
    }

    /** Each change has a note of its own. */
    static String note(Message message) {
        return message.event().row().path("note").asText();
    }
}
