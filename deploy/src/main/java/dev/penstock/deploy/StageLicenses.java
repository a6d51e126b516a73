package dev.penstock.deploy;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.regex.Pattern;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;

/** Writes the licences and notices in each jar to a text file. A jar that has none must be in the table of the directory's README. */
final class StageLicenses {
    private static final Pattern LEGAL = Pattern.compile("(?i)(licen[sc]e|notice)[^/]*(?<!\\.class)$");
    private static final Pattern LISTED = Pattern.compile("`([\\w-]+)\\*`");

    private StageLicenses() {}

    /** Takes the directory and the jars. */
    public static void main(String... arguments) throws IOException {
        Path directory = Path.of(arguments[0]);
        List<String> prefixes = LISTED.matcher(Files.readString(directory.resolve("README.md")))
                .results()
                .map(found -> found.group(1))
                .toList();
        List<String> unknown = new ArrayList<>();
        for (int i = 1; i < arguments.length; i++) {
            Path jar = Path.of(arguments[i]);
            String name = jar.getFileName().toString();
            String texts = textsIn(jar);
            if (!texts.isEmpty()) {
                Files.writeString(directory.resolve(name.replaceFirst("jar$", "txt")), texts);
            } else if (prefixes.stream().noneMatch(name::startsWith)) {
                unknown.add(name);
            }
        }
        if (!unknown.isEmpty()) {
            throw new IOException("there is no licence in " + unknown + ": name it in deploy/licenses/README.md");
        }
    }

    private static String textsIn(Path jar) throws IOException {
        StringBuilder texts = new StringBuilder();
        try (ZipFile zip = new ZipFile(jar.toFile())) {
            for (ZipEntry entry : Collections.list(zip.entries())) {
                if (LEGAL.matcher(entry.getName()).find()) {
                    String text = new String(zip.getInputStream(entry).readAllBytes(), StandardCharsets.UTF_8);
                    texts.append("==== " + entry.getName() + " in " + jar.getFileName() + "\n\n" + text + "\n\n");
                }
            }
        }
        return texts.toString();
    }
}
