package dev.penstock.broker.cli.setup;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.base.config.Address;
import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.HttpSettings;
import dev.penstock.base.config.NodeConfig;
import dev.penstock.base.config.PeerSettings;
import dev.penstock.base.config.SourceSettings;
import dev.penstock.base.config.TlsSettings;
import dev.penstock.base.tls.PemFiles;
import dev.penstock.base.tls.TlsMode;
import dev.penstock.broker.cli.CliRun;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class InitCommandTest {

    private static final Map<String, String> PASSWORD = Map.of("PENSTOCK_DB_PASSWORD", "x");

    @TempDir
    Path directory;

    private CliRun init(String... arguments) {
        List<String> all =
                new ArrayList<>(List.of("init", "--dir", directory.resolve("c").toString()));
        all.addAll(List.of(arguments));
        return CliRun.of(directory, all.toArray(String[]::new));
    }

    private List<NodeConfig> load(String... nodes) throws Exception {
        List<NodeConfig> configs = new ArrayList<>();
        for (String node : nodes) {
            ConfigLoader.Loaded loaded = ConfigLoader.load(directory.resolve("c/" + node + "/penstock.yaml"), PASSWORD);
            assertThat(loaded.warnings()).isEmpty();
            configs.add(loaded.config());
        }
        return configs;
    }

    @Test
    void shouldWriteThreeConfigurationsThatLoad() throws Exception {
        // when
        CliRun run = init(
                "--nodes", "a.example,b.example,10.0.0.3",
                "--database-url", "postgresql://reader@db.example/shop?sslmode=require",
                "--table", "public.orders,public.items");

        // then
        assertThat(run.exitCode()).isZero();
        assertThat(run.out().lines()).hasSize(21).first().asString().endsWith("c/a.example/penstock.yaml");
        List<NodeConfig> configs = load("a.example", "b.example", "10.0.0.3");
        NodeConfig second = configs.get(1);
        assertThat(second.node().id()).isEqualTo("n2");
        assertThat(second.node().dataDir()).isEqualTo(directory.resolve("c/b.example/data"));
        assertThat(second.http().bind()).isEqualTo(new Address("0.0.0.0", 7800));
        assertThat(second.raft().bind()).isEqualTo(new Address("0.0.0.0", 7900));
        assertThat(second.insecure()).isFalse();
        assertThat(second.http().insecure()).isFalse();
        assertThat(second.http().tls()).isPresent();
        assertThat(second.raft().insecure()).isFalse();
        assertThat(second.raft().tls().orElseThrow().mode()).isEqualTo(TlsMode.REQUIRE);
        assertThat(second.peers())
                .containsExactly(
                        new PeerSettings("n1", new Address("a.example", 7800), new Address("a.example", 7900)),
                        new PeerSettings("n2", new Address("b.example", 7800), new Address("b.example", 7900)),
                        new PeerSettings("n3", new Address("10.0.0.3", 7800), new Address("10.0.0.3", 7900)));
        assertThat(second.source().orElseThrow().url().jdbcUrl())
                .isEqualTo("jdbc:postgresql://db.example:5432/shop?sslmode=require");
        assertThat(second.source().orElseThrow().tables()).containsExactly("public.orders", "public.items");
        assertThat(second.keys())
                .singleElement()
                .satisfies(key -> assertThat(key.scopes()).containsExactly("admin"));
        assertThat(configs).extracting(NodeConfig::cluster).containsOnly(second.cluster());
        assertThat(configs).extracting(NodeConfig::keys).containsOnly(second.keys());
        assertThat(configs).extracting(NodeConfig::source).containsOnly(second.source());
    }

    @Test
    void shouldUsePlainHttpOnOtherMachinesOnlyIfThatIsAccepted() throws Exception {
        CliRun refused = init("--nodes", "a,b,c", "--client-url", "http://penstock:7800");
        assertThat(refused.exitCode()).isEqualTo(2);
        assertThat(refused.err()).contains("--accept plain_http");
        assertThat(init("--nodes", "a", "--accept", "anything").exitCode()).isEqualTo(2);
        assertThat(directory.resolve("c")).doesNotExist();

        init("--nodes", "a,b,c", "--client-url", "http://penstock:7800", "--accept", "plain_http");

        assertThat(load("a").get(0).http().tls()).isEmpty();
        assertThat(directory.resolve("c/client.env")).content().contains("PENSTOCK_URL=http://a:7800");
    }

    @Test
    void shouldChooseADiskShareAndSaySo() throws Exception {
        CliRun run = init("--nodes", "localhost");

        assertThat(load("localhost").get(0).cluster().diskSharePercent()).isEqualTo(70);
        assertThat(run.err()).contains("70 % of the smallest disk", "that every group has acknowledged");
    }

    @Test
    void shouldKeepSecretsOutOfSightAndToTheOwner() throws Exception {
        // when
        CliRun run = init("--nodes", "a,b,c", "--database-url", "postgresql://p:hunt%40er-two-2@db/shop");

        // then
        NodeConfig config = load("a").get(0);
        String secret = config.cluster().secret().reveal();
        String key = config.keys().get(0).secret().reveal();
        assertThat(secret).hasSizeGreaterThanOrEqualTo(43).isNotEqualTo(key);
        assertThat(run.out() + run.err())
                .doesNotContain(secret)
                .doesNotContain(key)
                .doesNotContain("er-two-2");
        assertThat(Files.readString(directory.resolve("c/a/penstock.yaml"))).doesNotContain("er-two-2");
        assertThat(config.source().orElseThrow().password().orElseThrow().reveal())
                .isEqualTo("hunt@er-two-2");
        try (Stream<Path> files = Files.walk(directory.resolve("c")).filter(Files::isRegularFile)) {
            assertThat(files)
                    .hasSize(24)
                    .allSatisfy(file -> assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(file)))
                            .isEqualTo("rw-------"));
        }
    }

    @Test
    void shouldMakeOtherSecretsEachTime() throws Exception {
        init("--nodes", "a");
        String first = load("a").get(0).cluster().secret().reveal();
        try (Stream<Path> files = Files.walk(directory.resolve("c")).filter(Files::isRegularFile)) {
            for (Path file : files.toList()) {
                Files.delete(file);
            }
        }
        init("--nodes", "a");

        assertThat(load("a").get(0).cluster().secret().reveal()).isNotEqualTo(first);
    }

    @Test
    void shouldGiveNodesOfOneMachinePortsOfTheirOwn() throws Exception {
        // when
        CliRun run = init("--nodes", "localhost,localhost,localhost");

        // then
        List<NodeConfig> configs = load("n1", "n2", "n3");
        assertThat(configs).extracting(config -> config.http().bind().port()).containsExactly(7800, 7801, 7802);
        assertThat(configs).extracting(config -> config.raft().bind().port()).containsExactly(7900, 7901, 7902);
        assertThat(configs).extracting(NodeConfig::insecure).containsOnly(false);
        assertThat(configs).extracting(NodeConfig::source).allMatch(java.util.Optional::isEmpty);
        assertThat(run.err()).contains("penstock start --config").contains("connect a database in the console");
    }

    @Test
    void shouldTakePortsAndIpv6AndADataDirectory() throws Exception {
        init("--nodes", "127.0.0.1:7801,127.0.0.1:7802,[::1]:7801", "--data-dir", "/var/lib/penstock");

        List<NodeConfig> configs = load("n1", "n2", "n3");
        assertThat(configs.get(1).self().raft()).isEqualTo(new Address("127.0.0.1", 7902));
        assertThat(configs.get(2).self().http()).isEqualTo(new Address("::1", 7801));
        assertThat(configs.get(0).node().dataDir()).isEqualTo(Path.of("/var/lib/penstock"));
    }

    @Test
    void shouldWriteWhatTheClientCommandsNeed() throws Exception {
        init("--nodes", "a,b,c");

        String token = load("a").get(0).keys().get(0).id() + "."
                + load("a").get(0).keys().get(0).secret().reveal();
        assertThat(Files.readAllLines(directory.resolve("c/client.env")))
                .contains("PENSTOCK_URL=https://a:7800,https://b:7800,https://c:7800", "PENSTOCK_TOKEN=" + token)
                // Java, JavaScript and Go read the first, Python the second.
                .contains("AWS_REGION=us-east-1", "AWS_DEFAULT_REGION=us-east-1");
    }

    @Test
    void shouldOverwriteNothing() throws IOException {
        // given
        Files.createDirectories(directory.resolve("c/b"));
        Files.writeString(directory.resolve("c/b/penstock.yaml"), "mine");

        // when
        CliRun run = init("--nodes", "a,b,c");

        // then
        assertThat(run.exitCode()).isEqualTo(4);
        assertThat(run.err()).contains("c/b/penstock.yaml already exists").contains("nothing was written");
        assertThat(directory.resolve("c/a")).doesNotExist();
        assertThat(directory.resolve("c/b/penstock.yaml")).hasContent("mine");
    }

    @Test
    void shouldSayThatItCannotWrite() throws IOException {
        Files.writeString(directory.resolve("c"), "a file");

        assertThat(init("--nodes", "a")).satisfies(run -> {
            assertThat(run.exitCode()).isEqualTo(1);
            assertThat(run.err()).contains("cannot write to").contains("--dir");
        });
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "a,b",
                "a,b,c,d,e,f,g,h,i",
                "a,,c",
                "a:x",
                "http://a,b,c",
                "0.0.0.0",
                "a:1,a:1,b",
                "a:7800,a:7900,b",
                "a:70000",
                "shop_1,b,c"
            })
    void shouldRefuseOtherNodes(String nodes) {
        CliRun run = init("--nodes", nodes);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).startsWith("penstock: expected");
        assertThat(directory.resolve("c")).doesNotExist();
    }

    @ParameterizedTest
    @ValueSource(strings = {"mysql://a@b/c", "postgresql://h/d", "postgresql://u:hunter2@/d", "postgresql://u:%zz@h/d"})
    void shouldRefuseOtherDatabaseUrls(String url) {
        CliRun run = init("--nodes", "a", "--database-url", url);

        assertThat(run.exitCode()).isEqualTo(2);
        assertThat(run.err()).startsWith("penstock: ").doesNotContain("hunter2");
        assertThat(directory.resolve("c")).doesNotExist();
    }

    @Test
    void shouldTakeTablesOfAnyName() throws IOException {
        CliRun run = init(
                "--nodes",
                "a",
                "--database-url",
                "postgresql://u@h/d",
                "--table",
                "public.orders,\"my.schema\".\"it's, a \"\"t\"\"\"",
                "--table",
                "Sales Dep.Näme");

        assertThat(run.exitCode()).isEqualTo(0);
        assertThat(Files.readString(directory.resolve("c/a/penstock.yaml")))
                .contains("- 'public.orders'", "- '\"my.schema\".\"it''s, a \"\"t\"\"\"'", "- 'Sales Dep.Näme'");
    }

    @Test
    void shouldRefuseTablesWithoutSchema() {
        assertThat(init("--nodes", "a", "--database-url", "postgresql://u@h/d", "--table", "orders")
                        .err())
                .contains("expected schema.table")
                .contains("'orders'");
    }

    @Test
    void shouldAdoptASlotOnlyIfItIsNamed() throws Exception {
        // when
        init(
                "--nodes",
                "a.example",
                "--database-url",
                "postgresql://reader@db/shop",
                "--slot",
                "penstock",
                "--publication",
                "My Tables");
        SourceSettings named = load("a.example").get(0).source().orElseThrow();
        Path file = directory.resolve("c/a.example/penstock.yaml");
        String usual = Files.readString(file).replace("  adopt_slot: true\n", "");
        Files.writeString(file, usual);
        SourceSettings unnamed = load("a.example").get(0).source().orElseThrow();
        Files.writeString(file, usual.replace("slot: 'penstock'", "slot: by_hand"));

        // then
        assertThat(named.adoptsSlot()).isTrue();
        assertThat(named.publication()).isEqualTo("My Tables");
        assertThat(unnamed.adoptsSlot()).isFalse();
        assertThat(load("a.example").get(0).source().orElseThrow().adoptsSlot()).isTrue();
    }

    @Test
    void shouldGiveClientsOneAddressOrSayWhatItsLackCosts() throws Exception {
        CliRun named =
                init("--nodes", "a.example,b.example,10.0.0.3", "--client-url", "https://penstock.example:7800/");
        CliRun unnamed = CliRun.of(directory, "init", "--nodes", "a,b,c", "--dir", directory + "/other");

        HttpSettings http = load("10.0.0.3").get(0).http();
        assertThat(http.clientUrl()).contains("https://penstock.example:7800");
        TlsSettings tls = http.tls().orElseThrow();
        assertThat(PemFiles.read(tls.certificateFile(), tls.keyFile())
                        .chain()
                        .get(0)
                        .getSubjectAlternativeNames())
                .containsExactly(List.of(2, "penstock.example"), List.of(7, "10.0.0.3"), List.of(2, "localhost"));
        assertThat(directory.resolve("c/client.env"))
                .content()
                .contains(
                        "AWS_ENDPOINT_URL_SQS=https://penstock.example:7800\n",
                        "PENSTOCK_URL=https://a.example:7800,",
                        "PENSTOCK_CA_FILE=");
        assertThat(named.err())
                .contains("Put a load balancer at https://penstock.example:7800", "consume/sqs.md")
                .doesNotContain("warning");
        assertThat(unnamed.err()).contains("an AWS SDK takes one address");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "penstock.example",
                "http://a,http://b",
                "http://a/$(id)",
                "http://me:secret@a",
                "http://a..b",
                "http://a:70000"
            })
    void shouldRefuseWhatIsNoAddressForClients(String url) {
        assertThat(init("--client-url", url).err()).contains("expected a URL such as");
        assertThat(directory.resolve("c")).doesNotExist();
    }
}
