package dev.penstock.storage.archive;

import static java.nio.charset.StandardCharsets.UTF_8;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.json.JsonOutput;
import dev.penstock.storage.json.JsonSlice;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.TableName;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Codec of a description: one line of JSON, whose last member is a digest of all before it. Stateless. */
final class DescriptionCodec {

    private static final String FORMAT = "1";
    private static final String CHECKSUM = ",\"checksum\":\"";
    private static final int TAIL_BYTES = CHECKSUM.length() + 64 + "\"}\n".length();

    private DescriptionCodec() {}

    static byte[] encode(ArchiveFile file) {
        ByteWriter numbering = new ByteWriter(64);
        ModelCodec.writeNumbering(numbering, file.numbering());
        ArchiveFile.Predecessors before = file.predecessors();
        JsonSlice json = JsonOutput.object()
                .put("format", JsonSlice.of(FORMAT))
                .put("stream", file.stream())
                .put("history", file.name().history())
                .put("first_offset", offset(file.name().first()))
                .put("last_offset", offset(file.name().last()))
                .put("count", file.to() - file.from())
                .put("events", part(file.events()))
                .put("index", part(file.index()))
                .put("previous", before.previous().map(DescriptionCodec::name).orElse(JsonSlice.NULL))
                .put("ancestors", array(before.ancestors(), DescriptionCodec::name))
                .put("commits", commits(file.commits()))
                .put("gaps", array(file.gaps(), DescriptionCodec::offset))
                .put("backfills", array(file.backfills(), DescriptionCodec::backfill))
                .put("last_version", file.lastVersion())
                .put("numbering", HexFormat.of().formatHex(numbering.toBytes()))
                .finish();
        return withChecksum(json.bytes(), json.length() - 1);
    }

    private static byte[] withChecksum(byte[] json, int length) {
        MessageDigest digest = Digests.sha256();
        digest.update(json, 0, length);
        String tail = CHECKSUM + HexFormat.of().formatHex(digest.digest()) + "\"}\n";
        return new ByteWriter(length + TAIL_BYTES)
                .raw(json, 0, length)
                .raw(tail.getBytes(UTF_8))
                .toBytes();
    }

    /** Empty if the bytes are damaged. Throws {@link UnknownFormatException} if a later version has written them. */
    static Optional<ArchiveFile> decode(byte[] bytes) {
        if (bytes.length <= TAIL_BYTES || !Arrays.equals(bytes, withChecksum(bytes, bytes.length - TAIL_BYTES))) {
            return Optional.empty();
        }
        JsonSlice json = JsonSlice.of(bytes).trimmed();
        if (!json.member("format").text().equals(FORMAT)) {
            throw new UnknownFormatException("archive format", (int) number(json, "format"), "format " + FORMAT);
        }
        byte[] numbering = HexFormat.of().parseHex(json.member("numbering").text());
        return Optional.of(new ArchiveFile(
                new FileName(json.member("history").text(), number(json, "first_offset"), number(json, "last_offset")),
                json.member("stream").text(),
                part(json.member("events")),
                part(json.member("index")),
                new ArchiveFile.Predecessors(
                        FileName.parse(json.member("previous").text()),
                        list(
                                json,
                                "ancestors",
                                name -> FileName.parse(name.text()).orElseThrow())),
                ModelCodec.readNumbering(new ByteReader("numbering of an archive", numbering)),
                (int) number(json, "last_version"),
                commits(json.member("commits")),
                list(json, "gaps", gap -> Long.parseLong(gap.text())),
                list(json, "backfills", DescriptionCodec::backfill)));
    }

    private static JsonSlice part(ArchiveFile.Part part) {
        return JsonOutput.object()
                .put("name", part.name())
                .put("bytes", part.bytes())
                .put("sha256", part.sha256())
                .finish();
    }

    private static ArchiveFile.Part part(JsonSlice json) {
        return new ArchiveFile.Part(
                json.member("name").text(),
                number(json, "bytes"),
                json.member("sha256").text());
    }

    private static JsonSlice commits(ArchiveFile.Commits commits) {
        return JsonOutput.object()
                .put("earlier_micros", commits.earlierMicros())
                .put("latest_micros", commits.latestMicros())
                .put("first_lsn", commits.firstLsn().toString())
                .put("last_epoch", commits.lastEpoch())
                .put("last_lsn", commits.lastLsn().toString())
                .put("ends_transaction", commits.endsTransaction())
                .finish();
    }

    private static ArchiveFile.Commits commits(JsonSlice json) {
        return new ArchiveFile.Commits(
                number(json, "earlier_micros"),
                number(json, "latest_micros"),
                Lsn.parse(json.member("first_lsn").text()),
                (int) number(json, "last_epoch"),
                Lsn.parse(json.member("last_lsn").text()),
                Boolean.parseBoolean(json.member("ends_transaction").text()));
    }

    private static JsonSlice backfill(ArchiveFile.Backfill backfill) {
        return JsonOutput.object()
                .put("schema", backfill.table().schema())
                .put("table", backfill.table().table())
                .put("first_offset", offset(backfill.first()))
                .put("end_offset", offset(backfill.end()))
                .finish();
    }

    private static ArchiveFile.Backfill backfill(JsonSlice json) {
        return new ArchiveFile.Backfill(
                new TableName(json.member("schema").text(), json.member("table").text()),
                number(json, "first_offset"),
                number(json, "end_offset"));
    }

    private static JsonSlice name(FileName name) {
        return JsonOutput.quoted(name.description());
    }

    private static JsonSlice offset(long offset) {
        return JsonOutput.quoted(FileName.offset(offset));
    }

    private static long number(JsonSlice json, String member) {
        return Long.parseLong(json.member(member).text());
    }

    private static <T> JsonSlice array(List<T> items, Function<T, JsonSlice> json) {
        return JsonOutput.array(items.stream().map(json).toList());
    }

    private static <T> List<T> list(JsonSlice json, String member, Function<JsonSlice, T> item) {
        return json.member(member).elements().map(item).toList();
    }
}
