package dev.penstock.deploy;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLMapper;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * Runs the containers of the image as processes, without an engine. Each host has a loopback address of its own, and the paths of
 * mounts are replaced in commands and variables. Users, limits and read-only mounts are not enforced. One thread.
 */
final class Containers implements AutoCloseable {
    private final Shell shell;

    Containers(Path directory, List<String> hosts) throws Exception {
        Random random = new Random();
        String network = "127." + random.nextInt(1, 255) + "." + random.nextInt(255) + ".";
        List<String> forJava = new ArrayList<>(List.of("127.0.0.1 localhost"));
        List<String> forCurl = new ArrayList<>(List.of("noproxy = *"));
        for (int i = 0; i < hosts.size(); i++) {
            forJava.add(network + (i + 1) + " " + hosts.get(i));
            forCurl.add("resolve = " + hosts.get(i) + ":7800:" + network + (i + 1));
        }
        Files.write(directory.resolve(".curlrc"), forCurl);
        Path hostsFile = Files.write(directory.resolve("hosts"), forJava);
        shell = new Shell(directory);
        shell.assumeInstalled("curl");
        shell.export("HOME", directory);
        shell.export("CURL_HOME", directory);
        shell.export("PATH", Shell.STAGED + ":" + System.getenv("PATH"));
        shell.export("PENSTOCK_NO_RECORDING", 1);
        shell.export("PENSTOCK_JAVA_OPTS", "-XX:TieredStopAtLevel=1 -Djdk.net.hosts.file=" + hostsFile);
    }

    /** A shell that finds the program and the hosts. */
    Shell shell() {
        return shell;
    }

    /** @param entrypoint empty for that of the image */
    record Container(String host, List<String> entrypoint, Map<String, String> environment, Map<String, Path> mounts) {
        Container withEntrypoint(List<String> other) {
            return new Container(host, other, environment, mounts);
        }
    }

    Shell.Job start(Container container, List<String> arguments) throws IOException {
        List<String> words = new ArrayList<>(dockerfile("ENV"));
        container.environment().forEach((name, value) -> words.add(name + "=" + value));
        words.add("PENSTOCK_HTTP__BIND=" + container.host() + ":7800");
        words.add("PENSTOCK_RAFT__BIND=" + container.host() + ":7900");
        words.addAll(
                container.entrypoint().isEmpty()
                        ? texts(new YAMLMapper()
                                .readTree(dockerfile("ENTRYPOINT").get(0)))
                        : container.entrypoint());
        words.addAll(arguments);
        Map<String, Path> mounts = new HashMap<>(container.mounts());
        mounts.put("/opt/penstock", Shell.STAGED);
        // Without a mount these would be the machine's own directories.
        for (String ofImage : List.of("/etc/penstock", "/var/lib/penstock")) {
            mounts.putIfAbsent(ofImage, Path.of("/dev/null/not-mounted"));
        }
        Pattern mounted = Pattern.compile("(?<![^\\s=])(" + String.join("|", mounts.keySet()) + ")\\b");
        return shell.start(words.stream()
                .map(word -> mounted.matcher(word)
                        .replaceAll(path -> Matcher.quoteReplacement(
                                mounts.get(path.group()).toString())))
                .map(Shell::quoted)
                .collect(Collectors.joining(" ", "exec env ", "")));
    }

    /** Returns the output of a container that must succeed. */
    String run(Container container, List<String> arguments) throws Exception {
        Shell.Job job = start(container, arguments);
        assertThat(job.exitCode()).as(job.output()).isZero();
        return job.output();
    }

    void awaitReady(String host, Shell.Job node) throws IOException {
        node.awaitThat(() -> shell.succeeds(
                "curl -fs http://%1$s:7800/health/ready || curl -fsk https://%1$s:7800/health/ready".formatted(host)));
    }

    static List<String> texts(JsonNode array) {
        return array.valueStream().map(JsonNode::asText).toList();
    }

    private static List<String> dockerfile(String instruction) throws IOException {
        return Files.readAllLines(Path.of("Dockerfile")).stream()
                .filter(line -> line.startsWith(instruction + " "))
                .map(line -> line.substring(instruction.length() + 1))
                .toList();
    }

    @Override
    public void close() {
        shell.close();
    }
}
