package dev.penstock.cluster.it;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A page in a headless Chromium, which sends lines of text to this object. It reaches this machine only. Thread-safe. */
final class BrowserPage implements AutoCloseable {
    private static final List<String> PROGRAMS = List.of("chromium", "chromium-browser", "google-chrome");

    private final HttpServer server;
    private final List<String> lines = new ArrayList<>();
    private @Nullable Process browser;

    BrowserPage() throws IOException {
        server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    }

    /** Origin of the page, which the nodes must allow. */
    String origin() {
        return "http://127.0.0.1:" + server.getAddress().getPort();
    }

    /**
     * @param script has a function {@code report(line)}
     * @param directory for the browser's profile and log
     */
    void open(String script, Path directory) throws IOException {
        String page = """
                <!doctype html><title>Penstock</title><script>
                let sent = Promise.resolve();
                const unsent = [];
                // A request takes all lines that wait, because a busy machine manages only a few dozen requests in a second.
                const send = () => fetch('/lines', {method: 'POST', body: unsent.splice(0).join('\\n')});
                const report = (line) => { if (unsent.push(line) === 1) sent = sent.then(send); };
                %s
                </script>""".formatted(script);
        server.createContext("/", exchange -> answer(exchange, page));
        server.start();
        List<String> command = new ArrayList<>(List.of(
                program().toString(),
                "--headless",
                "--disable-gpu",
                "--no-first-run",
                "--disable-background-networking",
                "--disable-component-update",
                "--disable-sync",
                "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
                // Without it the browser ends when the page is loaded.
                "--remote-debugging-port=0",
                "--user-data-dir=" + directory.resolve("profile")));
        if (System.getProperty("user.name").equals("root")) {
            command.add("--no-sandbox");
        }
        command.add(origin() + "/");
        ProcessBuilder builder = new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(directory.resolve("browser.log").toFile());
        builder.environment().put("TMPDIR", directory.toString());
        browser = builder.start();
    }

    private static Path program() {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(":"))
                .flatMap(directory -> PROGRAMS.stream().map(name -> Path.of(directory, name)))
                .filter(Files::isExecutable)
                .findFirst()
                .orElseThrow(
                        () -> new IllegalStateException(
                                "expected one of " + String.join(", ", PROGRAMS)
                                        + " in the PATH, but found none; the tests with the tag 'browser' need it (apt-get install chromium)"));
    }

    private void answer(HttpExchange exchange, String page) throws IOException {
        String body = new String(exchange.getRequestBody().readAllBytes(), StandardCharsets.UTF_8);
        if (exchange.getRequestMethod().equals("POST")) {
            synchronized (this) {
                lines.addAll(body.lines().toList());
            }
            exchange.sendResponseHeaders(204, -1);
        } else {
            byte[] html = page.getBytes(StandardCharsets.UTF_8);
            exchange.getResponseHeaders().add("content-type", "text/html; charset=utf-8");
            exchange.sendResponseHeaders(200, html.length);
            exchange.getResponseBody().write(html);
        }
        exchange.close();
    }

    /** What the page reported, in its order. */
    synchronized List<String> lines() {
        return List.copyOf(lines);
    }

    @Override
    public void close() {
        Process opened = browser;
        if (opened != null) {
            opened.descendants().forEach(ProcessHandle::destroyForcibly);
            opened.destroyForcibly().onExit().join();
        }
        server.stop(0);
    }
}
