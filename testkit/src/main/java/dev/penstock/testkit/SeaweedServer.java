package dev.penstock.testkit;

import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** SeaweedFS on the loopback address, without telemetry. It checks signatures, and creates a bucket at the first write. */
public final class SeaweedServer {

    public static final String KEY_ID = "backups";
    public static final String SECRET = "secret/of+the-test";

    public final URI endpoint = URI.create("http://127.0.0.1:" + FreePorts.one());
    private final Process process;

    public static boolean isInstalled() {
        return Stream.of(System.getenv("PATH").split(":", -1))
                .anyMatch(place -> Files.isExecutable(Path.of(place, "weed")));
    }

    public SeaweedServer(Path directory) throws IOException {
        Path identities = Files.writeString(directory.resolve("s3.json"), """
                {"identities": [{"name": "test", "actions": ["Admin", "Read", "Write", "List"],
                    "credentials": [{"accessKey": "%s", "secretKey": "%s"}]}]}
                """.formatted(KEY_ID, SECRET));
        List<String> command = new ArrayList<>(List.of(
                "weed",
                "-logtostderr",
                "server",
                "-ip=127.0.0.1",
                "-ip.bind=127.0.0.1",
                "-master.telemetry=false",
                "-dir=" + directory,
                "-master.volumeSizeLimitMB=64",
                "-volume.max=50",
                "-volume.minFreeSpace=100MiB",
                "-filer.localSocket=" + directory.resolve("filer.sock"),
                "-s3",
                "-s3.config=" + identities,
                "-s3.localSocket=" + directory.resolve("s3.sock"),
                "-s3.port.iceberg=0",
                "-s3.port=" + endpoint.getPort(),
                "-s3.port.grpc=" + FreePorts.one()));
        for (String part : List.of("master", "volume", "filer")) {
            command.add("-" + part + ".port=" + FreePorts.one());
            command.add("-" + part + ".port.grpc=" + FreePorts.one());
        }
        process = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("weed.log").toFile())
                .start();
    }

    public void stop() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }
}
