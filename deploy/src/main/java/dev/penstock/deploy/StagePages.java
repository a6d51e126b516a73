package dev.penstock.deploy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Replaces each link to a file that only the repository has, such as a test, with its text. */
final class StagePages {
    private static final Pattern LINK = Pattern.compile("\\[([^]\\[]*)]\\(([\\w./-]+)[^):]*\\)");

    private StagePages() {}

    /** Takes the repository, and the directory to which pages of it were copied under the same paths. */
    public static void main(String... arguments) throws IOException {
        Path repository = Path.of(arguments[0]);
        Path staged = Path.of(arguments[1]);
        try (Stream<Path> files = Files.walk(staged)) {
            for (Path page :
                    files.filter(file -> file.toString().endsWith(".md")).toList()) {
                Files.writeString(page, LINK.matcher(Files.readString(page)).replaceAll(link -> {
                    Path target = staged.relativize(page)
                            .resolveSibling(link.group(2))
                            .normalize();
                    return Files.exists(repository.resolve(target)) && !Files.exists(staged.resolve(target))
                            ? "$1"
                            : "$0";
                }));
            }
        }
    }
}
