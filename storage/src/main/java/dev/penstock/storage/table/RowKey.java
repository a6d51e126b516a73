package dev.penstock.storage.table;

import java.nio.charset.StandardCharsets;

/**
 * Keys of the STATE column family: a byte for the table, then big-endian fields of fixed width, so that rows sort by
 * their numbers. Numbers in keys are never negative. The table bytes are stored format: never renumber.
 */
final class RowKey {

    static final int PROGRESS = 0x00;
    static final int COUNTERS = 0x01;
    static final int SOURCE = 0x02;
    static final int STREAM = 0x03;
    static final int BATCH_METADATA = 0x04;
    static final int GROUP = 0x05;
    static final int GROUP_NAME = 0x06;
    static final int UNSETTLED = 0x07;
    static final int READY = 0x08;
    static final int DUE = 0x09;
    static final int SWEEP = 0x0a;
    static final int UNSETTLED_KEY = 0x0b;
    static final int BLOCKED_KEY = 0x0c;
    static final int TAGS = 0x0d;

    static final int API_KEY = 0x0e;
    static final int BACKFILL = 0x0f;
    static final int ADDED_SOURCE = 0x10;
    static final int PAUSED_SOURCE = 0x11;
    static final int SOURCE_TABLES = 0x12;
    static final int DEAD_LETTER = 0x14;
    static final int EXHAUSTED = 0x15;
    static final int MOVES = 0x16;
    static final int RECENT = 0x18;
    static final int RECENT_TIME = 0x19;
    static final int SKIPPED_ENTRY = 0x1a;
    static final int ATTRIBUTES = 0x1b;
    static final int WEBHOOK = 0x1c;
    static final int WEBHOOK_TRANSPORT = 0x1d;
    static final int DISK_SHARE = 0x1e;
    static final int GROUP_PAST = 0x1f;
    static final int MESSAGE_ERROR = 0x21;
    static final int DEAD_LETTER_ERROR = 0x22;
    static final int GROUP_SETTINGS = 0x23;
    static final int SOURCE_SETTINGS = 0x24;
    static final int PASSED_GROUPS = 0x25;
    static final int LEASED_RANGES = 0x26;
    static final int HISTORY = 0x27;
    static final int TAKEOVER = 0x29;
    static final int TABLE_VERSION = 0x2a;
    static final int TABLE_VERSIONS_HEAD = 0x2b;
    static final int DOCUMENTS = 0x2c;
    static final int DOCUMENT_LINKS = 0x2d;
    static final int KNOWN_BACKUP = 0x2f;
    static final int LARGE_VALUES = 0x30;
    static final int SINK_RECORD = 0x31;
    static final int TRIMMED_TIME = 0x32;
    static final int FILL = 0x33;
    static final int BACKFILL_SPAN = 0x34;
    static final int UNCLAIMED = 0x35;
    static final int ATTEMPT = 0x36;
    static final int REPLAY = 0x37;
    static final int EARLIER_REPLAYS = 0x38;
    static final int SOURCE_DEFINITION = 0x39;

    /** What is remembered of deleted streams, and with a stream's id of its deleted events. */
    static final int DELETED = 0x3a;

    static final int REPLAY_OUTCOMES = 0x3c;
    static final int OUTAGES = 0x3d;

    /** Value of a row whose key says everything. */
    static final byte[] NOTHING = new byte[0];

    private RowKey() {}

    static byte[] of(int table) {
        return new byte[] {(byte) table};
    }

    static byte[] of(int table, int id) {
        byte[] key = new byte[5];
        key[0] = (byte) table;
        putInt(key, 1, id);
        return key;
    }

    static byte[] of(int table, int id, long number) {
        byte[] key = new byte[13];
        key[0] = (byte) table;
        putInt(key, 1, id);
        putLong(key, 5, number);
        return key;
    }

    static byte[] of(int table, int id, long number, long offset) {
        byte[] key = new byte[21];
        key[0] = (byte) table;
        putInt(key, 1, id);
        putLong(key, 5, number);
        putLong(key, 13, offset);
        return key;
    }

    static byte[] ofName(int table, String name) {
        byte[] text = name.getBytes(StandardCharsets.UTF_8);
        byte[] key = new byte[1 + text.length];
        key[0] = (byte) table;
        System.arraycopy(text, 0, key, 1, text.length);
        return key;
    }

    static String nameAt(byte[] key, int at) {
        return new String(key, at, key.length - at, StandardCharsets.UTF_8);
    }

    static void putInt(byte[] key, int at, int value) {
        key[at] = (byte) (value >>> 24);
        key[at + 1] = (byte) (value >>> 16);
        key[at + 2] = (byte) (value >>> 8);
        key[at + 3] = (byte) value;
    }

    static void putLong(byte[] key, int at, long value) {
        putInt(key, at, (int) (value >>> 32));
        putInt(key, at + 4, (int) value);
    }

    static int intAt(byte[] key, int at) {
        return (key[at] & 0xff) << 24 | (key[at + 1] & 0xff) << 16 | (key[at + 2] & 0xff) << 8 | (key[at + 3] & 0xff);
    }

    static long longAt(byte[] key, int at) {
        return (long) intAt(key, at) << 32 | (intAt(key, at + 4) & 0xffff_ffffL);
    }
}
