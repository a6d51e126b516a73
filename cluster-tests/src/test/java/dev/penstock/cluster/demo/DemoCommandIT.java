package dev.penstock.cluster.demo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.cluster.DemoMain;
import dev.penstock.local.process.ManagedProcess;
import dev.penstock.local.process.Ports;
import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.Weight;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The demo as a process: what it starts, says, and leaves behind. */
@Tag("slow")
@Weight(Weight.Kind.PROCESSES)
class DemoCommandIT {
    private static final Pattern PID = Pattern.compile("\"pid\" : ([0-9]+)");
    /** Beside other tests on a busy machine; the demo itself gives up and says so, before. */
    private static final Duration START = Duration.ofMinutes(4);

    @TempDir
    Path directory;

    private final List<ManagedProcess> started = new ArrayList<>();
    private final List<Integer> ports = new ArrayList<>();
    private int httpPort;
    private int postgresPort;

    @BeforeEach
    void prepare() throws IOException {
        postgresPort = FreePorts.one();
        httpPort = FreePorts.row(3);
        ports.addAll(List.of(httpPort, httpPort + 1, httpPort + 2, postgresPort));
    }

    @AfterEach
    void stop() throws InterruptedException {
        for (ManagedProcess process : started) {
            process.stop(Duration.ofSeconds(15));
        }
        Awaitility.await("everything has ended")
                .atMost(Duration.ofSeconds(20))
                .until(() -> Ports.taken(ports).isEmpty());
    }

    private ManagedProcess demo(String... options) throws IOException {
        List<String> command = new ArrayList<>(List.of(
                "env",
                "XDG_STATE_HOME=" + directory.resolve("state"),
                "XDG_CACHE_HOME=" + Path.of("target").toAbsolutePath(),
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-XX:TieredStopAtLevel=1",
                "-XX:+UseSerialGC",
                "-Djava.io.tmpdir=" + Files.createDirectories(directory.resolve("tmp")),
                "-cp",
                System.getProperty("java.class.path"),
                DemoMain.class.getName(),
                "demo",
                "--http-port",
                Integer.toString(httpPort),
                "--pg-port",
                Integer.toString(postgresPort)));
        command.addAll(Arrays.asList(options));
        ManagedProcess process = ManagedProcess.start("demo", command, directory, directory.resolve("demo.log"));
        started.add(process);
        return process;
    }

    private Path info() {
        return directory.resolve("info.json");
    }

    private void awaitInfo(ManagedProcess demo) {
        Awaitility.await("info file")
                .atMost(START)
                .untilAsserted(() -> assertThat(Files.exists(info()) || !demo.isAlive())
                        .as(demo.logTail())
                        .isTrue());
        assertThat(info()).as(demo.logTail()).exists();
    }

    private List<Long> pids() throws IOException {
        List<Long> pids = new ArrayList<>();
        Matcher matcher = PID.matcher(Files.readString(info()));
        while (matcher.find()) {
            pids.add(Long.valueOf(matcher.group(1)));
        }
        return pids;
    }

    private static boolean isAlive(long pid) {
        return ProcessHandle.of(pid).map(ProcessHandle::isAlive).orElse(false);
    }

    private List<Path> leftInTemp() throws IOException {
        try (Stream<Path> files = Files.list(directory.resolve("tmp"))) {
            return files.filter(file -> file.getFileName().toString().startsWith("penstock"))
                    .toList();
        }
    }

    /** One story, because each start of the demo costs three nodes. */
    @Test
    void shouldLeaveNothingRunningAfterSigkillOrSigtermAndGoOnFromItsDataDirectory() throws Exception {
        String data = directory.resolve("data").toString();
        ManagedProcess first = demo("--no-load", "--data-dir", data, "--info-file", info().toString());
        awaitInfo(first);
        assertTellsWhereEverythingIs();
        List<Long> killed = pids();
        String token = Files.readString(info()).replaceAll("(?s).*\"token\" : \"([^\"]+)\".*", "$1");

        first.kill();

        Awaitility.await().atMost(Duration.ofSeconds(15)).untilAsserted(() -> assertNothingIsLeft(killed));

        ManagedProcess second = demo("--no-load", "--data-dir", data, "--info-file", info().toString());
        awaitInfo(second);

        assertThat(Files.readString(info())).contains("\"" + token + "\"");
        ManagedProcess third = demo("--no-load", "--data-dir", data, "--http-port", "1", "--pg-port", "2");
        assertThat(third.awaitExit(START)).isTrue();
        assertThat(third.exitCode()).isNotZero();
        assertAKilledNodeComesBack();
        List<Long> stopped = pids();

        second.terminate();

        assertThat(second.awaitExit(Duration.ofSeconds(10))).isTrue();
        assertNothingIsLeft(stopped);
    }

