package dev.penstock.client;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.io.Reader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/**
 * A node for the test database, which leaves nothing behind. It ends with {@link #close}, or with this process. {@link PenstockExtension} runs
 * one for JUnit. It serves one test at a time.
 */
public final class ThrowawayNode implements AutoCloseable {

    /** The node gives up after this time, and says why. */
    private static final Duration WAIT = Duration.ofSeconds(30);

    private static final long POLL_MILLIS = 50;

    private final Process process;
    private final Map<String, String> variables;
    private final PenstockClient client;
    private final Requests requests;

    private ThrowawayNode(Process process, Map<String, String> variables) {
        this.process = process;
        this.variables = variables;
        this.client = PenstockClient.fromEnvironment(variables);
        ClientVariables node = new ClientVariables(variables);
        this.requests = new Requests(new Transport(node.urls(), node.token(), node.options()));
    }

    /**
     * Returns when the resource file is applied. It runs PENSTOCK_LAUNCHER, or else {@code penstock} on the PATH.
     *
     * @param databaseUrl {@code postgresql://user:password@host:port/database}, which has its tables
     */
    public static ThrowawayNode start(String databaseUrl, Path resources) throws IOException, InterruptedException {
        return start(databaseUrl, resources, defaultLauncher());
    }

    /** @param options further ones of {@code penstock dev}, such as {@code --destination=orders=http://localhost:8000/hook} */
    public static ThrowawayNode start(String databaseUrl, Path resources, String... options)
            throws IOException, InterruptedException {
        return start(databaseUrl, resources, defaultLauncher(), List.of(options));
    }

    /** @param launcher the command that runs Penstock */
    public static ThrowawayNode start(String databaseUrl, Path resources, List<String> launcher)
            throws IOException, InterruptedException {
        return start(databaseUrl, resources, launcher, List.of());
    }

    static ThrowawayNode start(String databaseUrl, Path resources, List<String> launcher, List<String> options)
            throws IOException, InterruptedException {
        Path directory = Files.createTempDirectory("penstock-");
        Path file = directory.resolve("node.env");
        Path errors = directory.resolve("errors");
        // Any user can read the arguments of a process, and these have passwords.
        Path arguments = directory.resolve("arguments");
        List<String> given = new ArrayList<>(List.of("--database-url=" + databaseUrl, "--apply=" + resources));
        given.addAll(options);
        List<String> command = new ArrayList<>(launcher);
        command.addAll(List.of("dev", "--throwaway", "--http-port=0", "--env-file=" + file, "@" + arguments));
        try {
            Files.write(arguments, given.stream().map(ThrowawayNode::quoted).toList());
            Process process = launch(command, errors);
            try {
                return new ThrowawayNode(process, awaitVariables(process, file, errors));
            } catch (IOException | InterruptedException | RuntimeException e) {
                end(process);
                throw e;
            }
        } finally {
            for (Path path : List.of(file, errors, arguments, directory)) {
                Files.deleteIfExists(path);
            }
        }
    }

    private static String quoted(String argument) {
        return '"' + argument.replace("\\", "\\\\").replace("\"", "\\\"") + '"';
    }

    static List<String> defaultLauncher() {
        return List.of(System.getenv().getOrDefault("PENSTOCK_LAUNCHER", "penstock"));
    }

    private static Process launch(List<String> command, Path errors) throws IOException {
        try {
            return new ProcessBuilder(command)
                    .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                    .redirectError(errors.toFile())
                    .start();
        } catch (IOException e) {
            throw new IOException(
                    "cannot run " + command.get(0) + ": put penstock on the PATH, or its path in PENSTOCK_LAUNCHER", e);
        }
    }

    private static Map<String, String> awaitVariables(Process process, Path file, Path errors)
            throws IOException, InterruptedException {
        while (!Files.exists(file)) {
            if (process.waitFor(POLL_MILLIS, TimeUnit.MILLISECONDS)) {
                throw new IOException("the node has not started: " + Files.readString(errors));
            }
        }
        Files.readString(errors)
                .lines()
                .filter(line -> line.startsWith("warning: ") || line.startsWith("note: "))
                .forEach(System.err::println);
        Properties read = new Properties();
        try (Reader reader = Files.newBufferedReader(file)) {
            read.load(reader);
        }
        return read.stringPropertyNames().stream()
                .collect(Collectors.toUnmodifiableMap(name -> name, read::getProperty));
    }

    /** Returns PENSTOCK_URL, PENSTOCK_TOKEN, and the variables for the AWS SDKs. */
    public Map<String, String> variables() {
        return variables;
    }

    public PenstockClient client() {
        return client;
    }

    /** Forgets all messages, dead letters and fired rows. Call it after the tables have been emptied. */
    public void reset() {
        post("/v1/tests/reset", Map.of(), JsonNode.class);
    }

    /**
     * Calls the handler on this thread for each message that is committed or due, and returns the messages. It throws what the handler throws. The
     * next drain repeats that message, unless {@link Reject} has made it a dead letter.
     */
    public List<Message> drain(String group, MessageHandler handler) throws Exception {
        return drain(group, handler, Around.NOTHING, true);
    }

    /** @param requireCommit whether to fail if the test has committed nothing at all */
    public List<Message> drain(String group, MessageHandler handler, Around around, boolean requireCommit)
            throws Exception {
        List<Message> handled = new ArrayList<>();
        Map<String, Object> body = Map.of("require_commit", requireCommit);
        while (true) {
            List<Message> next = post("/v1/tests/drain/" + Requests.encoded(group), body, JsonBody.Received.class)
                    .messages();
            if (next.isEmpty()) {
                return List.copyOf(handled);
            }
            Message message = next.get(0);
            try {
                new WrappedHandler(handler, around).handle(message);
            } catch (Exception | Error failure) {
                report(group, message, failure);
                throw failure;
            }
            handled.add(message);
            body = Map.of("ack", message.receipt());
        }
    }

    private void report(String group, Message message, Throwable failure) {
        FailedDelivery failed = FailedDelivery.of(message, failure).withoutDelay();
        try {
            post(
                    Requests.groupPath(group, failed.request().path),
                    failed.body(List.of(message.receipt())),
                    JsonNode.class);
        } catch (PenstockException e) {
            failure.addSuppressed(e);
        }
    }

    private <T> T post(String path, Map<String, Object> body, Class<T> type) {
        return requests.call("POST", path, Json.write(body), WAIT, false, type);
    }

    /** Returns when the slot, the publication and the connections are gone, so that the database can be dropped. */
    @Override
    public void close() {
        end(process);
    }

    private static void end(Process process) {
        process.destroy();
        process.onExit().join();
    }
}
