package dev.penstock.broker.features.console;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.broker.http.OnTestNode;
import dev.penstock.broker.http.RawClient.RawResponse;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import java.util.zip.GZIPInputStream;
import org.junit.jupiter.api.Test;

class ConsoleRoutesTest extends OnTestNode {

    private static final Pattern RELATIVE_LINK = Pattern.compile("(?:href|src)=\"([^\":]+)\"");
    private static final Path SOURCES = Path.of("src/main/resources/console");

    @Test
    void shouldServeThePageWithoutAKeyUnderAStrictPolicy() throws IOException {
        RawResponse page = get("/console/");

        assertThat(page.status()).isEqualTo(200);
        assertThat(page.header("content-type")).isEqualTo("text/html; charset=utf-8");
        assertThat(page.header("content-security-policy"))
                .startsWith("default-src 'none'; script-src 'self' 'sha256-")
                .contains("connect-src 'self'", "frame-ancestors 'none'")
                .doesNotContain("unsafe");
    }

    @Test
    void shouldServeEachFileThatABrowserNeeds() throws IOException {
        List<Path> files;
        try (Stream<Path> all = Files.walk(SOURCES)) {
            files = all.filter(Files::isRegularFile)
                    .filter(file -> !file.toString().endsWith(".d.ts") && !file.endsWith("SHA256SUMS"))
                    .toList();
        }

        assertThat(files).isNotEmpty();
        for (Path file : files) {
            assertThat(get("/console/" + SOURCES.relativize(file)).body())
                    .as(file.toString())
                    .isEqualTo(Files.readAllBytes(file));
        }
    }

    @Test
    void shouldServeTheManualWithLinksThatLeadSomewhere() throws IOException {
        Map<String, String> pages = new HashMap<>();
        Deque<URI> links = new ArrayDeque<>(List.of(URI.create("/console/manual/README.html")));
        while (!links.isEmpty()) {
            URI link = links.remove();
            if (!pages.containsKey(link.getPath())) {
                RawResponse page = get(link.getPath());
                assertThat(page.status()).as(link.toString()).isEqualTo(200);
                pages.put(link.getPath(), page.text());
                RELATIVE_LINK.matcher(page.text()).results().forEach(found -> links.add(link.resolve(found.group(1))));
            }
            if (link.getFragment() != null) {
                assertThat(pages.get(link.getPath()))
                        .withFailMessage("no heading for %s", link)
                        .contains("id=\"" + link.getFragment() + '"');
            }
        }

        assertThat(pages.get("/console/manual/production/runbook.html"))
                .contains("id=\"backup_failed\"", "<table tabindex=\"0\">");
        assertThat(get("/console/manual/..%2Fconsole/index.html").status()).isIn(400, 404);
    }

    @Test
    void shouldServeNothingElse() throws IOException {
        for (String path :
                List.of("none.js", "api/types.d.ts", "..%2Flogback.xml", "vendor%2F..%2Fmain.js", "vendor")) {
            assertThat(get("/console/" + path).status()).as(path).isIn(400, 404);
        }
    }

    @Test
    void shouldAddTheSlashWithoutLosingThePrefixOfAProxy() throws IOException {
        RawResponse response = get("/console");

        assertThat(response.status()).isEqualTo(302);
        assertThat(response.header("location")).isEqualTo("console/");
    }

    @Test
    void shouldCompressAFileAndNotSendItTwice() throws IOException {
        RawResponse plain = get("/console/main.js", "Accept-Encoding: gzip;q=0");
        RawResponse compressed = get("/console/main.js", "Accept-Encoding: br, gzip");

        assertThat(new GZIPInputStream(new ByteArrayInputStream(compressed.body())))
                .hasBinaryContent(plain.body());
        assertThat(get("/console/main.js", "If-None-Match: " + plain.header("etag"))
                        .status())
                .isEqualTo(304);
    }

    private RawResponse get(String path, String... fields) throws IOException {
        client.send("GET " + path + " HTTP/1.1\r\nHost: node\r\n");
        for (String field : fields) {
            client.send(field + "\r\n");
        }
        return client.send("\r\n").response();
    }
}
