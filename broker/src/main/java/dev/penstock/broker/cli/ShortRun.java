package dev.penstock.broker.cli;

import dev.penstock.broker.cli.common.ExitCode;
import java.util.Arrays;
import java.util.List;

/**
 * Shortens the start and the end of the process, which take most of the time of a command
 * (docs/internals/decisions.md#commands-start-from-the-record-of-classes). Stateless.
 */
final class ShortRun {

    private ShortRun() {}

    /** Lets a second core prepare for the first request while picocli reads the arguments. */
    static void begin(String[] arguments) {
        // An option in this place asks for the version or for help.
        if (arguments.length > 0 && !arguments[0].startsWith("-")) {
            Thread.ofPlatform().name("penstock-prepare").daemon().start(ShortRun::prepare);
        }
    }

    static void prepare() {
        // A search that finds nothing opens all jars, as the HTTP client's search for its services would.
        var unused = ClassLoader.getSystemResource("META-INF/services/none");
        try {
            // The client builds its mapper when this class is initialized.
            Class.forName("dev.penstock.client.Json");
        } catch (ClassNotFoundException e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns only if the return from {@code main} has the same effect, because {@code System.exit} opens all jars to find a logger. */
    static void end(int exitCode) {
        endHttpClients();
        if (exitCode != ExitCode.OK || !otherThreads().stream().allMatch(Thread::isDaemon)) {
            System.exit(exitCode);
        }
    }

    /** Each client has a thread that waits in native code, and a JVM that finds a thread there delays its exit by 300 ms. */
    static void endHttpClients() {
        for (Thread thread : otherThreads()) {
            if (thread.getName().endsWith("-SelectorManager")) {
                thread.interrupt();
            }
        }
    }

    /** Returns those in the group of this thread. */
    private static List<Thread> otherThreads() {
        Thread[] threads = new Thread[2 * Thread.activeCount()];
        return Arrays.stream(threads, 0, Thread.enumerate(threads))
                .filter(thread -> !thread.equals(Thread.currentThread()))
                .toList();
    }
}
