package dev.penstock.peers.systems;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.rabbitmq.client.Address;
import com.rabbitmq.client.Channel;
import com.rabbitmq.client.Connection;
import com.rabbitmq.client.ConnectionFactory;
import com.rabbitmq.client.ListAddressResolver;
import com.rabbitmq.client.MessageProperties;
import com.rabbitmq.client.impl.ClientVersion;
import dev.penstock.peers.measure.Bodies;
import dev.penstock.peers.measure.Broker;
import dev.penstock.peers.measure.Receiver;
import dev.penstock.peers.measure.Supply;
import dev.penstock.peers.process.Testbed;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** Quorum queues on three nodes without plugins, by AMQP 0-9-1. Their leader is node 0, to which the clients connect first. */
final class RabbitCluster implements Broker.Replicated {
    private final Testbed testbed;
    private final Path installation;
    private final List<Address> addresses;
    private final List<ProcessHandle> nodes = new ArrayList<>();
    private final Map<String, String> environment = new HashMap<>();
    private final Connection control;

    RabbitCluster(Testbed testbed, Path installation) throws Exception {
        this.testbed = testbed;
        this.installation = installation;
        addresses = testbed.ports(3).stream()
                .map(port -> new Address("127.0.0.1", port))
                .toList();
        prepareErlang();
        testbed.serve("epmd", command(environment, "bin/epmd"));
        for (int i = 0; i < 3; i++) {
            nodes.add(start(i));
        }
        for (Address address : addresses) {
            testbed.awaitReady("the node at " + address + " answers", 120, () -> {
                new ConnectionFactory().newConnection(List.of(address)).close();
                return true;
            });
        }
        control = connect();
    }

    private void prepareErlang() throws IOException {
        List<Integer> toolPorts = testbed.ports(5);
        Path cookie = Path.of(testbed.file(".erlang.cookie", UUID.randomUUID().toString()));
        Files.setPosixFilePermissions(cookie, PosixFilePermissions.fromString("r--------"));
        environment.putAll(Map.of(
                "HOME",
                testbed.directory().toString(),
                "PATH",
                installation.resolve("bin") + ":" + System.getenv("PATH"),
                "LANG",
                "C.UTF-8",
                // By default Erlang and its syslog library listen on all addresses, and the port mapper stays.
                "ERL_AFLAGS",
                "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1}"
                        + " -syslog protocol {rfc3164,udp,[{ip,{127,0,0,1}}]}",
                "ERL_EPMD_ADDRESS",
                "127.0.0.1",
                "ERL_EPMD_PORT",
                testbed.ports(1).get(0).toString(),
                "RABBITMQ_CTL_DIST_PORT_MIN",
                toolPorts.get(0).toString(),
                "RABBITMQ_CTL_DIST_PORT_MAX",
                toolPorts.get(4).toString(),
                // The nodes share their cores.
                "RABBITMQ_SCHEDULER_BIND_TYPE",
                "u"));
    }

    private ProcessHandle start(int node) throws Exception {
        Map<String, String> own = new HashMap<>(environment);
        own.putAll(Map.of(
                "RABBITMQ_NODENAME", name(node),
                "RABBITMQ_DIST_PORT", testbed.ports(1).get(0).toString(),
                "RABBITMQ_MNESIA_BASE",
                        testbed.directory().resolve("rabbit" + node).toString(),
                "RABBITMQ_LOG_BASE", testbed.directory().toString(),
                "RABBITMQ_LOGS", "-",
                "RABBITMQ_ENABLED_PLUGINS_FILE", testbed.file("plugins" + node, "[].\n"),
                "RABBITMQ_CONFIG_FILE",
                        testbed.file("rabbit" + node + ".conf", """
                        listeners.tcp.1 = 127.0.0.1:%d
                        distribution.listener.interface = 127.0.0.1
                        cluster_formation.peer_discovery_backend = classic_config
                        cluster_formation.classic_config.nodes.1 = %s
                        cluster_formation.classic_config.nodes.2 = %s
                        cluster_formation.classic_config.nodes.3 = %s
                        """.formatted(
                                        addresses.get(node).getPort(), name(0), name(1), name(2)))));
        return testbed.serve("rabbit" + node, command(own, "lib/rabbitmq/sbin/rabbitmq-server"));
    }

    private static String name(int node) {
        return "rabbit" + node + "@localhost";
    }

    private List<String> command(Map<String, String> variables, String program, String... arguments) {
        List<String> command = new ArrayList<>(List.of("env"));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        command.add(installation.resolve(program).toString());
        command.addAll(List.of(arguments));
        return command;
    }

    private Connection connect() throws Exception {
        ConnectionFactory factory = new ConnectionFactory();
        factory.setNetworkRecoveryInterval(200); // 5 s by default
        return factory.newConnection(new ListAddressResolver(addresses) {
            @Override
            public List<Address> maybeShuffle(List<Address> input) {
                return input;
            }
        });
    }

    /** The queue as the servers see it; it must have three members, and node 0 as its leader. */
    private JsonNode describe(String queue) throws Exception {
        String output = testbed.run(
                "rabbitmqctl",
                command(
                        environment,
                        "lib/rabbitmq/sbin/rabbitmqctl",
                        "-q",
                        "-n",
                        name(0),
                        "list_queues",
                        "name",
                        "leader",
                        "online",
                        "messages",
                        "--formatter",
                        "json"));
        for (JsonNode row : new ObjectMapper().readTree(output.substring(output.indexOf('[')))) {
            if (row.path("name").asText().equals(queue)
                    && row.path("online").size() == 3
                    && row.path("leader").asText().equals(name(0))) {
                return row;
            }
        }
        throw new IllegalStateException("expected " + queue + " on three nodes, led by the first: " + output);
    }

    @Override
    public String description() {
        return "RabbitMQ " + control.getServerProperties().get("version") + ", amqp-client " + ClientVersion.VERSION
                + "; quorum queue; fsync on a quorum";
    }

    @Override
    public List<ProcessHandle> servers() {
        return nodes;
    }

    @Override
    public ProcessHandle leaderOf(String queue) throws Exception {
        describe(queue);
        return nodes.get(0)
                .descendants()
                .filter(process -> process.info().command().orElse("").endsWith("beam.smp"))
                .findFirst()
                .orElseThrow();
    }

    @Override
    public Supply createQueue(String name, int batch) throws Exception {
        Channel channel = control.createChannel();
        channel.queueDeclare(
                name,
                true,
                false,
                false,
                Map.of(
                        "x-queue-type",
                        "quorum",
                        "x-quorum-initial-group-size",
                        3,
                        "x-queue-leader-locator",
                        "client-local"));
        channel.confirmSelect();
        return (firstId, count) -> {
            for (long id = firstId; id < firstId + count; id++) {
                channel.basicPublish("", name, MessageProperties.MINIMAL_PERSISTENT_BASIC, Bodies.bytes(id));
            }
            channel.waitForConfirmsOrDie(30_000);
        };
    }

    @Override
    public Receiver receiver(String name, int batch) throws Exception {
        return new RabbitReceiver(connect(), name, batch);
    }

    @Override
    public long unacknowledged(String name) throws Exception {
        return describe(name).required("messages").asLong();
    }
}
