package dev.penstock.testkit;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Measures a run of the CI on Linux. Each line of its input names the phase that begins. When the input ends, it prints the time of each
 * phase and the processes that were started, for {@link RunReport}. It looks at the whole machine once a second, because servers leave the
 * process tree of their test, so it misses some short processes. It runs from this file before anything is built, and so uses only the JDK.
 */
public final class RunMeter {
    private static final Path PROC = Path.of("/proc");
    private static final int TICKS_PER_SECOND = 100;

    /** The first kind whose pattern is found in a command line is that of the process. */
    enum Kind {
        NODE("node processes", "penstock\\.jar (start|dev|soak|rehearse)"),
        COMMAND("commands and demos", "penstock(-demo)?\\.jar( |$)"),
        TESTS("JVMs of the tests", "^\\S*java .*surefirebooter"),
        MAVEN("runs of Maven", "^\\S*java .*plexus\\.classworlds"),
        POSTGRES("Postgres servers", "^\\S*/postgres .*-D"),
        SERVER(
                "other servers",
                "^\\S*(redis-server|nats-server|meilisearch|weed|beam\\.smp|nginx|haproxy)|moto_server|kafka\\.Kafka|search\\."),
        JAVA("other JVMs", "^\\S*(java|keytool)\\b"),
        BROWSER("processes of Chromium", "^\\S*chrom"),
        NODE_JS("processes of Node.js", "^(\\S*/)?(node|npm)\\b"),
        PYTHON("processes of Python", "^\\S*python"),
        OTHER("", "");

        private final String plural;
        private final Pattern pattern;

        Kind(String plural, String pattern) {
            this.plural = plural;
            this.pattern = Pattern.compile(pattern);
        }

        static Kind of(String commandLine) {
            return Stream.of(values())
                    .filter(kind -> kind.pattern.matcher(commandLine).find())
                    .findFirst()
                    .orElseThrow();
        }
    }

    /** @param program changes when the process executes another one */
    private record Seen(String program, Kind kind, long ticks) {}

    /** By the id and the start time of a process, because ids are used again. */
    private final Map<String, Seen> seen = new HashMap<>();
    /** The processes that were there before the run. Most are threads of the kernel. */
    private final Set<Path> earlier = new HashSet<>(processes());

    private RunMeter() throws IOException {}

    public static void main(String[] arguments) throws IOException {
        RunMeter meter = new RunMeter();
        ScheduledExecutorService looks = Executors.newSingleThreadScheduledExecutor();
        var unused = looks.scheduleWithFixedDelay(meter::look, 0, 1, TimeUnit.SECONDS);
        try {
            printPhases(new BufferedReader(new InputStreamReader(System.in, StandardCharsets.UTF_8)));
        } finally {
            looks.shutdown();
        }
        meter.printProcesses();
    }

    private static void printPhases(BufferedReader input) throws IOException {
        System.out.println("  time  processor  phase");
        String phase = input.readLine();
        Moment first = Moment.now();
        Moment last = first;
        while (phase != null) {
            String next = input.readLine();
            Moment end = Moment.now();
            end.printSince(last, phase);
            last = end;
            phase = next;
        }
        last.printSince(first, "the whole run");
    }

    private record Moment(long nanos, long busyTicks) {
        /** The columns are user, nice, system, idle, iowait, irq and softirq. */
        static Moment now() throws IOException {
            String[] columns = Files.readAllLines(PROC.resolve("stat")).get(0).split(" +", -1);
            return new Moment(System.nanoTime(), sum(columns, List.of(1, 2, 3, 6, 7)));
        }

        void printSince(Moment start, String name) {
            System.out.printf(
                    "%4d s  %7d s  %s%n",
                    TimeUnit.NANOSECONDS.toSeconds(nanos - start.nanos),
                    (busyTicks - start.busyTicks) / TICKS_PER_SECOND,
                    name);
        }
    }

    private static long sum(String[] columns, List<Integer> indexes) {
        return indexes.stream().mapToLong(i -> Long.parseLong(columns[i])).sum();
    }

    private static List<Path> processes() throws IOException {
        try (Stream<Path> entries = Files.list(PROC)) {
            return entries.filter(entry -> Character.isDigit(
                            String.valueOf(entry.getFileName()).charAt(0)))
                    .toList();
        }
    }

    private synchronized void look() {
        try {
            processes().stream().filter(process -> !earlier.contains(process)).forEach(this::lookAt);
        } catch (IOException e) {
            System.err.println("Cannot list the processes: " + e);
        }
    }

    private void lookAt(Path process) {
        try {
            String stat = Files.readString(process.resolve("stat"), StandardCharsets.ISO_8859_1);
            String program = stat.substring(0, stat.lastIndexOf(')') + 1);
            // The columns after the name of the program. 11 and 12 are its own times, 13 and 14 those of its ended
            // children.
            String[] columns = stat.substring(program.length()).strip().split(" ", -1);
            String key = process + " " + columns[19];
            Seen before = seen.get(key);
            Kind kind = before != null && before.program.equals(program) ? before.kind : kindOf(process, columns[1]);
            long ticks = sum(columns, kind == Kind.POSTGRES ? List.of(11, 12, 13, 14) : List.of(11, 12));
            seen.put(key, new Seen(program, kind, ticks));
        } catch (IOException | IndexOutOfBoundsException ended) {
            // What was last seen of it stays.
        }
    }

    /** A new backend still has the command line of its postmaster. */
    private static Kind kindOf(Path process, String parentId) throws IOException {
        Kind kind = Kind.of(commandLine(process));
        return kind == Kind.POSTGRES && Kind.of(commandLine(PROC.resolve(parentId))) == kind ? Kind.OTHER : kind;
    }

    private static String commandLine(Path process) throws IOException {
        return Files.readString(process.resolve("cmdline"), StandardCharsets.ISO_8859_1)
                .replace('\0', ' ');
    }

    private synchronized void printProcesses() {
        Map<Kind, long[]> totals = new EnumMap<>(Kind.class);
        for (Seen process : seen.values()) {
            long[] total = totals.computeIfAbsent(process.kind, kind -> new long[2]);
            total[0]++;
            total[1] += process.ticks;
        }
        totals.remove(Kind.OTHER);
        System.out.println("\nstarts  processor  of");
        totals.forEach((kind, total) ->
                System.out.printf("%6d  %7d s  %s%n", total[0], total[1] / TICKS_PER_SECOND, kind.plural));
    }
}
