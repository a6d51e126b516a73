package dev.penstock.broker.engine.events;

import dev.penstock.base.text.Ulid;
import dev.penstock.expressions.transforms.TableRules;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableVersion;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import org.jspecify.annotations.Nullable;

/**
 * One event as served: the JSON object of the contract, and the metadata that protocols return beside it.
 *
 * @param offset as clients know it, which after a restore need not be the stored one
 * @param id the event's id: the 128 bits of its ULID
 * @param json the event object after the reader's rules for columns, UTF-8; the same bytes on every node, any time
 * @param schema empty where the event has none
 * @param table empty where the event has none
 * @param epoch of its source
 * @param key the row's key as a JSON object in UTF-8; empty if the event has none, or if a column of it is hidden, because
 *     the rest does not identify the row
 * @param body the message that the reader gets: one JSON value, and the same array as {@code json} unless a transform has
 *     a format or a body
 * @param rules the rules for columns that were applied, in their order
 * @param version of the event's table as these rules show it; empty if the event was stored without one
 */
public record RenderedEvent(
        long offset,
        UUID id,
        byte[] json,
        Action action,
        String schema,
        String table,
        int epoch,
        Lsn commitLsn,
        long commitMicros,
        byte[] key,
        byte[] body,
        List<TableRules> rules,
        Optional<TableVersion> version) {

    /** Makes an event of the first epoch that is not transformed. */
    public RenderedEvent(
            long offset,
            UUID id,
            byte[] json,
            Action action,
            String schema,
            String table,
            Lsn commitLsn,
            long commitMicros,
            byte[] key) {
        this(
                offset,
                id,
                json,
                action,
                schema,
                table,
                1,
                commitLsn,
                commitMicros,
                key,
                json,
                List.of(),
                Optional.empty());
    }

    /** Makes an event without a key. */
    public RenderedEvent(
            long offset,
            UUID id,
            byte[] json,
            Action action,
            String schema,
            String table,
            Lsn commitLsn,
            long commitMicros) {
        this(offset, id, json, action, schema, table, commitLsn, commitMicros, new byte[0]);
    }

    RenderedEvent withBody(byte[] message) {
        return new RenderedEvent(
                offset, id, json, action, schema, table, epoch, commitLsn, commitMicros, key, message, rules, version);
    }

    /** Returns whether the body is something else than the event object. */
    @SuppressWarnings("ReferenceEquality") // It asks for the very same object.
    public boolean isShaped() {
        return body != json;
    }

    /** Returns whether the JSON is only an array of what does not follow from the event before. */
    public boolean isAbbreviated() {
        return json.length > 0 && json[0] == '[';
    }

    /** Returns the memory that the event object and the body take together. */
    public long bytes() {
        return (long) json.length + (isShaped() ? body.length : 0);
    }

    /** Returns the name that a column of the table has in the event object, or nothing if it is left out. */
    public Optional<String> shownName(String column) {
        Optional<String> name = Optional.of(column);
        for (TableRules applied : rules) {
            name = name.flatMap(applied::shownName);
        }
        return name;
    }

    /** The id as the event has it: a ULID. */
    public String ulid() {
        return Ulid.text(id);
    }

    /** Returns {@code schema.table}, or null if the event has no table. */
    public @Nullable String qualifiedTable() {
        return table.isEmpty() ? null : TableName.text(schema, table);
    }
}