    private void assertTellsWhereEverythingIs() throws Exception {
        List<Long> pids = pids();
        assertThat(pids).hasSize(3).allMatch(DemoCommandIT::isAlive);
        // A recording that fails leaves an empty file, and nodes only start slower.
        assertThat(Path.of("../broker/target/penstock-" + Runtime.version().feature() + ".jsa"))
                .isNotEmptyFile();
        // Unpacked before the first event: the disk may be full when that comes.
        assertThat(pids)
                .allSatisfy(pid ->
                        assertThat(Path.of("/proc/" + pid + "/maps")).content().contains("libzstd"));
        assertThat(info())
                .content()
                .contains("\"postgres\" : \"postgresql://postgres@127.0.0.1:" + postgresPort + "/shop\"")
                .contains("\"stream\" : \"main\"")
                .containsPattern("\"console_url\" : \"http://127.0.0.1:[0-9]+/console/#key=DEMO\\w+\\.\\w+\"")
                .contains("\"http\" : \"http://127.0.0.1:" + (httpPort + 2) + "\"");
        try (Connection connection =
                DriverManager.getConnection("jdbc:postgresql://127.0.0.1:" + postgresPort + "/shop?user=postgres")) {
            assertThat(connection.isValid(5)).isTrue();
        }
    }

    private void assertAKilledNodeComesBack() throws Exception {
        List<Long> pids = pids();
        new ProcessBuilder("kill", "-9", pids.get(1).toString()).start().waitFor();
        // How soon is not asked here, beside other tests; the failover scenario measures that.
        Awaitility.await().atMost(START).until(() -> !pids().get(1).equals(pids.get(1)));
        List<Long> after = pids();
        assertThat(after.get(0)).isEqualTo(pids.get(0));
        assertThat(isAlive(after.get(1))).isTrue();
    }

    private void assertNothingIsLeft(List<Long> pids) throws IOException {
        assertThat(pids).noneMatch(DemoCommandIT::isAlive);
        assertThat(Ports.taken(ports)).isEmpty();
        assertThat(leftInTemp()).isEmpty();
        assertThat(info()).doesNotExist();
        assertThat(directory.resolve("state/penstock/context.json")).doesNotExist();
    }

    /** It is stopped before it starts its nodes. */
    @Test
    void shouldDeleteItsFilesOnSigtermIfItHasNoDataDirectory() throws Exception {
        ManagedProcess demo = demo("--no-load");
        Awaitility.await("the files of Postgres")
                .atMost(START)
                .until(() -> leftInTemp().stream()
                        .anyMatch(scratch -> Files.exists(scratch.resolve("postgres/data/PG_VERSION"))));

        demo.terminate();

        assertThat(demo.awaitExit(START)).isTrue();
        Awaitility.await().untilAsserted(() -> assertThat(leftInTemp()).isEmpty());
    }

    @Test
    void shouldSayWhichPortIsTaken() throws Exception {
        try (ServerSocket socket = new ServerSocket(httpPort + 1, 1, InetAddress.getLoopbackAddress())) {
            ManagedProcess demo = demo("--no-load");

            assertThat(demo.awaitExit(START)).isTrue();
            assertThat(demo.exitCode()).isEqualTo(1);
            assertThat(demo.logTail()).contains("port " + socket.getLocalPort()).contains("--http-port");
        }
    }

    @Test
    void shouldSayThatTheDataDirectoryCannotBeWritten() throws Exception {
        Path file = Files.writeString(directory.resolve("a-file"), "");
        ManagedProcess demo =
                demo("--no-load", "--data-dir", file.resolve("below").toString());

        assertThat(demo.awaitExit(START)).isTrue();
        assertThat(demo.exitCode()).isEqualTo(1);
        assertThat(demo.logTail()).contains("cannot be written").contains("--data-dir");
    }
}
