package dev.penstock.broker.node.fitness;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.features.destinations.StoredSinks;
import dev.penstock.broker.features.sources.ClusterSources;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.SourceTrial;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.SourceState;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Lists what a leader has to work for, with this node's configuration, files and keys. Thread-safe; reads the store. */
public final class Duties {

    private static final Failure NOT_CONFIGURED = Failure.of("its configuration does not have this source");

    private final AppliedState state;
    private final ClusterSources sources;
    private final StoredSinks sinks;

    public Duties(AppliedState state, ClusterSources sources, StoredSinks sinks) {
        this.state = state;
        this.sources = sources;
        this.sinks = sinks;
    }

    /** @param others the status of the other nodes, which shows a source that is missing in this node's configuration */
    List<Duty> all(Collection<NodeStatus> others) {
        Set<String> lacking = others.stream()
                .flatMap(other -> other.log().sources().keySet().stream())
                .collect(Collectors.toCollection(HashSet::new));
        List<ClusterSources.ConfiguredSource> own = sources.all();
        List<Duty> duties = new ArrayList<>();
        try (MachineView view = state.openView()) {
            for (ClusterSources.ConfiguredSource source : own) {
                lacking.remove(source.name());
                if (!source.paused()) {
                    duties.add(login(source.config(), view.source(source.name())));
                }
            }
            lacking.stream()
                    .filter(name -> view.source(name).isPresent())
                    .forEach(
                            name -> duties.add(Duty.local(new Worker(Worker.Kind.SOURCE, name), () -> NOT_CONFIGURED)));
        }
        // A sink that the cluster has disabled goes on by itself when it works again.
        sinks.all().stream()
                .filter(sink -> !sink.group().paused() || !sink.disabled().isEmpty())
                .forEach(sink ->
                        duties.add(Duty.local(Worker.of(sink.kind(), sink.name()), () -> sinks.obstacle(sink))));
        return duties;
    }

    private static Duty login(SourceConfig source, Optional<SourceState> known) {
        return new Duty(new Worker(Worker.Kind.SOURCE, source.name()), () -> SourceTrial.login(source), () -> {
            try {
                SourceTrial.run(source, known);
                return Duty.Verdict.PASSED;
            } catch (SourceFault fault) {
                return new Duty.Verdict(fault.failure(), fault.code().equals(SourceTrial.PASSWORD_REFUSED));
            }
        });
    }
}
