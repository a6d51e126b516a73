package dev.penstock.replicator.postgres.rows;

import dev.penstock.replicator.feed.BackfillRefused;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.Tuple;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.rows.SourceTableReader.Unreadable;
import dev.penstock.replicator.render.NumberForms;
import dev.penstock.replicator.render.TableRenderer;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.TableVersion;
import java.io.ByteArrayOutputStream;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Reads the large values that an update has left out, as the row has them now. If they are newer than the update, a later event of the row
 * follows. It finds columns by their numbers, because a name may belong to a hidden column by now. It blocks, and is for one thread.
 */
public final class LargeValueReader implements AutoCloseable {

    /** The limit of an event. */
    public static final int MAX_BYTES = 16 << 20;

    /** @param json by the names that the event has; empty if the values have more bytes than were asked for */
    public record Values(long bytes, Map<String, JsonSlice> json) {}

    /** A table as the catalog has it now. */
    private record Present(SourceTableReader.Names names, TableLookup.DatabaseState state) {}

    private final PgSettings settings;
    private final NumberForms numbers;
    private final SourceTableReader reader;
    private final Map<Integer, Present> byVersion = new HashMap<>();

    public LargeValueReader(PgSettings settings, NumberForms numbers) throws SourceFault {
        this.settings = settings;
        this.numbers = numbers;
        this.reader = new SourceTableReader(settings);
    }

    /** Returns nothing if the row, a column of its key or its table is gone. A column that was dropped or excluded is left out. */
    public Optional<Values> read(ChangeEvent update, TableVersion version, long maxBytes)
            throws SourceFault, Unreadable {
        reader.awaitVisible(update.xid());
        Present table = present(version);
        Map<String, JsonSlice> key = JsonSlice.of(update.key()).members();
        Map<String, String> keyNames = table == null ? Map.of() : presentNames(key.keySet(), version, table);
        if (table == null || keyNames.size() < key.size()) {
            return Optional.empty();
        }
        Map<String, @Nullable String> wanted = new LinkedHashMap<>();
        key.forEach((column, value) -> wanted.put(keyNames.get(column), value.text()));
        Map<String, String> names =
                presentNames(JsonSlice.of(update.unchanged()).texts(), version, table);
        SourceTableReader.Values found = reader.values(
                        table.names.table(), wanted, List.copyOf(names.values()), maxBytes)
                .orElse(null);
        if (!reader.names(version.origin().oid()).equals(Optional.of(table.names))) {
            byVersion.remove(version.number());
            throw new SourceFault.Retry(
                    "table_altered", "table " + version.name().text() + " is being altered");
        }
        return found == null
                ? Optional.empty()
                : Optional.of(
                        new Values(found.bytes(), found.bytes() > maxBytes ? Map.of() : rendered(table, names, found)));
    }

    private @Nullable Present present(TableVersion version) throws SourceFault, Unreadable {
        if (!byVersion.containsKey(version.number())) {
            SourceTableReader.Names names = reader.names(version.origin().oid()).orElse(null);
            if (names == null) {
                return null;
            }
            try {
                byVersion.put(
                        version.number(),
                        new Present(
                                names,
                                new TableLookup(settings, reader.connection())
                                        .find(names.table(), version.origin().oid())));
            } catch (BackfillRefused e) {
                throw new Unreadable(String.valueOf(e.getMessage()));
            }
        }
        return byVersion.get(version.number());
    }

    /** Leaves out a column whose number is in doubt, because its migration causes a backfill. */
    private static Map<String, String> presentNames(Collection<String> columns, TableVersion version, Present table) {
        Map<String, String> names = new LinkedHashMap<>();
        List<List<Integer>> attributes = version.origin().attributes();
        for (int i = 0; i < attributes.size(); i++) {
            String name = version.columns().get(i).name();
            if (columns.contains(name) && attributes.get(i).size() == 1) {
                Optional.ofNullable(table.names.columns().get(attributes.get(i).get(0)))
                        .ifPresent(present -> names.put(name, present));
            }
        }
        return names;
    }

    private Map<String, JsonSlice> rendered(Present table, Map<String, String> names, SourceTableReader.Values found)
            throws Unreadable {
        Relation relation = table.state.relation();
        ByteArrayOutputStream texts = new ByteArrayOutputStream(Math.toIntExact(found.bytes()));
        int[] ranges = new int[2 * relation.columns().size()];

        for (int i = 0; i < relation.columns().size(); i++) {
            byte[] text = found.byColumn().get(relation.columns().get(i).name());
            ranges[2 * i] = texts.size();
            ranges[2 * i + 1] = text == null ? -1 : text.length;
            if (text != null) {
                texts.writeBytes(text);
            }
        }
        try {
            TableRenderer renderer = new TableRenderer(
                    relation, List.of(), false, table.state.types(), numbers, new JsonBytes(MAX_BYTES));
            Map<String, JsonSlice> row = JsonSlice.of(
                            renderer.read(Tuple.of(texts.toByteArray(), ranges)).record())
                    .members();
            Map<String, JsonSlice> json = new LinkedHashMap<>();
            names.forEach(
                    (name, present) -> Optional.ofNullable(row.get(present)).ifPresent(value -> json.put(name, value)));
            return json;
        } catch (EventTooLargeException | MalformedMessageException e) {
            throw new Unreadable("they do not fit into an event");
        }
    }

    @Override
    public void close() {
        reader.close();
    }
}
