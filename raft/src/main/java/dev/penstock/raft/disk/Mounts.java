package dev.penstock.raft.disk;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The mounts of this process, as Linux lists them. On other systems it knows none. Immutable. */
public record Mounts(List<String> lines) {

    private static final Pattern ESCAPE = Pattern.compile("\\\\([0-7]{3})");

    /**
     * Where a path leads.
     *
     * @param mountPoint that of the mount which holds it
     * @param inside its path within the file system. Unlike a device number it outlasts a reboot, and unlike the mount point it does not
     *     depend on the bind mounts that systemd gives a service.
     */
    record Place(Path mountPoint, Path inside) {}

    public static Mounts read() {
        try {
            return new Mounts(Files.readAllLines(Path.of("/proc/self/mountinfo"), StandardCharsets.ISO_8859_1));
        } catch (IOException notLinux) {
            return new Mounts(List.of());
        }
    }

    /** @param path absolute; it need not exist */
    Optional<Place> of(Path path) {
        Path real = real(path);
        Optional<Place> found = Optional.empty();
        for (String line : lines) {
            String[] fields = line.split(" ", -1);
            if (fields.length < 5 || !isPlain(fields[3] + fields[4])) {
                continue;
            }
            Path point = Path.of(unescaped(fields[4]));
            // A later mount hides an earlier one at the same point.
            if (real.startsWith(point)
                    && found.map(outer -> point.startsWith(outer.mountPoint)).orElse(true)) {
                found = Optional.of(
                        new Place(point, Path.of(unescaped(fields[3])).resolve(point.relativize(real))));
            }
        }
        return found;
    }

    /** Java cannot make a path of other characters if the service has no locale. */
    private static boolean isPlain(String text) {
        return text.chars().allMatch(character -> character < 128);
    }

    private static String unescaped(String field) {
        return ESCAPE.matcher(field)
                .replaceAll(octal -> Matcher.quoteReplacement(Character.toString(Integer.parseInt(octal.group(1), 8))));
    }

    private static Path real(Path path) {
        try {
            return path.toRealPath();
        } catch (IOException missing) {
            Path parent = path.getParent();
            return parent == null ? path : real(parent).resolve(parent.relativize(path));
        }
    }
}
