package dev.penstock.peers.report;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The figures and remarks of one system, in a file. Each is appended at once, so that it survives a later failure. Thread-safe. */
public final class Results {
    private static final String REMARK = "remark";

    private final String system;
    private final Path file;
    private final long startNanos = System.nanoTime();

    public Results(String system, Path directory) {
        this.system = system;
        this.file = directory.resolve("results.tsv");
    }

    /** Adds the value of one round. */
    public void put(Figure figure, double value) throws IOException {
        put(figure, Double.toString(value));
    }

    /** Gives a figure as text, which has no ratio. */
    public void put(Figure figure, String text) throws IOException {
        append(figure.key(), text);
    }

    /** Adds a line below the tables. */
    public void remark(String text) throws IOException {
        append(REMARK, text);
        progress(text);
    }

    /** Prints a line that is not kept. */
    public void progress(String text) {
        System.out.printf("%s %3.0f s  %s%n", system, (System.nanoTime() - startNanos) / 1e9, text);
    }

    public boolean exist() {
        return Files.exists(file);
    }

    public Tables.Column read() throws IOException {
        Map<String, String> figures = new HashMap<>();
        List<String> remarks = new ArrayList<>();
        for (String line : Files.readAllLines(file)) {
            String[] fields = line.split("\t", 2);
            if (fields[0].equals(REMARK)) {
                remarks.add(fields[1]);
            } else {
                figures.merge(fields[0], fields[1], (earlier, next) -> earlier + " " + next);
            }
        }
        return new Tables.Column(system, figures, remarks);
    }

    private void append(String key, String text) throws IOException {
        Files.writeString(
                file,
                key + "\t" + text.replaceAll("\\s+", " ") + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.APPEND);
    }
}
