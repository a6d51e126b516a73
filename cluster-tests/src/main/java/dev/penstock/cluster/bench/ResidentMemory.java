package dev.penstock.cluster.bench;

import dev.penstock.cluster.process.NodeSpec;
import dev.penstock.cluster.rig.ClusterRig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** Resident memory of a process as Linux reports it. */
record ResidentMemory(long nowBytes, long peakBytes) {

    /** Zeros where the system does not tell. */
    static ResidentMemory of(long pid) throws IOException {
        Path status = Path.of("/proc", Long.toString(pid), "status");
        if (!Files.isReadable(status)) {
            return new ResidentMemory(0, 0);
        }
        long now = 0;
        long peak = 0;
        for (String line : Files.readAllLines(status)) {
            if (line.startsWith("VmRSS:")) {
                now = kibibytes(line);
            } else if (line.startsWith("VmHWM:")) {
                peak = kibibytes(line);
            }
        }
        return new ResidentMemory(now, peak);
    }

    /** Reports that of each node. */
    static void put(ClusterRig rig, Report report) throws IOException {
        List<ResidentMemory> all = new ArrayList<>();
        for (NodeSpec node : rig.plan().nodes()) {
            all.add(of(rig.process(node.id()).pid()));
        }
        report.put("node_rss_mib", all.stream().map(one -> one.nowBytes >> 20).toList());
        report.put(
                "node_peak_rss_mib",
                all.stream().map(one -> one.peakBytes >> 20).toList());
    }

    private static long kibibytes(String line) {
        return Long.parseLong(line.replaceAll("[^0-9]", "")) * 1024;
    }
}
