package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** Sends all rows again after a gap, to those whom the {@link BackfillAudience} allows. Thread-safe; reads the store. */
public final class Resyncs {

    public record Begun(List<Long> backfills, BackfillRecipients recipients) {}

    private final AppliedState state;
    private final BackfillService backfills;

    Resyncs(AppliedState state, BackfillService backfills) {
        this.state = state;
        this.backfills = backfills;
    }

    /** Returns the copies and the named consumers. Throws {@link Refused} if there are none, or if a named one would get no row. */
    public List<GroupState> recipients(String source, List<String> named) {
        try (MachineView view = state.openView()) {
            for (String name : named) {
                if (!BackfillAudience.takesResync(view, ExclusiveBackfills.reader(view, source, name))) {
                    throw new Refused(
                            ErrorCode.INVALID_REQUEST,
                            "group '" + name
                                    + "' would get no row, because it has an end, reads only documents or timers,"
                                    + " or leaves out the action read");
                }
            }
            List<GroupState> able = view.source(source).stream()
                    .flatMap(known -> BackfillAudience.nameable(view, known.streamId()).stream())
                    .filter(group -> BackfillAudience.takesResync(view, group))
                    .toList();
            List<GroupState> recipients = able.stream()
                    .filter(group -> BackfillAudience.keepsCopy(group) || named.contains(group.name()))
                    .toList();
            if (recipients.isEmpty()) {
                throw NoRecipient.ofResync(
                        source, able.stream().map(GroupState::name).toList());
            }
            return recipients;
        }
    }

    /** Starts a backfill of each table for each recipient that selects it. One that is not over has passed some rows, so it is replaced. */
    public CompletableFuture<Begun> start(String source, List<GroupState> recipients, List<String> tables) {
        List<BackfillState> known = backfills.list(source);
        List<ExclusiveBackfills.Target> targets;
        try (MachineView view = state.openView()) {
            targets = recipients.stream()
                    .flatMap(group -> view.group(group.id()).stream())
                    .flatMap(group -> ExclusiveBackfills.target(view, group, tables, "").stream())
                    .map(target -> target.replacingAll(known))
                    .toList();
        }
        return backfills
                .exclusive()
                .startEach(targets, "", 0, known)
                .thenApply(started -> new Begun(
                        started.stream().map(one -> one.backfill().id()).toList(),
                        ExclusiveBackfills.Target.recipientsOf(targets)));
    }

    public CompletableFuture<Begun> startForEverybody(String source, List<String> tables) {
        return backfills
                .startAll(source, tables)
                .thenApply(ids -> new Begun(ids, backfills.recipients(source, tables)));
    }
}
