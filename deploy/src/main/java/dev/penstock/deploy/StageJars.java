package dev.penstock.deploy;

import java.io.IOException;
import java.nio.file.FileSystem;
import java.nio.file.FileSystems;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.jar.Attributes;
import java.util.jar.JarFile;
import java.util.jar.Manifest;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import java.util.zip.ZipOutputStream;

/**
 * Copies programs with the libraries that their manifests name, so that the jars of an earlier build stay behind. A library is copied
 * once, and without the native code for other platforms. One thread.
 */
final class StageJars {
    private final Path destination;
    private final String platform;
    private final Map<Path, String> stagedByFileName = new HashMap<>();

    private StageJars(Path destination, String platform) {
        this.destination = destination;
        this.platform = platform;
    }

    /** Takes the destination, the platform and the jars of the programs. */
    public static void main(String... arguments) throws IOException {
        StageJars stage = new StageJars(Path.of(arguments[0]), arguments[1]);
        for (int i = 2; i < arguments.length; i++) {
            stage.program(Path.of(arguments[i]));
        }
    }

    private void program(Path source) throws IOException {
        try (JarFile jar = new JarFile(source.toFile())) {
            Manifest manifest = jar.getManifest();
            List<String> named = List.of(manifest.getMainAttributes()
                    .getValue(Attributes.Name.CLASS_PATH)
                    .split(" ", -1));
            List<String> staged = new ArrayList<>();
            for (String path : named) {
                staged.add(library(source.resolveSibling(path), path));
            }
            Path copy = destination.resolve(source.getFileName());
            if (staged.equals(named)) {
                Files.copy(source, copy);
            } else {
                manifest.getMainAttributes().put(Attributes.Name.CLASS_PATH, String.join(" ", staged));
                copyWithManifest(jar, manifest, copy);
            }
        }
    }

    /** Returns the path of the library in the destination. */
    private String library(Path source, String path) throws IOException {
        String earlier = stagedByFileName.putIfAbsent(source.getFileName(), path);
        if (earlier != null) {
            return earlier;
        }
        Path copy = destination.resolve(path);
        Files.createDirectories(copy.getParent());
        Files.copy(source, copy);
        // The file system leaves the other entries as they are compressed, and does not write a jar in which nothing is
        // deleted.
        try (ZipFile original = new ZipFile(source.toFile());
                FileSystem entries = FileSystems.newFileSystem(copy)) {
            for (ZipEntry entry : Collections.list(original.entries())) {
                if (NativeLibraries.isForeign(entry.getName(), platform)) {
                    Files.delete(entries.getPath(entry.getName()));
                }
            }
        }
        return path;
    }

    /** The entries keep their times, so that two builds give the same bytes. */
    private static void copyWithManifest(JarFile jar, Manifest manifest, Path copy) throws IOException {
        try (ZipOutputStream out = new ZipOutputStream(Files.newOutputStream(copy))) {
            for (ZipEntry entry : Collections.list(jar.entries())) {
                ZipEntry written = new ZipEntry(entry.getName());
                written.setTimeLocal(entry.getTimeLocal());
                out.putNextEntry(written);
                if (entry.getName().equals(JarFile.MANIFEST_NAME)) {
                    manifest.write(out);
                } else {
                    jar.getInputStream(entry).transferTo(out);
                }
            }
        }
    }
}
