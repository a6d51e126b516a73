package dev.penstock.broker.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.IOException;
import java.io.InputStream;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.FileTime;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.jar.Attributes;
import java.util.jar.JarEntry;
import java.util.jar.JarOutputStream;
import java.util.jar.Manifest;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Runs the launcher with the real Java of the tests, and a program that prints the options in effect. */
@Timeout(120)
@Tag("slow")
class LauncherOptionsTest {

    private static final String G1_SETTING = "-XX:G1HeapRegionSize=2097152";
    private static final String JAVA_HOME = System.getProperty("java.home");

    @TempDir
    Path home;

    private final Map<String, String> environment = new TreeMap<>();

    /** Stands in for the node, and for an agent. */
    public static final class Program {
        private Program() {}

        public static void premain(String file) throws IOException {
            Path runs = Path.of(file);
            Files.writeString(runs, (Files.exists(runs) ? Files.readString(runs) : "").concat("run\n"));
        }

        public static void main(String[] arguments) {
            System.out.println("started");
        }
    }

    private record Run(int exitCode, String out, String err) {
        /** The options that the JVM has taken, wherever they came from. */
        List<String> flags() {
            assertThat(out).as(err).endsWith("started\n");
            return List.of(out.split("\\s+", -1));
        }
    }

    @BeforeEach
    void install() throws IOException {
        Files.copy(Path.of("..", "penstock"), home.resolve("penstock"));
        Manifest manifest = new Manifest();
        manifest.getMainAttributes().put(Attributes.Name.MANIFEST_VERSION, "1.0");
        manifest.getMainAttributes().put(Attributes.Name.MAIN_CLASS, Program.class.getName());
        manifest.getMainAttributes().putValue("Premain-Class", Program.class.getName());
        String entry = Program.class.getName().replace('.', '/') + ".class";
        try (JarOutputStream jar = new JarOutputStream(Files.newOutputStream(home.resolve("penstock.jar")), manifest);
                InputStream code = Program.class.getResourceAsStream("/" + entry)) {
            jar.putNextEntry(new JarEntry(entry));
            code.transferTo(jar);
        }
        // As after a recording that failed. Only the tests of the recording take the time for one.
        Files.createFile(archive());
        environment.put("PATH", "/usr/bin:/bin");
        environment.put("JAVA_HOME", JAVA_HOME);
    }

    private Path archive() {
        return home.resolve("penstock-" + Runtime.version().feature() + ".jsa");
    }

    private Run shell(String command) throws Exception {
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", command)
                .directory(home.toFile())
                .redirectOutput(home.resolve("out").toFile())
                .redirectError(home.resolve("err").toFile());
        builder.environment().clear();
        builder.environment().putAll(environment);
        int exitCode = builder.start().waitFor();
        return new Run(exitCode, Files.readString(home.resolve("out")), Files.readString(home.resolve("err")));
    }

