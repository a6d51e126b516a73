package dev.penstock.broker.groups;

import dev.penstock.broker.ports.AppliedState;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.KeyColumns;
import dev.penstock.storage.model.TablePattern;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Refuses table patterns until the upgrade is finished. A node of the release before selects nothing with them: as the
 * leader it would move a group past its events, and it would do the same to a reader that reconnects to it. Stateless.
 */
public final class PatternLevel {
    private PatternLevel() {}

    /** Throws {@link Refused} if some node may not understand the filter. */
    public static void require(AppliedState state, EventFilter filter) {
        require(state, patterns(filter));
    }

    /** Throws {@link Refused} if some node may not understand the filter or the key columns. */
    static void require(AppliedState state, GroupConfig config) {
        require(state, config.filter());
        require(state, config.keyColumns().keySet().stream().flatMap(key -> KeyColumns.pattern(key).stream()));
    }

    private static Stream<TablePattern> patterns(EventFilter filter) {
        return filter.tables().stream().map(TablePattern::parse).filter(TablePattern::needsFeatureLevel);
    }

    private static void require(AppliedState state, Stream<TablePattern> patterns) {
        Optional<TablePattern> first = patterns.findFirst();
        if (first.isPresent() && !state.hasFeatureLevel(TablePattern.FEATURE_LEVEL)) {
            throw new Refused(
                    ErrorCode.UPGRADE_UNFINISHED,
                    "the table pattern '" + first.get().text() + "' can be used when the upgrade of the cluster is"
                            + " finished, because a node of the version before selects nothing with it. Until then name"
                            + " each table. If the * is a part of the name, put that name in double quotes");
        }
    }
}
