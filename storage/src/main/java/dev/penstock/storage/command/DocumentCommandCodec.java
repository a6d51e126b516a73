package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.DocumentCodec;
import dev.penstock.storage.model.LinkPage;

/** Bodies of each {@link DocumentCommand}. Stateless. */
final class DocumentCommandCodec {

    private DocumentCommandCodec() {}

    static void writePut(ByteWriter out, DocumentCommand.PutDocuments c) {
        DocumentCodec.write(out.zigzag(c.streamId()), c.definition()).flag(c.rebuild());
    }

    static DocumentCommand.PutDocuments readPut(ByteReader in) {
        return new DocumentCommand.PutDocuments(in.integer(), DocumentCodec.readDefinition(in), in.flag("rebuild"));
    }

    static void writeRemove(ByteWriter out, DocumentCommand.RemoveDocuments c) {
        out.zigzag(c.streamId()).text(c.name());
    }

    static DocumentCommand.RemoveDocuments readRemove(ByteReader in) {
        return new DocumentCommand.RemoveDocuments(in.integer(), in.text());
    }

    static void writeAppend(ByteWriter out, DocumentCommand.AppendDocuments c) {
        out.zigzag(c.streamId()).text(c.name()).zigzag(c.id()).i64(c.previousToken());
        DocumentCodec.write(out, c.progress()).varint(c.pages().size());
        c.pages().forEach(page -> out.i64(page.number()).sized(page.links()));
        out.raw(c.batch());
    }

    static DocumentCommand.AppendDocuments readAppend(ByteReader in) {
        return new DocumentCommand.AppendDocuments(
                in.integer(),
                in.text(),
                in.zigzag(),
                in.i64(),
                DocumentCodec.readProgress(in),
                in.list("pages of links", 9, () -> new LinkPage(in.i64(), in.sized())),
                in.rest());
    }
}
