package dev.penstock.cluster.faults;

import dev.penstock.cluster.machines.Sandbox;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** HAProxy with {@code deploy/haproxy.cfg}, in which only the addresses differ. Confined to one thread. */
final class Balancer implements AutoCloseable {
    private static final String ADDRESS = "127.0.0.1:7800";
    static final String URL = "http://" + ADDRESS;

    private final Sandbox sandbox;
    private final List<Process> processes = new ArrayList<>();
    private List<Machine> served = List.of();

    Balancer(Sandbox sandbox) {
        this.sandbox = sandbox;
    }

    /** Starts it, or reloads it if these three are other machines than before. */
    void serve(List<Machine> members) throws IOException {
        if (served.containsAll(members)) {
            return;
        }
        served = members;
        String text = Files.readString(Path.of("../deploy/haproxy.cfg"))
                .replace("bind :7800", "bind " + ADDRESS)
                .replace("parse-resolv-conf", "nameserver unused 127.0.0.1:53");
        for (int i = 0; i < members.size(); i++) {
            text = text.replace(
                    " n" + (i + 1) + ":7800", " " + members.get(i).spec().httpAddress());
        }
        Path file = Files.writeString(sandbox.directory().resolve("haproxy.cfg"), text);
        List<String> command = new ArrayList<>(List.of("haproxy", "-db", "-f", file.toString()));
        if (!processes.isEmpty()) {
            command.addAll(List.of("-sf", Long.toString(processes.getLast().pid())));
        }
        Path log = sandbox.directory().resolve("haproxy.log");
        processes.add(new ProcessBuilder(command)
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()))
                .start());
        sandbox.watchdog().watchNode(processes.getLast().pid());
    }

    @Override
    public void close() {
        for (Process process : processes) {
            process.destroyForcibly().onExit().join();
            sandbox.watchdog().forgetNode(process.pid());
        }
    }
}
