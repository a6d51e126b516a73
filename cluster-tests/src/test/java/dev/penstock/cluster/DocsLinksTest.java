package dev.penstock.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Pages and headings exist that a page links to, or that a comment, a help text, a message or a script names. */
@Tag("slow")
class DocsLinksTest {
    private static final Path ROOT = Path.of("..").toAbsolutePath().normalize();
    /** Build output, and the files of a release as they were. */
    private static final Set<String> NOT_SOURCES = Set.of("target", "node_modules", "release");

    private static final Pattern FILE = Pattern.compile(".*\\.(java|md|ya?ml|xml|sh|service|mjs)|penstock|Dockerfile");
    private static final Pattern LINK = Pattern.compile("]\\(([^)\\s]+)\\)");
    private static final Pattern MENTION = Pattern.compile("(?<![\\w/.-])docs/([\\w/-]+\\.md(?:#[\\w-]+)?)");
    private static final Pattern CODE = Pattern.compile("(?ms)^ *```.*?^ *```|`[^`\n]*`");
    private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

    private final Map<Path, Set<String>> headings = new HashMap<>();

    @Test
    void shouldPointAtNoPageOrHeadingThatIsNotThere() throws IOException {
        List<String> broken = new ArrayList<>();
        int links = 0;
        for (Path file : sources()) {
            String text = Files.readString(file);
            List<String> targets = new ArrayList<>();
            MENTION.matcher(text)
                    .results()
                    .forEach(mention -> targets.add(ROOT.resolve("docs") + "/" + mention.group(1)));
            if (file.toString().endsWith(".md")) {
                Matcher link = LINK.matcher(CODE.matcher(text).replaceAll("code"));
                link.results()
                        .map(found -> found.group(1))
                        .filter(target -> !target.contains("://"))
                        .forEach(target ->
                                targets.add(target.startsWith("#") ? file + target : file.getParent() + "/" + target));
            }
            links += targets.size();
            for (String target : targets) {
                if (!isThere(target)) {
                    broken.add(ROOT.relativize(file) + " → " + target);
                }
            }
        }

        assertThat(broken).isEmpty();
        assertThat(links).isGreaterThan(100);
    }

    @Test
    void shouldNameHeadingsAsTheirLinksDo() {
        assertThat(headingsOf("# The `a_b` key, *now*\n## [Keys](x.md)\n## Keys\n```sh\n# no heading\n```\n"))
                .containsExactlyInAnyOrder("the-a_b-key-now", "keys", "keys-1");
    }

    private boolean isThere(String target) throws IOException {
        int hash = target.indexOf('#');
        Path page = Path.of(hash < 0 ? target : target.substring(0, hash)).normalize();
        if (!Files.exists(page) || hash < 0) {
            return Files.exists(page);
        }
        if (!headings.containsKey(page)) {
            headings.put(page, headingsOf(Files.readString(page)));
        }
        return headings.get(page).contains(target.substring(hash + 1));
    }

    /** As GitHub makes them: letters, digits and dashes in lower case; a repeated one is numbered. */
    private static Set<String> headingsOf(String page) {
        String text = page.replaceAll("(?ms)^ *```.*?^ *```", "");
        Set<String> anchors = new HashSet<>();
        HEADING.matcher(text).results().forEach(heading -> {
            String anchor = heading.group(1)
                    .replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1")
                    .toLowerCase(Locale.ROOT)
                    .replaceAll("[^\\p{L}\\p{N}_ -]", "")
                    .strip()
                    .replace(' ', '-');
            int again = 0;
            String numbered = anchor;
            while (!anchors.add(numbered)) {
                again++;
                numbered = anchor + "-" + again;
            }
        });
        return anchors;
    }

    private static List<Path> sources() throws IOException {
        List<Path> files = new ArrayList<>();
        Files.walkFileTree(ROOT, new SimpleFileVisitor<>() {
            @Override
            public FileVisitResult preVisitDirectory(Path directory, BasicFileAttributes attributes) {
                String name = directory.getFileName().toString();
                boolean skipped = !directory.equals(ROOT) && (name.startsWith(".") || NOT_SOURCES.contains(name));
                return skipped ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
            }

            @Override
            public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                if (attributes.isRegularFile()
                        && FILE.matcher(file.getFileName().toString()).matches()) {
                    files.add(file);
                }
                return FileVisitResult.CONTINUE;
            }
        });
        return files;
    }
}
