package dev.penstock.broker.cli.common;

import java.io.IOException;
import java.lang.ProcessBuilder.Redirect;
import java.nio.file.Files;
import java.nio.file.Path;

/** Standard output of this process as a pipe, whose reader may close it early. Stateless. */
public final class OutputPipe {

    /** Exit value of a process that SIGPIPE has ended. */
    private static final int BROKEN_PIPE = 128 + 13;

    private OutputPipe() {}

    /** True if standard output is a pipe, or if that cannot be determined. */
    public static boolean isPossible() {
        try {
            return !Files.readSymbolicLink(Path.of("/proc/self/fd/1")).isAbsolute();
        } catch (IOException e) {
            return true;
        }
    }

    /**
     * Ends this process when the reader closes the pipe. Java notices that only by a write, but GNU tail polls its
     * output. So one that has nothing to print shares ours, for as long as this process lives. Without GNU tail nothing
     * happens, and the next write fails.
     */
    static void exitWhenClosed() {
        if (!isPossible()) {
            return;
        }
        try {
            String pid = "--pid=" + ProcessHandle.current().pid();
            Process watcher = new ProcessBuilder("tail", pid, "--sleep-interval=0.2", "--follow", "/dev/null")
                    .redirectOutput(Redirect.INHERIT)
                    .redirectError(Redirect.DISCARD)
                    .start();
            Runtime.getRuntime().addShutdownHook(new Thread(watcher::destroy, "penstock-output"));
            var unused = watcher.onExit().thenAccept(ended -> {
                if (ended.exitValue() == BROKEN_PIPE) {
                    System.exit(ExitCode.OK);
                }
            });
        } catch (IOException e) {
            // There is no tail.
        }
    }
}
