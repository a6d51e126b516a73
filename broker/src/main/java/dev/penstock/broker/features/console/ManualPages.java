package dev.penstock.broker.features.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.commonmark.Extension;
import org.commonmark.ext.gfm.tables.TablesExtension;
import org.commonmark.ext.heading.anchor.HeadingAnchorExtension;
import org.commonmark.parser.Parser;
import org.commonmark.renderer.html.HtmlRenderer;

/** The manual of this version as web pages. The build copies its Markdown into the jar. Stateless. */
final class ManualPages {

    /** No such path leads out of the manual's folder. */
    private static final Pattern PATH = Pattern.compile("manual/(?:[a-z-]+/)?[A-Za-z0-9-]+\\.(html|png)");

    private static final Pattern ENTRY =
            Pattern.compile("(?m)^## (?<heading>.+)|\\[(?<title>[^]]+)]\\((?<page>[a-z-]+/[a-z-]+)\\.md\\)");

    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>%4$s · Penstock</title>
            <link rel="icon" href="%1$sicon.svg">
            <link rel="stylesheet" href="%1$sstyle/base.css">
            <link rel="stylesheet" href="%1$sstyle/manual.css">
            <script type="module" src="%1$sshell/manual-search.js"></script>
            </head>
            <body>
            <header><a href="%1$smanual/README.html">Penstock manual</a><a href="%1$s">Console</a>
            <input type="search" aria-label="Search the manual" placeholder="Search the manual"></header>
            <ul class="results" aria-label="Search results" aria-live="polite"></ul>
            <main>
            %2$s</main>
            <nav class="contents" aria-label="Pages">
            %3$s</nav>
            </body>
            </html>
            """;

    private ManualPages() {}

    /** Waits for the disk. The path is relative to the console, such as {@code manual/shape/filters.html}. */
    static Optional<ConsoleFile> read(String path) {
        if (!PATH.matcher(path).matches()) {
            return Optional.empty();
        }
        if (path.endsWith(".png")) {
            return ConsoleFile.resource(path).map(image -> ConsoleFile.of("png", image));
        }
        return ConsoleFile.resource(path.replace(".html", ".md"))
                .map(markdown -> ConsoleFile.of(
                        "html", render(path, new String(markdown, UTF_8)).getBytes(UTF_8)));
    }

    private static String render(String path, String markdown) {
        List<Extension> extensions = List.of(TablesExtension.create(), HeadingAnchorExtension.create());
        String html = HtmlRenderer.builder()
                .extensions(extensions)
                .attributeProviderFactory(context -> (node, tag, attributes) -> relink(path, attributes))
                .attributeProviderFactory(_ -> (_, tag, attributes) -> {
                    // A table scrolls on a narrow screen, which the keyboard can do only if it takes the focus.
                    if (tag.equals("table")) {
                        attributes.put("tabindex", "0");
                    }
                })
                .build()
                .render(Parser.builder().extensions(extensions).build().parse(markdown));
        String toConsole = "../".repeat((int) path.chars().filter(c -> c == '/').count());
        String title = markdown.lines().findFirst().orElse("").replaceFirst("^# ", "");
        return PAGE.formatted(toConsole, html, sidebar(path, toConsole), escaped(title));
    }

    /** Lists the headings and the pages of the table of contents, each page where it is first named. */
    private static String sidebar(String path, String toConsole) {
        StringBuilder html = new StringBuilder();
        Set<String> listed = new HashSet<>();
        Matcher entry = ENTRY.matcher(
                new String(ConsoleFile.resource("manual/README.md").orElseThrow(), UTF_8));
        while (entry.find()) {
            if (entry.group("heading") != null) {
                html.append("<strong>" + escaped(entry.group("heading")) + "</strong>\n");
            } else if (listed.add(entry.group("page"))) {
                String page = "manual/" + entry.group("page") + ".html";
                String current = page.equals(path) ? " aria-current=\"page\"" : "";
                html.append("<a href=\"" + toConsole + page + "\"" + current + ">" + escaped(entry.group("title"))
                        + "</a>\n");
            }
        }
        return html.toString();
    }

    private static String escaped(String text) {
        return text.replace("&", "&amp;").replace("<", "&lt;");
    }

    /** A link to a file of the repository that a node does not have becomes plain text. */
    private static void relink(String path, Map<String, String> attributes) {
        String href = attributes.get("href");
        if (href == null || href.startsWith("#") || href.contains("://")) {
            return;
        }
        if (URI.create(path).resolve(href).getPath().startsWith("manual/")) {
            attributes.put("href", href.replace(".md", ".html"));
        } else {
            attributes.remove("href");
        }
    }
}
