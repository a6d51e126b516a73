package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;

/** Body of {@link Command.RecordBackup}. Stateless. */
final class BackupCodec {

    private BackupCodec() {}

    static void write(ByteWriter out, Command.RecordBackup c) {
        ModelCodec.writeKnownBackup(out, c.backup());
    }

    static Command.RecordBackup read(ByteReader in) {
        return new Command.RecordBackup(ModelCodec.readKnownBackup(in));
    }
}
