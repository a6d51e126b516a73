package dev.penstock.storage.machine;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.storage.codec.GoldenFile;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.CommandCodec;
import dev.penstock.storage.kv.ColumnFamily;
import dev.penstock.storage.kv.Cursor;
import dev.penstock.storage.kv.InMemoryStore;
import dev.penstock.storage.kv.KeyRange;
import dev.penstock.storage.kv.Transaction.Checks;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;

/**
 * Released commands, each in an entry of its own: their bytes, their replies, and the resulting rows.
 *
 * @param rows rows of the state that the file has
 */
record GoldenRun(String file, KeyRange rows, List<Command> commands) {

    private static final HexFormat HEX = HexFormat.of();

    /** A file whose commands are only read, because their tags are retired. */
    static GoldenRun retired(String file, KeyRange rows) {
        return new GoldenRun(file, rows, List.of());
    }

    void checkWriting() {
        GoldenFile.check(file, written());
    }

    /** Returns the lines of the file. */
    List<String> checkReading() {
        List<String> recorded = GoldenFile.lines(file, this::written);
        List<byte[]> encoded = recorded.stream()
                .filter(line -> line.startsWith("COMMAND "))
                .map(line -> HEX.parseHex(line.split(" ", 3)[1]))
                .toList();
        assertThat(replay(encoded)).isEqualTo(recorded);
        return recorded;
    }

    private List<String> written() {
        return replay(commands.stream().map(CommandCodec::encodeCommand).toList());
    }

    private List<String> replay(List<byte[]> encoded) {
        InMemoryStore store = new InMemoryStore();
        Machine machine = new Machine(store, Checks.FULL);
        List<String> lines = new ArrayList<>();
        long index = 0;
        for (byte[] command : encoded) {
            index++;
            byte[] entry = CommandCodec.envelope(1, 1_000 * index, 1_795_255_200_123L + index, List.of(command));
            ApplyResult applied = machine.apply(1, index, entry);
            lines.add("COMMAND " + HEX.formatHex(command) + " | "
                    + Replies.text(applied.replies().get(0)));
        }
        try (Cursor cursor = store.cursor(ColumnFamily.STATE, rows)) {
            for (; cursor.isValid(); cursor.next()) {
                lines.add("ROW " + HEX.formatHex(cursor.key()) + " = " + HEX.formatHex(cursor.value()));
            }
        }
        lines.add("DIGEST " + HEX.toHexDigits(machine.stateDigest()));
        return lines;
    }
}
