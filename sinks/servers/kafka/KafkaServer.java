import java.io.Writer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Properties;
import kafka.Kafka;
import kafka.tools.StorageTool;

/**
 * Runs a Kafka cluster of one node on loopback, until the process that started it ends. Tests and benchmarks of all modules
 * start it from this source, because only the jars in target/lib can compile it:
 *
 * <pre>java -cp 'target/lib/*' KafkaServer.java DIRECTORY PORT CONTROLLER_PORT [NAME=VALUE...]</pre>
 *
 * <p>The arguments after the ports override properties of the broker. A second start in the same directory finds the data again.
 */
public final class KafkaServer {

    private static final String CLUSTER_ID = "cGVuc3RvY2stdGVzdHMhIQ";

    public static void main(String[] args) throws Exception {
        System.setProperty("org.slf4j.simpleLogger.defaultLogLevel", "warn");
        // It writes the line "Kafka Server started".
        System.setProperty("org.slf4j.simpleLogger.log.kafka.server.KafkaRaftServer", "info");
        ProcessHandle.current()
                .parent()
                .ifPresent(parent ->
                        parent.onExit().thenRun(() -> Runtime.getRuntime().halt(1)));

        Path directory = Files.createDirectories(Path.of(args[0]));
        Properties properties = defaults(directory, args[1], args[2]);
        for (int i = 3; i < args.length; i++) {
            String[] property = args[i].split("=", 2);
            properties.setProperty(property[0], property[1]);
        }
        String file = directory.resolve("server.properties").toString();
        try (Writer out = Files.newBufferedWriter(Path.of(file))) {
            properties.store(out, null);
        }
        if (!Files.exists(directory.resolve("data/meta.properties"))) {
            StorageTool.execute(new String[] {"format", "--cluster-id", CLUSTER_ID, "--config", file}, System.out);
        }
        Kafka.main(new String[] {file});
    }

    private static Properties defaults(Path directory, String port, String controllerPort) {
        Properties properties = new Properties();
        properties.setProperty("process.roles", "broker,controller");
        properties.setProperty("node.id", "1");
        properties.setProperty("log.dirs", directory.resolve("data").toString());
        properties.setProperty(
                "listeners", "PLAINTEXT://127.0.0.1:" + port + ",CONTROLLER://127.0.0.1:" + controllerPort);
        properties.setProperty("controller.listener.names", "CONTROLLER");
        properties.setProperty("controller.quorum.voters", "1@127.0.0.1:" + controllerPort);
        properties.setProperty("offsets.topic.replication.factor", "1");
        properties.setProperty("offsets.topic.num.partitions", "1");
        properties.setProperty("transaction.state.log.replication.factor", "1");
        properties.setProperty("transaction.state.log.min.isr", "1");
        properties.setProperty("transaction.state.log.num.partitions", "1");
        // The default takes 128 MiB of the heap.
        properties.setProperty("log.cleaner.dedupe.buffer.size", "2097152");
        // A busy machine must not make the controller give up its only broker.
        properties.setProperty("broker.session.timeout.ms", "60000");
        properties.setProperty("initial.broker.registration.timeout.ms", "600000");
        return properties;
    }
}