    private Run launch(String command, String variable, String options) throws Exception {
        environment.put(variable, options + " -XX:+PrintCommandLineFlags");
        return shell("sh ./penstock " + command);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-XX:+UseContainerSupport -XX:MaxGCPauseMillis=100", "-XX:+UseGCOverheadLimit", "-XX:+UseG1GC"})
    void shouldKeepG1AndItsSettingsUnlessAnotherCollectorIsNamed(String options) throws Exception {
        assumeTrue(
                !options.contains("Container") || System.getProperty("os.name").equals("Linux"));

        assertThat(launch("start", "PENSTOCK_JAVA_OPTS", options + " -XX:ActiveProcessorCount=1")
                        .flags())
                .contains("-XX:+UseG1GC", G1_SETTING);
    }

    @ParameterizedTest
    @CsvSource({
        "status, JAVA_TOOL_OPTIONS, -XX:+UseG1GC",
        "status, _JAVA_OPTIONS, -XX:+UseZGC",
        "start, JAVA_TOOL_OPTIONS, -XX:+UseParallelGC",
        "start, JDK_JAVA_OPTIONS, -XX:+UseSerialGC"
    })
    void shouldGiveWayToTheCollectorOfEachVariable(String command, String variable, String collector) throws Exception {
        Run run = launch(command, variable, '"' + collector + '"');

        assertThat(run.flags()).contains(collector).doesNotContain(G1_SETTING);
        assertThat(run.err()).doesNotContain("leaving out");
    }

    @ParameterizedTest
    @CsvSource({"JDK_JAVA_OPTIONS, @options", "JAVA_TOOL_OPTIONS, -XX:VMOptionsFile=options"})
    void shouldFindTheCollectorInAFileOfOptions(String variable, String option) throws Exception {
        Files.writeString(home.resolve("options"), "-Da=b\n-XX:+UseParallelGC\n");

        assertThat(launch("start", variable, option).flags())
                .contains("-XX:+UseParallelGC")
                .doesNotContain(G1_SETTING);
    }

    @ParameterizedTest
    @CsvSource({
        "start, JAVA_TOOL_OPTIONS, -Xmx96m, -XX:MaxHeapSize=100663296, -Xms108m",
        "status, PENSTOCK_JAVA_OPTS, -Xms512m, -XX:InitialHeapSize=536870912, -Xmx256m"
    })
    void shouldLeaveOutASizeThatContradictsTheUsers(
            String command, String variable, String option, String flag, String ours) throws Exception {
        Run run = launch(command, variable, option);

        assertThat(run.flags()).contains(flag, "-XX:+Use" + (command.equals("start") ? "G1GC" : "SerialGC"));
        assertThat(run.err()).containsOnlyOnce("leaving out").contains("leaving out " + ours);
    }

    @Test
    void shouldLetTheJvmReportAMistakeOfTheUser() throws Exception {
        Run run = launch("start", "PENSTOCK_JAVA_OPTS", "-XX:+UseG2GC");

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("Unrecognized VM option 'UseG2GC'").doesNotContain("leaving out");
    }

    /** This Java calls itself 28, and has dropped an option of the launcher. */
    @Test
    void shouldLeaveOutWhatALaterJavaRefuses() throws Exception {
        Path java = Files.createDirectories(home.resolve("jdk/bin")).resolve("java");
        Files.writeString(
                java,
                "#!/bin/sh\ncase $* in *UsePerfData*) exit 1 ;; esac\nexec '" + JAVA_HOME + "/bin/java' \"$@\"\n");
        Files.setPosixFilePermissions(java, PosixFilePermissions.fromString("rwx------"));
        Files.writeString(home.resolve("jdk/release"), "JAVA_VERSION=\"28\"\n");
        Files.createFile(home.resolve("penstock-28.jsa"));
        environment.put("JAVA_HOME", home.resolve("jdk").toString());

        Run run = launch("start", "PENSTOCK_JAVA_OPTS", "");

        assertThat(run.flags()).contains("-XX:+UseG1GC", G1_SETTING);
        assertThat(run.err()).contains("leaving out -XX:-UsePerfData, because Java 28 refuses it");
        assertThat(shell("unset PENSTOCK_JAVA_OPTS; sh ./penstock status").out())
                .isEqualTo("started\n");
    }

    @Test
    void shouldCountTheCoresThatTheJvmUses() throws Exception {
        String withoutC2 = "-XX:TieredStopAtLevel=1";
        String lessC2 = "-XX:FreqInlineSize=50";

        assertThat(launch("start", "JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=1")
                        .flags())
                .contains(withoutC2);
        assertThat(launch("start", "JAVA_TOOL_OPTIONS", "-XX:ActiveProcessorCount=8")
                        .flags())
                .doesNotContain(withoutC2, lessC2);
    }

    @Test
    void shouldCountOnlyTheCoresOfItsAffinity() throws Exception {
        assumeTrue(shell("taskset -c 0 true").exitCode() == 0, "taskset cannot bind a process to the first core");
        environment.put("PENSTOCK_JAVA_OPTS", "-XX:+PrintCommandLineFlags");

        assertThat(shell("taskset -c 0 sh ./penstock start").flags()).contains("-XX:TieredStopAtLevel=1");
    }

    @Test
    void shouldRecordClassesWithoutTheUsersOptionsAndRunAnAgentOnce() throws Exception {
        Files.delete(archive());

        Run run = launch("start", "JAVA_TOOL_OPTIONS", "-javaagent:penstock.jar=runs -XX:+UseParallelGC");

        assertThat(run.flags()).contains("-XX:SharedArchiveFile=" + archive().toRealPath());
        assertThat(home.resolve("runs")).hasContent("run");

        // Only a command maps the record at a fixed address.
        environment.remove("JAVA_TOOL_OPTIONS");
        assertThat(run.flags()).doesNotContain("-XX:ArchiveRelocationMode=0");
        assertThat(shell("PENSTOCK_JAVA_OPTS=-XX:+PrintCommandLineFlags sh ./penstock status")
                        .flags())
                .contains("-XX:ArchiveRelocationMode=0");

        environment.put("JAVA_TOOL_OPTIONS", "-XX:+UseZGC");
        assertThat(shell("sh ./penstock status").out()).isEqualTo("started\n");

        assertThat(launch("start", "JAVA_TOOL_OPTIONS", "-XX:ArchiveClassesAtExit=own.jsa -Xlog:disable")
                        .flags())
                .noneMatch(flag -> flag.startsWith("-XX:SharedArchiveFile"));
    }

    @Test
    void shouldStartANodeWithItsProfileWhileThatFitsTheOptionsAndTheJar() throws Exception {
        train();
        String profile = "-XX:AOTCache=";

        assertThat(launch("start", "PENSTOCK_JAVA_OPTS", "-Xmx1g").flags()).anyMatch(flag -> flag.startsWith(profile));
        assertThat(launch("status", "PENSTOCK_JAVA_OPTS", "").flags()).noneMatch(flag -> flag.startsWith(profile));
        assertThat(launch("start", "PENSTOCK_JAVA_OPTS", "-javaagent:penstock.jar=runs")
                        .flags())
                .noneMatch(flag -> flag.startsWith(profile));

        // An unpacked upgrade can be older than the profile.
        try (FileSystem jar = FileSystems.newFileSystem(home.resolve("penstock.jar"))) {
            Files.writeString(jar.getPath("version"), "2");
        }
        Files.setLastModifiedTime(home.resolve("penstock.jar"), FileTime.fromMillis(0));
        assertThat(launch("start", "PENSTOCK_JAVA_OPTS", "").flags()).noneMatch(flag -> flag.startsWith(profile));
    }

    @Test
    void shouldReportAFailedTraining() throws Exception {
        Files.writeString(home.resolve("penstock.jar"), "no jar");

        Run run = train();

        assertThat(run.exitCode()).isEqualTo(1);
        assertThat(run.err()).contains("the recording failed", ".aot.log");
        assertThat(home).isDirectoryNotContaining("glob:**{.aot,.aot.new,.aot.run,launcher-lock}");
    }

    private Run train() throws Exception {
        environment.put("PENSTOCK_NO_RECORDING", "1");
        return shell("sh ./penstock --train");
    }
}
