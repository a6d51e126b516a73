package dev.penstock.broker.engine.events;

import dev.penstock.broker.engine.planning.CompiledFilters;
import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.planning.Removals;
import dev.penstock.broker.engine.planning.UnmatchedRows;
import dev.penstock.expressions.settings.GroupSettings;
import dev.penstock.expressions.transforms.StreamRules;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.TableVersion;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;

/** Parses the stored transforms of groups, each text once, because every receive needs one. Thread-safe. */
public final class StoredTransforms {

    /** Above it all are parsed again, without those that no group has any more. */
    private static final int MAX_TRANSFORMS = 2_000;

    private final Map<String, Transform> byText = new ConcurrentHashMap<>();
    private final StreamRulesCache rules = new StreamRulesCache();
    private final CompiledFilters filters = new CompiledFilters();

    /** Returns what turns the group's events into removals, if it has any. */
    public Optional<Removals> removals(GroupState group) {
        return group.config().filter().where().isEmpty()
                        || group.config().settings().isEmpty()
                ? Optional.empty()
                : filters.of(group).flatMap(GroupFilter::removals);
    }

    /** Returns what hides the old values of rows that the group's filter did not select. */
    Optional<UnmatchedRows> unmatched(GroupState group) {
        return UnmatchedRows.areHidden(group.config())
                ? filters.of(group).flatMap(filter -> UnmatchedRows.of(group.config(), filter))
                : Optional.empty();
    }

    public Transform of(GroupState group) {
        return of(group.config().settings().get(GroupConfig.TRANSFORM_TAG));
    }

    /** Returns the group's transform, or nothing if it has none. */
    List<BoundTransform> bound(MachineView view, GroupState group) {
        Transform own = of(group);
        return own.isNone()
                ? List.of()
                : List.of(new BoundTransform(
                        own,
                        own.columns().rules().isEmpty() ? StreamRules.NONE : rules.of(view, group, own.columns())));
    }

    /** Returns what the earlier groups of a dead letter hide. Rules of unknown age count as older than all migrations. */
    List<BoundTransform> ofEarlierGroups(MachineView view, GroupState holder, DeadLetter deadLetter) {
        return view.deadLetters().earlierTransforms(deadLetter, holder).stream()
                .map(this::of)
                .map(earlier -> {
                    int since = view.group(deadLetter.origin())
                            .filter(origin -> of(origin).equals(earlier))
                            .map(origin -> StreamRulesCache.since(view.tables(holder.streamId()), origin))
                            .orElse(TableVersion.NONE);
                    return rules.bind(view, holder.streamId(), earlier.onlyHiding(), since);
                })
                .toList();
    }

    private Transform of(byte[] stored) {
        if (stored.length == 0) {
            return Transform.NONE;
        }
        if (byText.size() >= MAX_TRANSFORMS) {
            byText.clear();
        }
        return byText.computeIfAbsent(new String(stored, StandardCharsets.UTF_8), GroupSettings::transformOf);
    }
}
