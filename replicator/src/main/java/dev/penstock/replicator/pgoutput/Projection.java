package dev.penstock.replicator.pgoutput;

import dev.penstock.replicator.pgoutput.PgOutputMessage.Delete;
import dev.penstock.replicator.pgoutput.PgOutputMessage.Insert;
import dev.penstock.replicator.pgoutput.PgOutputMessage.RowChange;
import dev.penstock.replicator.pgoutput.PgOutputMessage.Update;
import java.util.Arrays;
import java.util.BitSet;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Leaves some columns out of an announced table and its changes. Immutable. */
public final class Projection {

    private final Relation sent;
    private final BitSet dropped;
    private final int[] kept;
    private final Optional<String> droppedKey;

    /**
     * @param dropped indexes of columns
     * @param primaryKey indexes of columns that are known to be in it, which Postgres does not send under REPLICA IDENTITY FULL
     */
    public Projection(Relation sent, BitSet dropped, BitSet primaryKey) {
        this.sent = sent;
        this.dropped = (BitSet) dropped.clone();
        this.kept = IntStream.range(0, sent.columns().size())
                .filter(i -> !dropped.get(i))
                .toArray();
        this.droppedKey = dropped.stream()
                .filter(i -> primaryKey.get(i) || sent.isKey(sent.columns().get(i)))
                .mapToObj(sent.columns()::get)
                .map(Relation.Column::name)
                .findFirst();
    }

    public Relation sent() {
        return sent;
    }

    public Set<Integer> dropped() {
        return dropped.stream().boxed().collect(Collectors.toSet());
    }

    /** Returns the index that a column of the {@link #relation} has in the one that was sent. */
    public int sentIndex(int column) {
        return kept[column];
    }

    /** Returns a column that is left out although rows are identified by it. */
    public Optional<String> droppedKey() {
        return droppedKey;
    }

    public Relation relation() {
        return new Relation(
                sent.oid(),
                sent.schema(),
                sent.name(),
                sent.identity(),
                Arrays.stream(kept).mapToObj(sent.columns()::get).toList());
    }

    public RowChange applyTo(RowChange change) throws MalformedMessageException {
        if (dropped.isEmpty()) {
            return change;
        }
        return switch (change) {
            case Insert(int oid, Tuple row) -> new Insert(oid, applyTo(row));
            case Update(int oid, Tuple old, boolean oldIsKey, Tuple row) ->
                new Update(oid, old == null ? null : applyTo(old), oldIsKey, applyTo(row));
            case Delete(int oid, boolean oldIsKey, Tuple old) -> new Delete(oid, oldIsKey, applyTo(old));
        };
    }

    private Tuple applyTo(Tuple row) throws MalformedMessageException {
        if (row.size() != sent.columns().size()) {
            throw new MalformedMessageException("expected " + sent.columns().size() + " columns of " + sent.schema()
                    + "." + sent.name() + ", but the row has " + row.size());
        }
        return row.only(kept);
    }
}
