package dev.penstock.broker.node.api;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.engine.events.Events;
import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.TestNode;
import java.io.File;
import java.io.IOException;
import java.net.URISyntaxException;
import java.net.URL;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A client that OpenAPI Generator makes of the document, over the JDK's HTTP client, compiles and works. Run by the profile {@code generated-client}. */
@Tag("generated-client")
class GeneratedClientTest extends OnTestNode {

    private static final Duration PATIENCE = Duration.ofMinutes(1);
    private static final Path JARS = Path.of(System.getProperty("penstock.generated-client", ""));

    private static final String PROGRAM = """
            import org.openapitools.client.*;
            import org.openapitools.client.api.*;
            import org.openapitools.client.model.*;

            class Program {
                public static void main(String[] arguments) throws Exception {
                    ApiClient client = new ApiClient();
                    client.updateBaseUri(arguments[0]);
                    client.setRequestInterceptor(request -> request.header("Authorization", arguments[1]));
                    StreamsApi streams = new StreamsApi(client);
                    Stream stream = streams.describeStream("main", null, null, null, null, null, null, null).getStream();
                    System.out.println(stream.getName() + " " + stream.getLatest());
                    var page = streams.describeStreamWithHttpInfo(
                            "main", "-1", null, "public.orders", "insert", "record.id > 1", null, null);
                    for (Event event : page.getData().getEvents()) {
                        System.out.println(event.getAction() + " " + event.getRecord() + " " + event.getMetadata().getTable());
                    }
                    System.out.println(page.getHeaders().get("stream-next-offset"));
                    CreateStreamTokenRequest wanted = new CreateStreamTokenRequest();
                    System.out.println(streams.createStreamToken("main", wanted).getToken().startsWith("ADMIN."));
                    try {
                        streams.describeStream("main", "soon", null, null, null, null, null, null);
                    } catch (ApiException refused) {
                        System.out.println(refused.getCode());
                    }
                }
            }
            """;

    @TempDir
    Path directory;

    @Test
    void shouldReadAStream() throws Exception {
        node.groups.events.insert(Events.ORDERS, "{\"id\":1}", "{\"id\":2}");
        node.log.append(3);
        generate();
        compile();

        String output = run(
                "-cp",
                directory.resolve("classes") + File.pathSeparator + classPath(),
                "Program",
                node.uri().toString(),
                TestNode.ADMIN);

        assertThat(output.lines())
                .containsExactly("main 0000000000000003", "insert {id=2} orders", "[0000000000000001]", "true", "400");
    }

    private void generate() throws IOException, InterruptedException, URISyntaxException {
        URL document = Objects.requireNonNull(GeneratedClientTest.class.getResource("api/openapi.yaml"));
        String input = Path.of(document.toURI()).toString();
        run(
                "-jar",
                jar("openapi-generator-cli"),
                "generate",
                "-g",
                "java",
                "--library",
                "native",
                "--additional-properties",
                "openApiNullable=false,generateAliasAsModel=true",
                "-i",
                input,
                "-o",
                directory.toString(),
                "--global-property",
                "apiTests=false,modelTests=false,apiDocs=false,modelDocs=false");
    }

    private void compile() throws IOException {
        Files.writeString(directory.resolve("src/main/java/Program.java"), PROGRAM);
        List<String> arguments = new ArrayList<>(List.of(
                "-nowarn", "-proc:none", "-d", directory.resolve("classes").toString(), "-cp", classPath()));
        try (Stream<Path> files = Files.walk(directory.resolve("src/main/java"))) {
            files.map(Path::toString).filter(file -> file.endsWith(".java")).forEach(arguments::add);
        }
        int faults = ToolProvider.getSystemJavaCompiler().run(null, null, null, arguments.toArray(String[]::new));
        assertThat(faults).as("the generated client compiles").isZero();
    }

    private static String jar(String name) throws IOException {
        try (Stream<Path> jars = Files.list(JARS)) {
            return jars.map(Path::toString)
                    .filter(jar -> jar.contains(name))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static String classPath() throws IOException {
        try (Stream<Path> jars = Files.list(JARS)) {
            // The generator's jar contains libraries of its own. Jackson is that of the tests.
            return Stream.concat(
                            jars.map(Path::toString).filter(jar -> !jar.contains("openapi-generator-cli")),
                            Stream.of(System.getProperty("java.class.path")))
                    .collect(Collectors.joining(File.pathSeparator));
        }
    }

    /** Runs Java; gives what it writes. */
    private String run(String... arguments) throws IOException, InterruptedException {
        List<String> command = new ArrayList<>(
                List.of(Path.of(System.getProperty("java.home"), "bin", "java").toString(), "-XX:TieredStopAtLevel=1"));
        command.addAll(List.of(arguments));
        Path output = Files.createTempFile(directory, "output", ".txt");
        Process java = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(output.toFile())
                .start();
        boolean ended = java.waitFor(PATIENCE.toSeconds(), TimeUnit.SECONDS);
        java.destroyForcibly();
        String text = Files.readString(output);
        assertThat(ended).as("it ends: " + text).isTrue();
        assertThat(java.exitValue()).as(text).isZero();
        return text;
    }
}
