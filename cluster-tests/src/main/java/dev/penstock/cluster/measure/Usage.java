package dev.penstock.cluster.measure;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

/** What processes have used, as Linux reports it. Children count, because Postgres and RabbitMQ work in theirs. Stateless. */
public final class Usage {
    /** Linux reports processor time in hundredths of a second. */
    private static final long MICROS_PER_TICK = 10_000;

    private Usage() {}

    /** User and system time, also of children that have ended. */
    public static long cpuMicros(List<ProcessHandle> roots) {
        return withDescendants(roots)
                .mapToLong(process -> cpuMicrosIn(read(process, "stat")))
                .sum();
    }

    /** The time of this process, without the servers that it runs. */
    public static long ownCpuMicros() {
        return cpuMicrosIn(read(ProcessHandle.current(), "stat"));
    }

    /** The time of the compiler threads in those of the processes that are JVMs. */
    public static long compilerMicros(List<ProcessHandle> processes) throws IOException {
        long micros = 0;
        for (ProcessHandle process : processes) {
            try (Stream<Path> threads = Files.list(Path.of("/proc", Long.toString(process.pid()), "task"))) {
                micros += threads.map(thread -> read(process, "task/" + thread.getFileName() + "/stat"))
                        .filter(stat -> stat.contains(" CompilerThre)"))
                        .mapToLong(stat -> micros(stat, 2))
                        .sum();
            }
        }
        return micros;
    }

    /** Returns a figure of the process's status, such as VmRSS, or zero if the system does not tell it. */
    public static long statusBytes(long pid, String name) {
        return kibibytes(ProcessHandle.of(pid).stream(), "status", name) << 10;
    }

    /** The proportional set size, which is the resident memory with each shared page counted once. */
    public static double residentMebibytes(List<ProcessHandle> roots) {
        return kibibytes(withDescendants(roots), "smaps_rollup", "Pss") / 1024.0;
    }

    private static long kibibytes(Stream<ProcessHandle> processes, String file, String name) {
        return processes
                .flatMap(process -> read(process, file).lines())
                .filter(line -> line.startsWith(name + ":"))
                .mapToLong(line -> Long.parseLong(line.replaceAll("\\D", "")))
                .sum();
    }

    static long cpuMicrosIn(String stat) {
        return micros(stat, 4);
    }

    private static long micros(String stat, int fields) {
        return MICROS_PER_TICK
                * Stream.of(stat.substring(stat.lastIndexOf(')') + 1).strip().split(" "))
                        .skip(11) // to utime, stime, cutime and cstime
                        .limit(fields)
                        .mapToLong(Long::parseLong)
                        .sum();
    }

    public static Stream<ProcessHandle> withDescendants(List<ProcessHandle> roots) {
        return roots.stream().flatMap(root -> Stream.concat(Stream.of(root), root.descendants()));
    }

    private static String read(ProcessHandle process, String file) {
        try {
            return Files.readString(Path.of("/proc", Long.toString(process.pid()), file));
        } catch (IOException ended) {
            return "";
        }
    }
}
