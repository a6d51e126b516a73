package dev.penstock.local.process;

import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Stream;

/** Operations on a directory and all that is below it. */
public final class FileTrees {
    private FileTrees() {}

    /** Keeps the permissions. The target must not exist. */
    public static void copy(Path directory, Path target) throws IOException {
        for (Path path : list(directory, Comparator.naturalOrder())) {
            Files.copy(path, target.resolve(directory.relativize(path)), StandardCopyOption.COPY_ATTRIBUTES);
        }
    }

    public static void sync(Path directory) throws IOException {
        for (Path path : list(directory, Comparator.reverseOrder())) {
            try (FileChannel file = FileChannel.open(path)) {
                file.force(true);
            }
        }
    }

    /** Does nothing if the directory does not exist. */
    public static void delete(Path directory) throws IOException {
        if (!Files.exists(directory)) {
            return;
        }
        for (Path path : list(directory, Comparator.reverseOrder())) {
            Files.deleteIfExists(path);
        }
    }

    private static List<Path> list(Path directory, Comparator<Path> order) throws IOException {
        try (Stream<Path> paths = Files.walk(directory)) {
            return paths.sorted(order).toList();
        }
    }
}
