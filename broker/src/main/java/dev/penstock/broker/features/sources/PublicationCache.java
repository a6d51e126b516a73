package dev.penstock.broker.features.sources;

import dev.penstock.broker.base.ports.SourceView;
import dev.penstock.broker.base.ports.SourceView.Published;
import dev.penstock.storage.model.GroupConfig;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;

/**
 * Remembers what follows from a group's settings and the publication of its source, until the publication changes. With a
 * thousand tables a filter's check takes milliseconds, and lists of groups are polled. Thread-safe.
 */
final class PublicationCache<T> {

    /** Above it all results of a source are computed again, without those of deleted groups. */
    private static final int MAX_RESULTS = 20_000;

    private record Results<T>(Published published, Map<GroupConfig, T> byConfig) {}

    private final SourceView sources;
    private final Map<String, Results<T>> bySource = new ConcurrentHashMap<>();

    PublicationCache(SourceView sources) {
        this.sources = sources;
    }

    T get(String source, GroupConfig config, Function<Published, T> compute) {
        Published published = sources.published(source);
        // Keeps the newest of equal publications, because a comparison with the same maps is quick.
        Results<T> results = bySource.compute(
                source,
                (name, known) -> new Results<>(
                        published,
                        known != null
                                        && known.published().equals(published)
                                        && known.byConfig().size() < MAX_RESULTS
                                ? known.byConfig()
                                : new ConcurrentHashMap<>()));
        return results.byConfig().computeIfAbsent(config, unused -> compute.apply(published));
    }
}
