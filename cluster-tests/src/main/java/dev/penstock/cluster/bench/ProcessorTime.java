package dev.penstock.cluster.bench;

import dev.penstock.cluster.rig.ClusterRig;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/** Processor time that each running node and this client took since their start. Unlike a rate it hardly depends on other load. */
record ProcessorTime(Map<String, Duration> used) {

    static ProcessorTime of(ClusterRig rig) {
        Map<String, Duration> used = new LinkedHashMap<>();
        rig.plan()
                .nodes()
                .forEach(node -> used.put(node.id(), of(rig.process(node.id()).pid())));
        used.put("client", of(ProcessHandle.current().pid()));
        return new ProcessorTime(used);
    }

    static Duration of(long pid) {
        return ProcessHandle.of(pid)
                .flatMap(process -> process.info().totalCpuDuration())
                .orElse(Duration.ZERO);
    }

    /** Microseconds for each of {@code messages} since {@code before}. */
    Map<String, Long> perMessage(ProcessorTime before, long messages) {
        Map<String, Long> micros = new LinkedHashMap<>();
        used.forEach((process, now) -> micros.put(
                process,
                now.minus(before.used.getOrDefault(process, Duration.ZERO)).toNanos() / 1_000 / Math.max(1, messages)));
        return micros;
    }
}
