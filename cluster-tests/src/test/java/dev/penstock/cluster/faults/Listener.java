package dev.penstock.cluster.faults;

import dev.penstock.cluster.it.NpmProject;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

/**
 * The kinds of consumers whose delays are measured. Each but the webhook is a program, which reads lines with the URLs of the nodes, an
 * offset and the id of the first of these nodes. After each it continues at that node with a new client, a stream from that offset, and
 * prints {@code moved}. For each row it prints the column {@code v} and the delivery count. It ends with its input.
 */
enum Listener {
    JAVA_LOOP("Java, loop", Role.LOOP),
    TYPESCRIPT_LOOP("TypeScript, loop", Role.LOOP),
    PYTHON_LOOP("Python, loop", Role.LOOP),
    JAVA_STREAM("Java, stream", Role.STREAM),
    TYPESCRIPT_STREAM("TypeScript, stream", Role.STREAM),
    PYTHON_STREAM("Python, stream", Role.STREAM),
    WEBHOOK("Webhook", Role.WEBHOOK),
    BOTO3("boto3 behind HAProxy", Role.SQS);

    static final List<Listener> ALL = List.of(values());
    static final List<Listener> LOOPS =
            Stream.of(values()).filter(listener -> listener.role == Role.LOOP).toList();

    private final String title;
    private final Role role;

    enum Role {
        LOOP,
        STREAM,
        WEBHOOK,
        SQS
    }

    Listener(String title, Role role) {
        this.title = title;
        this.role = role;
    }

    /** Call outside the sandbox, which has no network for npm. */
    static void install() throws IOException, InterruptedException {
        if (NpmProject.missing().isEmpty()) {
            NpmProject.TYPESCRIPT_CLIENT.install();
        }
    }

    Role role() {
        return role;
    }

    boolean isOurClient() {
        return role == Role.LOOP || role == Role.STREAM;
    }

    /** It gets the changes of the rows below this id. One program that takes ten messages at a time could hardly keep up with all. */
    int rows() {
        return role == Role.SQS ? NumberedChanges.ROWS / 4 : NumberedChanges.ROWS;
    }

    /** That of promise 9. */
    Duration bound() {
        return Duration.ofSeconds(isOurClient() ? 3 : 5);
    }

    /** The name of its group, if it has one, and of its log. */
    String id() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    /** Empty for the webhook. */
    List<String> command() {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        List<String> program = switch (this) {
            case JAVA_LOOP, JAVA_STREAM ->
                List.of(
                        java,
                        "-XX:TieredStopAtLevel=1",
                        "-XX:+UseSerialGC",
                        "-cp",
                        System.getProperty("java.class.path"),
                        JavaListener.class.getName());
            case TYPESCRIPT_LOOP, TYPESCRIPT_STREAM -> List.of("node", "src/test/listeners/listener.mjs");
            case PYTHON_LOOP, PYTHON_STREAM, BOTO3 -> List.of("python3", "-Bu", "src/test/listeners/listener.py");
            case WEBHOOK -> List.of();
        };
        List<String> arguments = switch (role) {
            case LOOP -> List.of("loop", id());
            case STREAM -> List.of("stream", NumberedChanges.TABLE_WITH_SCHEMA);
            case SQS -> List.of("sqs", id() + ".fifo");
            case WEBHOOK -> List.of();
        };
        return Stream.concat(program.stream(), arguments.stream()).toList();
    }

    @Override
    public String toString() {
        return title;
    }
}
