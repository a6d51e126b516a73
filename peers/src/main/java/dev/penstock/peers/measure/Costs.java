package dev.penstock.peers.measure;

import dev.penstock.cluster.measure.Usage;
import dev.penstock.peers.report.Figure;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** The processor time and the memory that a system and its client use from the creation of this object on. Immutable. */
final class Costs {
    private final List<ProcessHandle> servers;
    private final List<ProcessHandle> leader;
    private final List<ProcessHandle> connectors;
    private final long connectorMicros;
    private final double memoryMebibytes;
    private final long compilerMicros;
    private final long serverMicros;
    private final long leaderMicros;
    private final long clientMicros;

    Costs(Broker broker) throws Exception {
        servers = broker.servers();
        leader = broker.leader().stream().toList();
        memoryMebibytes = Usage.residentMebibytes(servers);
        compilerMicros = Usage.compilerMicros(servers);
        serverMicros = Usage.cpuMicros(servers);
        connectors = broker.connectors();
        connectorMicros = Usage.cpuMicros(connectors);
        leaderMicros = Usage.cpuMicros(leader);
        clientMicros = Usage.ownCpuMicros();
    }

    Map<Figure, Double> of(double messages) throws IOException {
        Map<Figure, Double> figures = new HashMap<>();
        figures.put(Figure.CLIENT_CPU, (Usage.ownCpuMicros() - clientMicros) / messages);
        double ofLeader = (Usage.cpuMicros(leader) - leaderMicros) / messages;
        double ofAll = (Usage.cpuMicros(servers) - serverMicros) / messages;
        double ofConnectors = (Usage.cpuMicros(connectors) - connectorMicros) / messages;
        if (!connectors.isEmpty()) {
            figures.put(Figure.CONNECTOR_CPU, ofConnectors);
        }
        figures.put(Figure.COMPILER_CPU, Math.max(0, Usage.compilerMicros(servers) - compilerMicros) / messages);
        figures.put(Figure.SERVER_CPU, ofAll);
        if (!leader.isEmpty()) {
            figures.put(Figure.LEADER_CPU, ofLeader);
            figures.put(
                    Figure.FOLLOWER_CPU, (ofAll - ofLeader - ofConnectors) / (servers.size() - connectors.size() - 1));
        }
        figures.put(Figure.MEMORY, Math.max(memoryMebibytes, Usage.residentMebibytes(servers)));
        return figures;
    }
}
