package dev.penstock.cluster.it;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.ArgumentsProvider;
import org.junit.jupiter.params.support.ParameterDeclarations;

/**
 * Finds an example as it is today, and as it is in the newest release. The second counts only if its code differs, so the release costs
 * time only after its example has been changed.
 */
final class ExampleVersions implements ArgumentsProvider {
    private static final Pattern PROGRAM = Pattern.compile("(?s)```(?:java|python|ts)\n.*?```");

    /** Newer libraries and tools do not change how a program uses Penstock. */
    private static final Set<String> BUILD_FILES =
            Set.of("package.json", "package-lock.json", "tsconfig.json", "pom.xml");

    @Override
    public Stream<Arguments> provideArguments(ParameterDeclarations parameters, ExtensionContext context)
            throws IOException, InterruptedException {
        String example =
                context.getRequiredTestMethod().getAnnotation(EachVersion.class).value();
        return of(example).stream().map(Arguments::of);
    }

    /** Returns absolute paths, today's first. */
    static List<Path> of(String example) throws IOException, InterruptedException {
        Path today = ReleasedFiles.CHECKOUT.resolve(example);
        // A release can have the pages of the clients in another folder.
        List<String> names = List.of(example, example.replace("docs/consume/", "docs/recipes/"));
        Path released = ReleasedFiles.root().stream()
                .flatMap(root -> names.stream().map(root::resolve))
                .filter(Files::exists)
                .findFirst()
                .orElse(today);
        return code(released).equals(code(today)) ? List.of(today) : List.of(today, released);
    }

    private static String code(Path example) throws IOException {
        if (Files.isDirectory(example)) {
            Map<Path, String> files = new TreeMap<>();
            for (Path child : NpmProject.sourcesIn(example)) {
                if (!BUILD_FILES.contains(String.valueOf(child.getFileName()))) {
                    files.put(child.getFileName(), code(child));
                }
            }
            return files.toString();
        }
        String text = Files.readString(example, StandardCharsets.ISO_8859_1);
        return example.toString().endsWith(".md")
                ? PROGRAM.matcher(text)
                        .results()
                        .map(MatchResult::group)
                        .toList()
                        .toString()
                : text;
    }
}
