package dev.penstock.broker.boot;

import dev.penstock.broker.sources.Databases;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.postgres.Removal;
import dev.penstock.replicator.postgres.ServerIdentity;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.replicator.setup.SourceRemoval;
import java.util.List;
import java.util.Optional;

/** Checks and changes the databases of sources. Stateless. */
final class PostgresDatabases implements Databases {

    @Override
    public SourcePreflight.Result check(SourceConfig source) {
        return SourcePreflight.examine(source);
    }

    @Override
    public Optional<ServerIdentity> identify(SourceConfig source) {
        return SourceRemoval.identify(source);
    }

    @Override
    public Removal.Kept drop(SourceConfig source, Removal.Kept kept, List<String> unrelatedSlots) {
        return SourceRemoval.drop(source, kept, unrelatedSlots);
    }
}
