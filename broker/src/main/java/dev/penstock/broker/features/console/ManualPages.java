package dev.penstock.broker.features.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.net.URI;
import java.util.List;
import java.util.Map;
import java.util.Optional;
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

    private static final String PAGE = """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <title>Penstock manual</title>
            <link rel="icon" href="%1$sicon.svg">
            <link rel="stylesheet" href="%1$sstyle/base.css">
            <link rel="stylesheet" href="%1$sstyle/manual.css">
            </head>
            <body>
            <nav><a href="%1$smanual/README.html">Penstock manual</a><a href="%1$s">Console</a></nav>
            <main>
            %2$s</main>
            </body>
            </html>
            """;

    private ManualPages() {}

    /** Waits for the disk. The path is relative to the console, such as {@code manual/recipes/filters.html}. */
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
                .build()
                .render(Parser.builder().extensions(extensions).build().parse(markdown));
        String toConsole = "../".repeat((int) path.chars().filter(c -> c == '/').count());
        return PAGE.formatted(toConsole, html);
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
