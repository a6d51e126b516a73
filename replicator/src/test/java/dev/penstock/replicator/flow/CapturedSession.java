package dev.penstock.replicator.flow;

import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.ChangeFeed;
import dev.penstock.replicator.feed.Snapshot;
import dev.penstock.replicator.feed.SourceSession;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.replicator.pgoutput.TypeDefinition.Attribute;
import dev.penstock.storage.model.Lsn;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;

/** Session that knows only the types of the captured stream. */
final class CapturedSession implements SourceSession {

    private static final int INT4 = 23;
    private static final int TEXT = 25;
    private static final Map<Integer, TypeDefinition> TYPES = Map.of(
            16_385, new TypeDefinition("_mood", 0, 16_386, ',', List.of()),
            16_386, new TypeDefinition("mood", 0, 0, ',', List.of()),
            16_392, new TypeDefinition("positive", INT4, 0, ',', List.of()),
            16_394, new TypeDefinition("_pair", 0, 16_395, ',', List.of()),
            16_395,
                    new TypeDefinition(
                            "pair", 0, 0, ',', List.of(new Attribute("a", INT4, 0), new Attribute("b", TEXT, 0))));

    @Override
    public ServerFacts identify() {
        throw unwanted();
    }

    @Override
    public Optional<SlotFacts> slot() {
        throw unwanted();
    }

    @Override
    public OptionalLong publicationOid() {
        throw unwanted();
    }

    @Override
    public void createPublication(List<String> tables) {
        throw unwanted();
    }

    @Override
    public Lsn createSlot() {
        throw unwanted();
    }

    @Override
    public void dropSlot() {
        throw unwanted();
    }

    @Override
    public List<String> publishedTables() {
        throw unwanted();
    }

    @Override
    public List<TimelineSwitch> timelineHistory(int timeline) {
        throw unwanted();
    }

    @Override
    public Optional<SlotHolder> slotHolder() {
        throw unwanted();
    }

    @Override
    public SlotUse slotUse() {
        return new SlotUse(false, OptionalLong.empty(), List.of());
    }

    @Override
    public void terminate(SlotHolder holder) {
        throw unwanted();
    }

    @Override
    public ChangeFeed stream(Lsn from) {
        throw unwanted();
    }

    @Override
    public Snapshot awaitSeen(int xid, long nanos) {
        return Snapshot.parse("2147483648:2147483648:");
    }

    @Override
    public Optional<KeyFacts> keys(Relation relation) {
        return Optional.of(new KeyFacts(List.of(relation.oid() % 2 == 0 ? "id" : "k"), relation.oid() % 3 == 0));
    }

    @Override
    public Shapes shapes(Collection<Integer> tables, Collection<Integer> types) {
        return new Shapes(awaitSeen(0, 0), "");
    }

    @Override
    public Map<Integer, NamedTable> names(Collection<Integer> oids) {
        return Map.of();
    }

    @Override
    public Map<Integer, TypeDefinition> types(Collection<Integer> oids) {
        return new HashMap<>(TYPES);
    }

    @Override
    public void close() {}

    private static AssertionError unwanted() {
        return new AssertionError("expected questions about keys and types only");
    }

    @Override
    public CatalogView describe(Set<Integer> oids, List<Relation.Column> announced) {
        return new CatalogView(Snapshot.parse("1:1:"), Lsn.ZERO, 0, 1, Map.of(), Map.of(), Map.of());
    }
}
