package dev.penstock.broker.sources;

import dev.penstock.broker.groups.FilterWarnings;
import dev.penstock.broker.groups.TransformNames;
import dev.penstock.broker.plan.CompiledFilters;
import dev.penstock.broker.plan.GroupFilter;
import dev.penstock.broker.ports.SourceView;
import dev.penstock.broker.ports.SourceView.Published;
import dev.penstock.broker.settings.GroupSettings;
import dev.penstock.broker.transform.Transform;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Checks filters and transforms against what their source publishes, which only the leader knows. Thread-safe. */
public final class FilterCheck {

    /** Postgres does not list the publication while one of its tables is locked. */
    private static final long REFRESH_TIMEOUT_MILLIS = 2_000;

    private final SourceView sources;
    private final CompiledFilters filters;
    private final PublicationCache<List<String>> ofGroups;

    FilterCheck(SourceView sources, CompiledFilters filters) {
        this.sources = sources;
        this.filters = filters;
        this.ofGroups = new PublicationCache<>(sources);
    }

    /**
     * Reads the publication again, because a filter often follows a migration at once. Completes on a thread that must
     * not be kept busy, at the latest after a timeout.
     */
    public CompletableFuture<Void> refresh(String source) {
        return sources.refreshPublished(source).completeOnTimeout(null, REFRESH_TIMEOUT_MILLIS, TimeUnit.MILLISECONDS);
    }

    public List<String> warnings(GroupState group, String source) {
        GroupConfig config = group.config();
        return ofGroups.get(
                source,
                config,
                published -> filters.of(group)
                        .filter(filter -> config.queue().isEmpty())
                        .map(filter -> warnings(config, filter, published))
                        .orElse(List.of()));
    }

    private static List<String> warnings(GroupConfig config, GroupFilter filter, Published published) {
        TransformNames names =
                new TransformNames(GroupSettings.transformOf(config), config.filter(), filter, published);
        return Stream.concat(
                        FilterWarnings.of(config.filter(), filter, config.keyColumns(), published).stream(),
                        names.warnings().stream())
                .toList();
    }

    public boolean knowsTables(String source) {
        return sources.published(source).known();
    }

    public TransformNames names(Transform transform, EventFilter written, GroupFilter filter, String source) {
        return new TransformNames(transform, written, filter, sources.published(source));
    }

    public List<String> warnings(EventFilter written, GroupFilter filter, String source) {
        return FilterWarnings.of(written, filter, Map.of(), sources.published(source));
    }
}
