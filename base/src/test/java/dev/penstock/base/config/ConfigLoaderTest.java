package dev.penstock.base.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class ConfigLoaderTest {

    private static final String TEN_PROBLEMS = """
            cluster: { id: c1, secret: { value: 0123456789abcdef0123456789abcdef } }
            node: { id: n9, data_dirr: data, data_dir: data }
            http:
              bind: 7800
            raft:
              bind: 0.0.0.0:7900
            peers:
              - { id: n1, http: "a:7800", raft: "a:7900" }
              - { id: n2, http: "b:7800", raft: "a:7900" }
            source:
              url: postgresql://penstock:hunter2@db/shop
              password: hunter3
            keys:
              - { id: app, secret: short, scopes: [admin, root] }
            limits:
              body: 2 megabytes
              header_time: 5
            max_connections: 7
            """;

    @TempDir
    Path directory;

    @Test
    void shouldReportAllProblemsAtOnce() {
        assertThat(SettingsFile.problems(directory, TEN_PROBLEMS))
                .containsExactly(
                        "2 node.data_dirr: unknown key; did you mean node.data_dir?",
                        "2 node.id: expected one of peers (n1, n2), but got 'n9'",
                        "4 http.bind: expected host:port, such as 127.0.0.1:7800 or [::1]:7800, but got '7800'",
                        "6 raft.bind: 0.0.0.0:7900 can be reached from other machines, and without TLS whoever reaches it"
                                + " can act as a node of the cluster; bind to 127.0.0.1, give raft.tls, or set"
                                + " 'raft.insecure: true' if you trust that network",
                        "7 peers: expected an odd number of nodes up to 7, usually 3, but got 2; two nodes stop as soon as"
                                + " one of them does; to add this node to a running cluster, set 'node.join: true'",
                        "9 peers[1].raft: expected another value than peers[0].raft, but both are 'a:7900'",
                        "11 source.url: expected postgresql://user@host:port/database, but it holds a password; move that"
                                + " to 'password'",
                        "12 source.password: expected {env: NAME} or {file: PATH}, because this secret must not be in"
                                + " the file",
                        "14 keys[0].scopes[1]: expected admin, monitor, view, consume, read, send, or"
                                + " one of the last three with a pattern of names such as consume:orders-*, but got 'root'",
                        "14 keys[0].secret: expected 16 to 256 printable characters without spaces, but the secret (in the"
                                + " configuration file) is not of that form",
                        "16 limits.body: expected a size from 64KiB to 64MiB, such as 256KiB or 2GiB, but got"
                                + " '2 megabytes'",
                        "17 limits.header_time: expected a duration from 100ms to 5m, such as 30s, 5m or PT1H, but got"
                                + " '5'",
                        "18 max_connections: unknown key; did you mean limits.connections?");
    }

    @Test
    void shouldNeverEchoASecret() {
        assertThat(SettingsFile.problems(directory, TEN_PROBLEMS).toString())
                .doesNotContain("hunter2")
                .doesNotContain("hunter3")
                .doesNotContain("short");
        assertThat(SettingsFile.load(directory, SettingsFile.MINIMAL).toString())
                .doesNotContain(SettingsFile.SECRET.substring(0, 16));
    }

    @Test
    void shouldSayWhatIsMissing() {
        assertThat(SettingsFile.problems(directory, "node: { id: n1 }\n"))
                .containsExactlyInAnyOrder(
                        "1 cluster.id: required, but missing; expected 1 to 63 letters, digits or hyphens",
                        "1 cluster.secret: required, but missing; expected {env: NAME}, {file: PATH} or {value: TEXT}",
                        "1 node.data_dir: required, but missing; expected a path",
                        "1 keys: expected at least one key, which every client needs, but got none");
    }

    @Test
    void shouldFindAKeyThatIsInTheWrongSection() {
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "data_dir: x\n"))
                .containsExactly("5 data_dir: unknown key; did you mean node.data_dir?");
    }

    @Test
    void shouldSayThatAKeyWasRemoved() {
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "delivery: { prefetch: false }\n"))
                .containsExactly("5 delivery.prefetch: this setting was removed, because the leader no longer"
                        + " prefetches messages; delete it");
    }

    @Test
    void shouldListTheKeysWhereNoneIsNear() {
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "http: { xyzzy: 1 }\n"))
                .containsExactly(
                        "5 http.xyzzy: unknown key; expected one of advertise, bind, client_url, cors_origins, insecure, tls, trusted_proxies");
    }

    @Test
    void shouldFindTheNearestKeyOfAListMember() {
        assertThat(SettingsFile.problems(
                        directory, SettingsFile.MINIMAL + "peers: [{ id: n1, htpt: 'a:1', raft: 'a:2' }]\n"))
                .contains("5 peers[0].htpt: unknown key; did you mean peers[].http?");
    }

    @Test
    void shouldNameTheLineOfASyntaxError() {
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "http:\n  bind: x\n bind: secret-text\n"))
                .singleElement()
                .asString()
                .startsWith("7 : not valid YAML: ")
                .doesNotContain("secret-text");
    }

    @Test
    void shouldReportAKeyWrittenTwice() {
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "insecure: true\ninsecure: false\n"))
                .containsExactly("6 insecure: written twice, first in line 5; remove one of the two");
    }

    @Test
    void shouldRefuseAliasesAndFurtherDocuments() {
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "log: { level: &a info, file: *a }\n"))
                .containsExactly("5 log.file: expected a value, but got a YAML alias (*name); write the value itself");
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "---\nhttp: {}\n"))
                .containsExactly("6 : expected one document, but a second one begins here; remove it");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "# nothing\n", "---\n"})
    void shouldReportWhatIsMissingInAnEmptyFile(String text) {
        assertThat(SettingsFile.problems(directory, text))
                .hasSize(5)
                .allMatch(problem -> problem.contains("required") || problem.contains("at least one key"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"just a text\n", "- a\n- list\n", "[", "{{{", "\t", "a: b: c"})
    void shouldRefuseWhatIsNotSections(String text) {
        assertThat(SettingsFile.problems(directory, text)).hasSize(1);
    }

    @Test
    void shouldTakeAnEmptySectionAsDefaults() {
        assertThat(SettingsFile.load(directory, SettingsFile.MINIMAL + "http:\nlimits:\npeers:\nsource:\n")
                        .source())
                .isEmpty();
    }

    @Test
    void shouldSayHowToTakeTheDefaultOfAnEmptyValue() {
        assertThat(SettingsFile.problems(directory, SettingsFile.MINIMAL + "storage: { block_cache: }\n"))
                .containsExactly(
                        "5 storage.block_cache: expected a size from 8MiB to 64GiB, such as 256KiB or 2GiB, but"
                                + " got nothing; remove the key to take the default 64MiB");
    }

    @Test
    void shouldSayWhereAListOrSectionIsExpected() {
        assertThat(SettingsFile.problems(
                        directory, SettingsFile.MINIMAL + "peers: n1\nhttp: 127.0.0.1:1\nlog: { level: [info] }\n"))
                .containsExactly(
                        "5 peers: expected a list, but got a single value; begin each entry with '- '",
                        "6 http: expected a section with keys of its own, but got a single value",
                        "7 log.level: expected one of error, warn, info, debug, trace, but got a list");
    }

    @Test
    void shouldRefuseAMissingFileADirectoryAndForeignBytes() throws IOException {
        assertThat(problemOf(directory.resolve("none.yaml")))
                .contains("no such file")
                .contains("penstock init");
        assertThat(problemOf(directory)).contains("it is a directory");
        Path binary = Files.write(directory.resolve("b.yaml"), new byte[] {(byte) 0xff, (byte) 0xfe, 0});
        assertThat(problemOf(binary)).contains("UTF-8");
        Path large = Files.write(directory.resolve("l.yaml"), new byte[(1 << 20) + 1]);
        assertThat(problemOf(large)).contains("at most 1048576 bytes");
    }

    /** As Windows PowerShell's {@code >} and Windows' editors save them. */
    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE", "UTF-16BE"})
    void shouldReadAFileThatBeginsWithAByteOrderMark(String charset) throws Exception {
        String text = "\ufeff" + SettingsFile.MINIMAL.replace("\n", "\r\n") + "log: { file: Zürich.log }\r\n";
        Path file = Files.write(directory.resolve("w.yaml"), text.getBytes(Charset.forName(charset)));

        assertThat(ConfigLoader.load(file, Map.of()).config().log().file()).contains(directory.resolve("Zürich.log"));
    }

    @Test
    void shouldNameTheLineThatIsNoText() throws IOException {
        Path file = Files.write(directory.resolve("l.yaml"), "a: 1\nb: Zürich\n".getBytes(StandardCharsets.ISO_8859_1));

        assertThat(problemOf(file))
                .isEqualTo(file + ":2: expected text in UTF-8, but this line has bytes that are not UTF-8");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            http~: { bind: '127.0.0.1:1' } | 5 http~: unknown key; did you mean http?; line 5, column 5, has a no-break space (U+00A0): type a usual space there
            insecure:~true | not valid YAML: while scanning a simple key: could not find expected ':'; line 5, column 10, has a no-break space (U+00A0): type a usual space there
            """)
    void shouldNameABlankThatIsNone(String line, String problem) {
        assertThat(SettingsFile.problems(
                        directory, SettingsFile.MINIMAL + line.replace('~', '\u00a0') + "\nlog: { level: info }\n"))
                .singleElement()
                .asString()
                .contains(problem.replace('~', '\u00a0'));
    }

    @Test
    void shouldLeaveOddBlanksInValuesAlone() {
        assertThat(SettingsFile.load(directory, SettingsFile.MINIMAL + "log: { file: 'a\u00a0b' } # a\u00a0note\n")
                        .log()
                        .file())
                .contains(directory.resolve("a\u00a0b"));
    }

    private static String problemOf(Path file) {
        try {
            ConfigLoader.load(file, Map.of());
            return "";
        } catch (ConfigRefused e) {
            assertThat(e.problems()).hasSize(1);
            return e.problems().get(0).toString();
        }
    }

    @Test
    void shouldLetTheEnvironmentOverrideSingleValues() {
        // when
        NodeConfig config = SettingsFile.load(
                directory,
                SettingsFile.MINIMAL,
                Map.of(
                        "PENSTOCK_NODE__DATA_DIR", "/var/lib/penstock",
                        "PENSTOCK_LIMITS__BODY", "1MiB",
                        "PENSTOCK_CLUSTER__SECRET", "fedcba9876543210fedcba9876543210",
                        "PENSTOCK_URL", "http://ignored"));

        // then
        assertThat(config.node().dataDir()).isEqualTo(Path.of("/var/lib/penstock"));
        assertThat(config.limits().bodyBytes()).isEqualTo(1 << 20);
        assertThat(config.cluster().secret().reveal()).isEqualTo("fedcba9876543210fedcba9876543210");
        assertThat(config.cluster().secret()).hasToString("env:PENSTOCK_CLUSTER__SECRET");
    }

    @Test
    void shouldRefuseAVariableWithOneUnderscoreForTwo() {
        Path file = SettingsFile.write(
                directory,
                SettingsFile.MINIMAL
                        + "source: { url: 'postgresql://p@db/shop', password: { env: PENSTOCK_SOURCE_PASSWORD } }\n");
        Map<String, String> environment = Map.of(
                "PENSTOCK_NODE_DATA_DIR", "/data",
                "PENSTOCK_SOURCE_PASSWORD", "hunter2",
                "PENSTOCK_SOURCE_SLOT", "other");

        assertThatExceptionOfType(ConfigRefused.class)
                .isThrownBy(() -> ConfigLoader.load(file, environment))
                .withMessageContaining("expected PENSTOCK_NODE__DATA_DIR")
                .satisfies(refused -> assertThat(refused.problems())
                        .extracting(ConfigProblem::origin)
                        .containsExactly("PENSTOCK_NODE_DATA_DIR", "PENSTOCK_SOURCE_SLOT"));
    }

    @Test
    void shouldPassOverTheVariablesOfKubernetesClientsAndScripts() throws ConfigRefused {
        Map<String, String> environment = new HashMap<>();
        for (String service : new KnownKeys(NodeConfig.class).all()) {
            String name = "PENSTOCK_" + service.replace('.', '_').toUpperCase(Locale.ROOT);
            List.of("_PORT", "_PORT_7800_TCP", "_SERVICE_HOST", "_SERVICE_PORT")
                    .forEach(injected -> environment.put(name + injected, "10.0.0.1"));
        }
        List.of("PORT", "URL", "TOKEN", "CA_FILE", "SOURCE_URL", "SOURCE_PASSWORD")
                .forEach(name -> environment.put("PENSTOCK_" + name, "x"));
        Path file = SettingsFile.write(directory, SettingsFile.MINIMAL);

        assertThat(ConfigLoader.load(file, environment).config().source()).isEmpty();
    }

    @Test
    void shouldOverrideTheKeysOutsideASection() throws ConfigRefused {
        NodeConfig config = ConfigLoader.load(
                        SettingsFile.write(directory, SettingsFile.MINIMAL),
                        Map.of("PENSTOCK_INSECURE", "true", "PENSTOCK_ALLOW_LOOPBACK", "true"))
                .config();

        assertThat(config.insecure()).isTrue();
        assertThat(config.allowsLoopback()).isTrue();
    }

    @Test
    void shouldReportAWrongOverrideByItsVariable() {
        try {
            ConfigLoader.load(
                    SettingsFile.write(directory, SettingsFile.MINIMAL),
                    Map.of("PENSTOCK_HTTP__BNID", "x", "PENSTOCK_HTTP__BIND", "y", "PENSTOCK_KEYS__ID", "z"));
        } catch (ConfigRefused e) {
            assertThat(e.problems())
                    .extracting(ConfigProblem::toString)
                    .containsExactly(
                            "PENSTOCK_HTTP__BIND: http.bind: expected host:port, such as 127.0.0.1:7800 or [::1]:7800,"
                                    + " but got 'y'",
                            "PENSTOCK_HTTP__BNID: http.bnid: unknown key; did you mean http.bind?",
                            "PENSTOCK_KEYS__ID: keys.id: expected the name of a key in a section, but the file has a list"
                                    + " at keys");
            return;
        }
        throw new AssertionError("expected problems");
    }

    @Test
    void shouldWarnOfAWorldReadableFileWithSecrets() throws Exception {
        // given
        Path file = SettingsFile.write(directory, SettingsFile.MINIMAL);
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r--r--"));

        // when
        List<String> warnings = ConfigLoader.load(file, Map.of()).warnings();
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        List<String> warningsAfter = ConfigLoader.load(file, Map.of()).warnings();

        // then
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains("can be read by every user")
                .contains("chmod 600");
        assertThat(warningsAfter).isEmpty();
    }

    @Test
    void shouldWarnOfAWorldReadablePrivateKey() throws Exception {
        // given
        Path key = Files.writeString(directory.resolve("key.pem"), "x");
        Path file = SettingsFile.write(
                directory, SettingsFile.MINIMAL + "http: { tls: { certificate_file: cert.pem, key_file: key.pem } }\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));
        Files.setPosixFilePermissions(key, PosixFilePermissions.fromString("rw-r--r--"));

        // then
        assertThat(ConfigLoader.load(file, Map.of()).warnings())
                .singleElement()
                .asString()
                .contains("chmod 600 " + key);
    }

    @Test
    void shouldWarnIfOthersAreToldOfAPortThatOnlyThisMachineReaches() throws Exception {
        // given
        Path file = SettingsFile.write(
                directory,
                SettingsFile.MINIMAL + "peers: [{ id: n1, http: 'a.example:7800', raft: '127.0.0.1:7900' }]\n");
        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-------"));

        // then
        assertThat(ConfigLoader.load(file, Map.of()).warnings())
                .singleElement()
                .asString()
                .contains("a.example:7800")
                .contains("0.0.0.0:7800");
    }
}
