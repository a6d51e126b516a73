package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.feed.SourceSession.KeyFacts;
import dev.penstock.replicator.feed.SourceSession.NamedTable;
import dev.penstock.replicator.log.EventLimit;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.replicator.render.TypeRenderers;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.model.TableName;
import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Tables that one connection has announced, ready to render. A new announcement replaces the old one completely. The
 * catalog supplies only what the stream lacks (key order, element types), never the shape of a row.
 */
final class RelationCache {

    /**
     * Longest wait for the catalog where commits wait for a standby. A longer one, or as long a one for each of many
     * tables, would exceed the server's time-out, or hold up the stream that the standby waits for.
     */
    private static final long SEEN_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final KeyFacts NO_KEY = new KeyFacts(List.of(), false);

    private final SourceSession session;
    private final CapturedTables captured;
    private final NumberForms forms;
    private final JsonBytes out;
    private final EventLimit limit;
    private final Map<Integer, TableRenderer> tables = new HashMap<>();
    private final Map<Integer, TypeDefinition> types = new HashMap<>();
    private final Map<Integer, Unseen> unseen = new HashMap<>();
    /** Tables with values of composite types. */
    private final Set<Integer> composed = new HashSet<>();

    /** Partitioned tables, under whose names rows of their partitions come. */
    private final Set<Integer> partitioned = new HashSet<>();

    /** Current names of those that the stream has under another one: it does not announce the new one. */
    private final Map<Integer, NamedTable> renamed = new HashMap<>();

    /** Transactions whose alterations are known here; null before the first announcement. */
    private @Nullable Snapshot known;

    /** As in {@link SourceSession.Shapes}. */
    private String digest = "";

    private int lastXid;
    private long announced;

    /** Relation of a transaction that the catalog did not show: its new types and keys are unknown. */
    private record Unseen(Relation relation, int xid) {}

    RelationCache(SourceSession session, CapturedTables captured, NumberForms forms, JsonBytes out, EventLimit limit) {
        this.limit = limit;
        this.session = session;
        this.captured = captured;
        this.forms = forms;
        this.out = out;
    }

    /** @param xid transaction that changes the relation, and may have created it, its key or its types */
    void announce(Relation relation, int xid) throws SourceFault, EventTooLargeException {
        announced++;
        Snapshot now = session.awaitSeen(xid, unseen.isEmpty() ? SEEN_NANOS : 0);
        if (known == null) {
            known = now;
        }
        if (now.sees(xid)) {
            unseen.remove(relation.oid());
        } else {
            unseen.put(relation.oid(), new Unseen(relation, xid));
        }
        lookUp(relation, xid);
        if (partitioned.contains(relation.oid())) {
            lookUpNames(List.of(relation.oid()));
        }
    }

    /** Returns whether the source stores a change of the table in this transaction. */
    boolean stores(int oid, int xid) throws SourceFault, EventTooLargeException {
        Relation outdated = captured.outdated(oid, xid).orElse(null);
        if (outdated != null) {
            announce(outdated, xid);
            lastXid = 0;
        }
        return !captured.skips(oid);
    }

    /** Number of announcements: one at the first change of a table, and one after each alteration. */
    long announced() {
        return announced;
    }

    private void lookUp(Relation sent, int xid) throws SourceFault, EventTooLargeException {
        Relation relation = captured.announce(sent, xid).orElse(null);
        if (relation == null) {
            return;
        }
        List<Integer> unknown = relation.columns().stream()
                .map(Relation.Column::type)
                .filter(type -> Integer.compareUnsigned(type, TypeRenderers.FIRST_ASSIGNED_OID) >= 0)
                .filter(type -> !types.containsKey(type))
                .distinct()
                .toList();
        if (!unknown.isEmpty()) {
            types.putAll(session.types(unknown));
        }
        build(relation);
    }

    private void build(Relation relation) throws SourceFault, EventTooLargeException {
        KeyFacts key = session.keys(relation).orElse(NO_KEY);
        tables.put(
                relation.oid(),
                new TableRenderer(
                                relation,
                                captured.earlierKey(relation.oid()).orElse(key.primaryKey()),
                                key.deferrable(),
                                types,
                                forms,
                                out)
                        .omittingIf(limit::omitsValues));
        mark(composed, relation, relation.columns().stream().anyMatch(column -> hasAttributes(column.type())));
        mark(partitioned, relation, key.partitioned());
    }

