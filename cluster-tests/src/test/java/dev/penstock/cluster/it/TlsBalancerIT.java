package dev.penstock.cluster.it;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.testkit.FreePorts;
import dev.penstock.testkit.TestCluster;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Assumptions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the manual from {@code init} with TLS to an SDK behind nginx and HAProxy. Only addresses and paths are replaced. The first two nodes in the
 * configuration of HAProxy are down.
 */
@Tag("slow")
class TlsBalancerIT {

    private static final Path PROXY_PAGE = Path.of("../docs/production/proxy.md");
    private static final Path SDK_PAGE = Path.of("../docs/consume/sqs.md");

    private static final String PROGRAM = """
            import software.amazon.awssdk.services.sqs.*;

            class Probe {
                public static void main(String[] args) throws Exception {
                    try (SqsClient sync = SqsClient.create(); SqsAsyncClient async = SqsAsyncClient.create()) {
                        System.out.println("sync: " + sync.listQueues().sdkHttpResponse().statusCode());
                        System.out.println("async: " + async.listQueues().join().sdkHttpResponse().statusCode());
                    }
                    var trust = javax.net.ssl.TrustManagerFactory.getInstance("PKIX");
                    trust.init((java.security.KeyStore) null);
                    var manager = (javax.net.ssl.X509TrustManager) trust.getTrustManagers()[0];
                    System.out.println("other authorities: " + (manager.getAcceptedIssuers().length > 1));
                }
            }
            """;

    @TempDir
    Path directory;

    /** Returns the commands by which Java trusts the {@code raft-ca.crt} of the working directory. */
    static String trustStep() throws IOException {
        return code(SDK_PAGE, "Trust the authority of init", "sh");
    }

    private static String code(Path page, String heading, String language) throws IOException {
        String text = Files.readString(page);
        String fence = "```" + language + "\n";
        int start = text.indexOf(fence, text.indexOf("## " + heading)) + fence.length();
        return text.substring(start, text.indexOf("```", start)).replace("penstock.example", "localhost");
    }

    private Application shell(String commands) throws IOException {
        Map<String, String> variables = new HashMap<>(TestCluster.LONG_WAITS);
        variables.putAll(Map.of(
                "PATH", Path.of("..").toRealPath() + ":" + System.getenv("PATH") + ":/usr/sbin",
                "PENSTOCK_NO_BUILD", "1",
                "CLASSPATH", System.getProperty("java.class.path"),
                "AWS_EC2_METADATA_DISABLED", "true",
                "AWS_CONFIG_FILE", "/dev/null",
                "AWS_SHARED_CREDENTIALS_FILE", "/dev/null"));
        return Application.start(directory, variables, "sh", "-euc", commands);
    }

    private void run(String commands) throws Exception {
        try (Application shell = shell(commands)) {
            shell.awaitExit(0);
        }
    }

    /** Applies the changes of the manual to the shipped file. */
    private String haproxyConfiguration(int port, int nodePort) throws IOException {
        return Files.readString(Path.of("../deploy/haproxy.cfg"))
                .replace("bind :7800", "bind 127.0.0.1:" + port)
                .replace("default-server ", "default-server check-ssl verify none ")
                .replaceAll(" n[12]:7800", " 127.0.0.1:" + FreePorts.one())
                .replace(" n3:7800", " 127.0.0.1:" + nodePort);
    }

    private String nginxConfiguration(int port, int haproxyPort) throws IOException {
        String temporary = Stream.of("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
                .map(kind -> kind + "_temp_path temp_" + kind + ";\n")
                .collect(Collectors.joining());
        String documented = code(PROXY_PAGE, "nginx with TLS", "nginx")
                .replace("127.0.0.1:7800", "127.0.0.1:" + haproxyPort)
                .replace("listen 443", "listen 127.0.0.1:" + port)
                .replace("/etc/nginx/penstock", directory.resolve("proxy").toString());
        return "daemon off; master_process off; pid pid; error_log stderr; events {}\nhttp {\naccess_log off;\n"
                + temporary + documented + "}\n";
    }

    @Test
    void shouldServeTheSdkForJavaThroughNginx() throws Exception {
        try (Application search = shell("command -v nginx; command -v haproxy")) {
            Assumptions.assumeTrue(search.process().waitFor() == 0, "nginx or haproxy is not installed");
        }
        int nodePort = FreePorts.row(1);
        int port = FreePorts.one();
        int haproxyPort = FreePorts.one();
        run("penstock init --nodes 127.0.0.1:" + nodePort + " --client-url https://localhost:" + port);
        run(code(PROXY_PAGE, "nginx with TLS", "sh"));
        Files.writeString(directory.resolve("nginx.conf"), nginxConfiguration(port, haproxyPort));
        Files.writeString(directory.resolve("haproxy.cfg"), haproxyConfiguration(haproxyPort, nodePort));
        Files.writeString(directory.resolve("Probe.java"), PROGRAM);

        try (Application node = shell("exec penstock start --config 127.0.0.1/penstock.yaml");
                Application haproxy = shell("exec haproxy -db -f haproxy.cfg 2>&1");
                Application nginx = shell("exec nginx -p \"$PWD/\" -c nginx.conf")) {
            node.runUntil(() -> node.printed().contains("/console/"));
            haproxy.runUntil(() -> haproxy.printed().contains("Server ready/n3 is UP"));
            nginx.runUntil(() -> Files.exists(directory.resolve("pid")));
            try (Application sdk =
                    shell("set -a; . ./client.env\n" + trustStep() + "exec java -XX:TieredStopAtLevel=1 Probe.java")) {
                sdk.awaitExit(0);

                assertThat(sdk.printed()).contains("\nsync: 200", "async: 200", "other authorities: true");
            }
        }
    }
}
