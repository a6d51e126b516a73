package dev.penstock.replicator.postgres;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.ValueRequest;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.postgres.catalog.PgCatalog;
import dev.penstock.replicator.postgres.connection.PgConnections;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.connection.ServerIdentity;
import dev.penstock.replicator.postgres.publication.PgPublication;
import dev.penstock.replicator.postgres.rows.PgValueReader;
import dev.penstock.replicator.postgres.slot.CreationLimit;
import dev.penstock.replicator.postgres.slot.SlotAdmin;
import dev.penstock.replicator.postgres.slot.SlotReader;
import dev.penstock.storage.model.Lsn;
import java.sql.Connection;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Replication connection for the slot and its stream, and a plain one for the catalog. One thread, but for
 * {@link PgServer#abort()}.
 */
final class PgSession implements SourceSession {

    private final PgSettings settings;
    private final Connection admin;
    private final Connection replication;
    private final Consumer<Connection> forget;
    private final PgCatalog catalog;

    private final PgPublication publication;
    private final SlotAdmin slots;
    private final PgValueReader values;

    PgSession(
            PgSettings settings,
            Connection admin,
            Connection replication,
            CreationLimit creationLimit,
            Consumer<Connection> forget) {
        this.settings = settings;
        this.admin = admin;
        this.replication = replication;
        this.forget = forget;
        this.catalog = new PgCatalog(settings, admin);
        this.publication = new PgPublication(settings, admin);
        this.slots = new SlotAdmin(settings, admin, replication, creationLimit);
        this.values = new PgValueReader(settings, admin);
    }

    /** Compares both connections: during a fail-over one address may lead to two servers. */
    @Override
    public ServerFacts identify() throws SourceFault {
        return ServerIdentity.identify(
                settings,
                replication,
                ServerIdentity.isStandby(settings, admin) || ServerIdentity.isStandby(settings, replication));
    }

    @Override
    public CatalogView describe(Set<Integer> oids, List<Relation.Column> announced) throws SourceFault {
        return catalog.describe(oids, announced);
    }

    @Override
    public CatalogView describeAfter(int xid, Relation relation) throws SourceFault {
        return catalog.describeAfter(xid, relation);
    }

    @Override
    public void forgetViews() {
        catalog.forgetViews();
    }

    @Override
    public Optional<SlotFacts> slot() throws SourceFault {
        return slots.facts();
    }

    @Override
    public OptionalLong publicationOid() throws SourceFault {
        return publication.publicationOid();
    }

    @Override
    public void createPublication(List<String> tables) throws SourceFault {
        publication.createPublication(tables);
    }

    @Override
    public Lsn createSlot() throws SourceFault {
        return slots.create();
    }

    @Override
    public void dropSlot() throws SourceFault {
        slots.drop();
    }

    @Override
    public List<String> publishedTables() throws SourceFault {
        return publication.publishedTables();
    }

    @Override
    public List<TimelineSwitch> timelineHistory(int timeline) throws SourceFault {
        return slots.timelineHistory(timeline);
    }

    @Override
    public Optional<SlotHolder> slotHolder() throws SourceFault {
        return slots.holder();
    }

    @Override
    public SlotUse slotUse() throws SourceFault {
        return slots.use();
    }

    @Override
    public void terminate(SlotHolder holder) throws SourceFault {
        slots.terminate(holder);
    }

    @Override
    public ChangeFeed stream(Lsn from) throws SourceFault {
        return SlotReader.start(settings, replication, from);
    }

    @Override
    public Snapshot awaitSeen(int xid, long nanos) throws SourceFault {
        return catalog.awaitSeen(xid, nanos);
    }

    @Override
    public boolean mayBeAwaited() throws SourceFault {
        return values.mayBeAwaited();
    }

    @Override
    public ValueRequest.Result values(ValueRequest request) throws SourceFault, ValueRequest.Unreadable {
        return values.read(request);
    }

    @Override
    public void requestFlush() throws SourceFault {
        values.requestFlush();
    }

    @Override
    public Optional<KeyFacts> keys(Relation relation) throws SourceFault {
        return catalog.keys(relation);
    }

    @Override
    public Shapes shapes(Collection<Integer> tables, Collection<Integer> types) throws SourceFault {
        return catalog.shapes(tables, types);
    }

    @Override
    public Map<Integer, NamedTable> names(Collection<Integer> oids) throws SourceFault {
        return catalog.names(oids);
    }

    @Override
    public Map<Integer, TypeDefinition> types(Collection<Integer> oids) throws SourceFault {
        return catalog.types(oids);
    }

    @Override
    public void close() {
        forget.accept(admin);
        forget.accept(replication);
        PgConnections.abort(replication);
        PgConnections.abort(admin);
    }
}
