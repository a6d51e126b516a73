package dev.penstock.sinks;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.Closeable;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

/** A real server of a queue on loopback. It keeps its port and its data in a restart. A test is skipped if the PATH lacks the program. */
public final class QueueProcess implements Closeable {

    private final ProcessBuilder command;
    private final Path log;
    private final int port;
    private final String readyText;
    private final List<Process> companions = new ArrayList<>();
    private Process process;

    private QueueProcess(Path directory, int port, String readyText, String... words) throws IOException {
        this.log = Files.createDirectories(directory).resolve("server.log");
        this.command = new ProcessBuilder(words)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile());
        this.port = port;
        this.readyText = readyText;
    }

    /** @param settings further lines of the server's configuration, as in the next two methods */
    public static QueueProcess redis(Path directory, int port, String settings) throws IOException {
        String config = file(
                directory, "redis.conf", "bind 127.0.0.1\nport " + port + "\nappendonly yes\nsave \"\"\n" + settings);
        return new QueueProcess(
                        directory, port, "Ready to accept", find("redis-server").toString(), config)
                .start();
    }

    public static QueueProcess nats(Path directory, int port, String settings) throws IOException {
        String config = file(
                directory, "nats.conf", "listen: 127.0.0.1:" + port + "\njetstream { store_dir: data }\n" + settings);
        return new QueueProcess(
                        directory, port, "Server is ready", find("nats-server").toString(), "-c", config)
                .start();
    }

    /** Starts the RabbitMQ of conda-forge, with a port mapper of its own. */
    public static QueueProcess rabbit(Path directory, IntSupplier freePorts, String settings) throws IOException {
        Path scripts = find("rabbitmq-server").toRealPath().getParent();
        Path erlang = scripts.resolve("../../../bin").normalize();
        int port = freePorts.getAsInt();
        String mapperPort = Integer.toString(freePorts.getAsInt());
        QueueProcess server = new QueueProcess(
                directory,
                port,
                "Server startup complete",
                scripts.resolve("rabbitmq-server").toString());
        Map<String, String> variables = server.command.environment();
        variables.put("HOME", directory.toString());
        variables.put("PATH", erlang + File.pathSeparator + System.getenv("PATH"));
        variables.put("LANG", "C.UTF-8");
        // By default Erlang and its syslog library listen on all addresses.
        variables.put(
                "ERL_AFLAGS",
                "-start_epmd false -kernel inet_dist_use_interface {127,0,0,1} -syslog protocol {rfc3164,udp,[{ip,{127,0,0,1}}]}");
        variables.put("ERL_EPMD_ADDRESS", "127.0.0.1");
        variables.put("ERL_EPMD_PORT", mapperPort);
        variables.put("RABBITMQ_SCHEDULER_BIND_TYPE", "u");
        variables.put("RABBITMQ_NODENAME", "rabbit@localhost");
        variables.put("RABBITMQ_DIST_PORT", Integer.toString(freePorts.getAsInt()));
        variables.put("RABBITMQ_MNESIA_BASE", directory.resolve("data").toString());
        variables.put("RABBITMQ_LOG_BASE", directory.toString());
        variables.put("RABBITMQ_LOGS", "-");
        variables.put("RABBITMQ_ENABLED_PLUGINS_FILE", file(directory, "plugins", "[]."));
        variables.put(
                "RABBITMQ_CONFIG_FILE",
                file(
                        directory,
                        "rabbitmq.conf",
                        "listeners.tcp.1 = 127.0.0.1:" + port + "\ndistribution.listener.interface = 127.0.0.1\n"
                                + settings));
        server.companions.add(launch(
                new ProcessBuilder(erlang.resolve("epmd").toString(), "-address", "127.0.0.1", "-port", mapperPort)));
        return server.start();
    }

    /** Starts an imitation of SQS and SNS, which takes any key, and keeps its messages only in memory. */
    public static QueueProcess moto(Path directory, int port) throws IOException {
        return new QueueProcess(
                        directory,
                        port,
                        "Running on",
                        find("moto_server").toString(),
                        "-H",
                        "127.0.0.1",
                        "-p",
                        Integer.toString(port))
                .start();
    }

    private static Path find(String name) {
        Optional<Path> program = Stream.of(System.getenv("PATH").split(File.pathSeparator))
                .map(entry -> Path.of(entry, name).toAbsolutePath())
                .filter(Files::isExecutable)
                .findFirst();
        assumeTrue(program.isPresent(), "the program " + name + " is not on the PATH; .ci/install installs it");
        return program.get();
    }

    private static String file(Path directory, String name, String text) throws IOException {
        return Files.writeString(Files.createDirectories(directory).resolve(name), text + "\n")
                .toString();
    }

    private static Process launch(ProcessBuilder builder) throws IOException {
        Process started = builder.start();
        Runtime.getRuntime().addShutdownHook(new Thread(() -> kill(started)));
        return started;
    }

    private QueueProcess start() throws IOException {
        process = launch(command);
        await().atMost(Duration.ofMinutes(5)).until(() -> !process.isAlive() || output().contains(readyText));
        if (!process.isAlive()) {
            close();
            throw new IOException("the server has ended: " + output());
        }
        return this;
    }

    private String output() throws IOException {
        return new String(Files.readAllBytes(log), UTF_8);
    }

    public int port() {
        return port;
    }

    /** Stops the server in order, and returns when it takes requests again. */
    public void restart() throws IOException {
        process.destroy();
        process.onExit().join();
        start();
    }

    private static void kill(Process parent) {
        if (parent.isAlive()) {
            parent.descendants().toList().forEach(ProcessHandle::destroyForcibly);
            parent.destroyForcibly().onExit().join();
        }
    }

    @Override
    public void close() {
        kill(process);
        companions.forEach(QueueProcess::kill);
    }
}
