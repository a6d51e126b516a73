package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.engine.planning.GroupFilter;
import dev.penstock.broker.engine.settings.GroupSettings;
import dev.penstock.broker.expressions.formats.MessageShape;
import dev.penstock.broker.features.destinations.SinkTypes;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.Optional;

/** Says whether the present rows of the source decide what a sink's copy should have. Otherwise a repair would destroy what it has collected. */
public final class Comparability {

    private static final List<Action> CHANGES = List.of(Action.INSERT, Action.UPDATE, Action.DELETE);

    private Comparability() {}

    /** Returns why the sink cannot be verified. It does no IO, and throws {@link Refused} if the sink's settings cannot be read. */
    public static Optional<String> obstacle(Comparison.Ports ports, StoredSink sink) {
        if (ports.sinks().destinations().copy(sink).isEmpty()) {
            return Optional.of("only a Postgres copy or a search index can be compared with its source");
        }
        GroupConfig config = sink.group().config();
        GroupFilter filter = GroupFilter.compile(config);
        List<String> unpublished =
                ports.sources().published(sink.stream()).facts().leftOut();
        for (Action action : CHANGES) {
            if (!filter.wants(action) || unpublished.contains(action.word())) {
                return Optional.of("it gets no events with the action " + action.word()
                        + ", so its copy is not meant to equal the source");
            }
        }
        if (filter.where().filter(where -> !where.selectsByRow()).isPresent()) {
            return Optional.of(
                    "its filter depends on more than the values of a row, so the source does not tell which rows the copy should have");
        }
        if (GroupSettings.transformOf(config).shape() instanceof MessageShape.Body body
                && body.expression().readsContext()) {
            return Optional.of("its body has the context of transactions, which the rows of the source do not have");
        }
        return SinkTypes.expressions(config).entrySet().stream()
                .filter(setting -> !setting.getValue().isOfRow())
                .findFirst()
                .map(setting -> "its setting " + setting.getKey()
                        + " depends on more than the values of a row, so the source does not tell where a row belongs");
    }

    static Copy copyOf(Comparison.Ports ports, StoredSink sink) {
        obstacle(ports, sink).ifPresent(reason -> {
            throw NotCompared.because(reason);
        });
        return ports.sinks().destinations().copy(sink).orElseThrow();
    }
}
