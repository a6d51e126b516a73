package dev.penstock.broker.features.sources;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.postgres.connection.ServerIdentity;
import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;
import java.util.stream.Stream;

/**
 * Finds out whether another source of the cluster, paused or not, uses the slot or the publication of one source. URLs
 * do not tell, because a server has many names, so the servers are asked. A server that does not respond counts as the
 * same one. For one request; blocks.
 */
final class OtherSources {

    private final SourceConfig source;
    private final List<SourceConfig> others;
    private final Databases databases;

    OtherSources(SourceConfig source, ClusterSources all, Databases databases) {
        this.source = source;
        this.others = all.all().stream()
                .map(ClusterSources.ConfiguredSource::config)
                .filter(other -> !other.name().equals(source.name()))
                .toList();
        this.databases = databases;
    }

    /** A clause that names a source which uses the slot; empty if there is none. */
    Optional<String> usingSlot() {
        return firstOnServer(
                others.stream().filter(other -> other.slot().equals(source.slot())), ServerIdentity::sharesSlotsWith);
    }

    /** A clause that names a source which uses the publication; empty if there is none. */
    Optional<String> usingPublication() {
        return firstOnServer(
                inDatabase().filter(other -> other.publication().equals(source.publication())),
                ServerIdentity::sharesPublicationsWith);
    }

    /** Slots in the source's database that are read with other publications. */
    List<String> unrelatedSlots() {
        return inDatabase()
                .filter(other -> !other.publication().equals(source.publication()))
                .map(SourceConfig::slot)
                .toList();
    }

    private Stream<SourceConfig> inDatabase() {
        return others.stream().filter(other -> other.database().equals(source.database()));
    }

    private Optional<String> firstOnServer(
            Stream<SourceConfig> candidates, BiPredicate<ServerIdentity, ServerIdentity> shares) {
        List<SourceConfig> asked = candidates.toList();
        Optional<ServerIdentity> own = asked.isEmpty() ? Optional.empty() : databases.identify(source);
        for (SourceConfig other : asked) {
            Optional<ServerIdentity> its = own.isEmpty() ? own : databases.identify(other);
            if (its.isEmpty()) {
                return Optional.of("source '" + other.name()
                        + "' names it too, and Postgres could not be asked whether both are on one server");
            }
            if (shares.test(own.orElseThrow(), its.get())) {
                return Optional.of("source '" + other.name() + "' uses it");
            }
        }
        return Optional.empty();
    }
}