    private static void mark(Set<Integer> set, Relation relation, boolean member) {
        if (member) {
            set.add(relation.oid());
        } else {
            set.remove(relation.oid());
        }
    }

    private boolean hasAttributes(int type) {
        TypeDefinition of = types.get(type);
        return of != null && (!of.attributes().isEmpty() || hasAttributes(of.base()) || hasAttributes(of.element()));
    }

    /**
     * The table as it is in this transaction. The stream announces neither a new name of a partitioned table nor altered
     * attributes of a composite type. Only a transaction newer than the last look can be behind unknown alterations.
     */
    TableRenderer current(TableRenderer table, int xid) throws SourceFault, EventTooLargeException {
        int oid = table.relation().oid();
        boolean follows = composed.contains(oid) || partitioned.contains(oid);
        if (!follows || xid == lastXid || known == null) {
            return table;
        }
        lastXid = xid;
        if (!known.sees(xid)) {
            look();
        }
        if (!renamed.isEmpty()) {
            rename(xid);
        }
        return tables.getOrDefault(oid, table);
    }

    private void look() throws SourceFault, EventTooLargeException {
        List<Integer> composites = types.entrySet().stream()
                .filter(type -> !type.getValue().attributes().isEmpty())
                .map(Map.Entry::getKey)
                .toList();
        SourceSession.Shapes now = session.shapes(partitioned, composites);
        known = now.seen();
        if (!now.digest().equals(digest)) {
            digest = now.digest();
            refreshTypes();
            lookUpNames(partitioned);
        }
    }

    private void lookUpNames(Collection<Integer> oids) throws SourceFault {
        Map<Integer, NamedTable> names = oids.isEmpty() ? Map.of() : session.names(oids);
        names.forEach((oid, now) -> {
            TableRenderer table = tables.get(oid);
            if (table == null || now.name().equals(name(table.relation()))) {
                renamed.remove(oid);
            } else {
                renamed.put(oid, now);
            }
        });
    }

    private static TableName name(Relation relation) {
        return new TableName(relation.schema(), relation.name());
    }

    /** Gives tables the names that they have from this transaction on. */
    private void rename(int xid) throws SourceFault, EventTooLargeException {
        for (Map.Entry<Integer, NamedTable> entry : List.copyOf(renamed.entrySet())) {
            NamedTable now = entry.getValue();
            TableRenderer table = tables.get(entry.getKey());
            if (table != null && now.xid() - xid <= 0) {
                Relation was = table.relation();
                TableName name = now.name();
                build(new Relation(was.oid(), name.schema(), name.table(), was.identity(), was.columns()));
                renamed.remove(entry.getKey());
            }
        }
    }

    /** True if tables may render otherwise without a new announcement. */
    boolean mayChange() {
        return !composed.isEmpty() || !unseen.isEmpty();
    }

    /**
     * Queries unknown types and keys again, and the attributes of composite types, whose changes the stream does not
     * announce. True if tables render otherwise now.
     */
    boolean refresh() throws SourceFault, EventTooLargeException {
        boolean seen = false;
        for (Unseen one : List.copyOf(unseen.values())) {
            if (session.awaitSeen(one.xid(), 0).sees(one.xid())) {
                unseen.remove(one.relation().oid());
                lookUp(one.relation(), one.xid());
                seen = true;
            }
        }
        return refreshTypes() || seen;
    }

    private boolean refreshTypes() throws SourceFault, EventTooLargeException {
        Map<Integer, TypeDefinition> now = types.isEmpty() ? Map.of() : session.types(types.keySet());
        if (types.entrySet().containsAll(now.entrySet())) {
            return false;
        }
        session.forgetViews();
        types.putAll(now);
        for (TableRenderer table : List.copyOf(tables.values())) {
            if (table.relation().columns().stream().anyMatch(column -> types.containsKey(column.type()))) {
                build(table.relation());
            }
        }
        return true;
    }

    TableRenderer table(int oid) throws MalformedMessageException {
        TableRenderer table = tables.get(oid);
        if (table == null) {
            throw new MalformedMessageException(
                    "expected relation " + Integer.toUnsignedString(oid) + " to be announced before its first row");
        }
        return table;
    }
}
