package dev.penstock.cluster.faults;

import java.io.File;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.regex.Pattern;

/** Finds and damages the files in a node's data directory. Stateless. */
final class DataFiles {
    private DataFiles() {}

    /** Returns the files whose path below the data directory matches. The node may create and delete files meanwhile. */
    static List<File> matching(Machine machine, String regex) {
        Path root = machine.spec().dataDirectory();
        Pattern pattern = Pattern.compile(regex);
        List<File> files = new ArrayList<>();
        collect(root.toFile(), files);
        files.removeIf(file ->
                !pattern.matcher(root.relativize(file.toPath()).toString()).matches());
        return files;
    }

    private static void collect(File file, List<File> files) {
        File[] children = file.listFiles();
        if (children == null) {
            files.add(file);
            return;
        }
        for (File child : children) {
            collect(child, files);
        }
    }

    static File largest(Machine machine, String regex) {
        return matching(machine, regex).stream()
                .max(Comparator.comparingLong(File::length))
                .orElseThrow(() -> new AssertionError(machine + " has no file " + regex));
    }

    static void flipBit(File file, long position) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file, "rw")) {
            open.seek(position);
            int before = open.read();
            open.seek(position);
            open.write(before ^ 1);
        }
    }

    static void truncate(File file, long length) throws IOException {
        try (RandomAccessFile open = new RandomAccessFile(file, "rw")) {
            open.setLength(length);
        }
    }
}
