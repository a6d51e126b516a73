package dev.penstock.storage.table;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.KeyReader;
import dev.penstock.storage.kv.Transaction;
import dev.penstock.storage.model.WebhookState;
import dev.penstock.storage.model.WebhookTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Endpoints of the groups that are sent to one, secrets encrypted. Key {@code 1c | group id 4B}. A webhook that has a
 * {@link WebhookTransport} has a second row, with the key {@code 1d | group id 4B}.
 */
public final class WebhookTable {

    private WebhookTable() {}

    public static byte[] key(int groupId) {
        return RowKey.of(RowKey.WEBHOOK, groupId);
    }

    public static Optional<WebhookState> get(KeyReader reader, int groupId) {
        return Optional.ofNullable(reader.get(ColumnFamily.STATE, key(groupId)))
                .map(value -> decode(reader, groupId, value));
    }

    /** All rows, by group. */
    public static List<WebhookState> all(KeyReader reader) {
        List<WebhookState> webhooks = new ArrayList<>();
        try (Cursor cursor = reader.cursor(ColumnFamily.STATE, KeyRange.prefix(RowKey.of(RowKey.WEBHOOK)))) {
            for (; cursor.isValid(); cursor.next()) {
                webhooks.add(decode(reader, RowKey.intAt(cursor.key(), 1), cursor.value()));
            }
        }
        return webhooks;
    }

    public static void insert(Transaction tx, WebhookState state) {
        tx.insert(ColumnFamily.STATE, key(state.groupId()), encode(state));
        putTransport(tx, state.groupId(), state.transport());
    }

    public static void update(Transaction tx, WebhookState state) {
        tx.update(ColumnFamily.STATE, key(state.groupId()), encode(state));
        putTransport(tx, state.groupId(), state.transport());
    }

    /** Deletes the endpoint of a deleted group, if there is one. */
    public static void delete(Transaction tx, int groupId) {
        if (tx.get(ColumnFamily.STATE, key(groupId)) != null) {
            tx.deleteExisting(ColumnFamily.STATE, key(groupId));
            putTransport(tx, groupId, WebhookTransport.NONE);
        }
    }

    private static void putTransport(Transaction tx, int groupId, WebhookTransport transport) {
        byte[] key = RowKey.of(RowKey.WEBHOOK_TRANSPORT, groupId);
        boolean exists = tx.get(ColumnFamily.STATE, key) != null;
        if (transport.isNone()) {
            if (exists) {
                tx.deleteExisting(ColumnFamily.STATE, key);
            }
            return;
        }
        ByteWriter out = RowValue.write(128);
        ModelCodec.writeTransport(out, transport);
        if (exists) {
            tx.update(ColumnFamily.STATE, key, out.toBytes());
        } else {
            tx.insert(ColumnFamily.STATE, key, out.toBytes());
        }
    }

    private static WebhookTransport transport(KeyReader reader, int groupId) {
        byte[] value = reader.get(ColumnFamily.STATE, RowKey.of(RowKey.WEBHOOK_TRANSPORT, groupId));
        if (value == null) {
            return WebhookTransport.NONE;
        }
        ByteReader in = RowValue.read("transport row of a webhook", value);
        WebhookTransport transport = ModelCodec.readTransport(in);
        in.finish();
        return transport;
    }

    private static byte[] encode(WebhookState state) {
        ByteWriter out = RowValue.write(384).varint(state.revision());
        ModelCodec.writeWebhook(out, state.webhook());
        return out.toBytes();
    }

    private static WebhookState decode(KeyReader reader, int groupId, byte[] value) {
        ByteReader in = RowValue.read("webhook row", value);
        WebhookState state =
                new WebhookState(groupId, in.varint(), ModelCodec.readWebhook(in), transport(reader, groupId));
        in.finish();
        return state;
    }
}
