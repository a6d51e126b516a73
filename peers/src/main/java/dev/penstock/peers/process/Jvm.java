package dev.penstock.peers.process;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Makes the command lines of further JVMs, which have the Java and the libraries of this one. Stateless. */
public final class Jvm {
    private Jvm() {}

    /** @param arguments the main class and its arguments */
    public static List<String> command(List<String> options, List<String> arguments) {
        List<String> command = new ArrayList<>(List.of(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-Dlogback.configurationFile=dev/penstock/peers/process/warnings.xml",
                "-XX:-UsePerfData",
                "-cp",
                System.getProperty("java.class.path")));
        command.addAll(options);
        command.addAll(arguments);
        return command;
    }
}
