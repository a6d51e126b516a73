package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.kinds.Ability;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.broker.features.archives.FillWork;
import dev.penstock.broker.features.destinations.CopyRecords;
import dev.penstock.broker.features.documents.DocumentWork;
import dev.penstock.broker.features.groups.GroupWork;
import dev.penstock.broker.features.replay.ReplayWork;
import dev.penstock.broker.features.sources.BackfillWork;
import dev.penstock.broker.features.sources.SourceWork;
import dev.penstock.broker.features.verification.CopyWork;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.GroupState;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.IntToLongFunction;
import java.util.stream.Collectors;

/** Collects the due work of all workers. It reads their results, so it needs nothing of a worker that hangs. One thread. */
public final class WorkSurveyor {

    private final SourceWork sources;
    private final GroupWork groups;
    private final BiFunction<String, BackfillState, Optional<BackfillWait>> backfillWaits;
    private final IntToLongFunction copySteps;

    public WorkSurveyor(
            SourceWork sources,
            GroupWork groups,
            BiFunction<String, BackfillState, Optional<BackfillWait>> backfillWaits,
            IntToLongFunction copySteps) {
        this.sources = sources;
        this.groups = groups;
        this.backfillWaits = backfillWaits;
        this.copySteps = copySteps;
    }

    /** @param documents as they are at this time */
    List<DueWork> survey(
            MachineView view, List<GroupState> allGroups, List<DocumentStatus> documents, long wallMillis) {
        Map<Integer, GroupWork.Found> ofGroups = groups.of(view, allGroups, wallMillis);
        List<DueWork> all = ofGroups.values().stream()
                .flatMap(found -> found.work().stream())
                .collect(Collectors.toCollection(ArrayList::new));
        if (view.takeover().paused()) {
            return all;
        }
        all.addAll(FillWork.of(view));
        all.addAll(ReplayWork.of(view));
        Set<String> read = new HashSet<>();
        for (DueWork source : sources.of(view, wallMillis)) {
            String name = source.lane().worker().name();
            read.add(name);
            all.add(source);
            all.addAll(BackfillWork.of(
                    name,
                    view,
                    one -> backfillWaits.apply(name, one),
                    id -> ofGroups.containsKey(id) && ofGroups.get(id).wantsRows(),
                    wallMillis));
        }
        for (StoredSink sink : StoredSink.all(view)) {
            if (!sink.kind().can(Ability.LEASE) && read.contains(sink.stream())) {
                CopyRecords.status(view, sink.group(), wallMillis)
                        .flatMap(copy -> CopyWork.of(
                                copy, copySteps.applyAsLong(sink.group().id())))
                        .ifPresent(all::add);
            }
        }
        documents.forEach(one -> all.addAll(DocumentWork.of(one, read.contains(one.stream()), wallMillis)));
        return all;
    }
}
