package dev.penstock.base.aws;

import dev.penstock.storage.codec.Digests;
import java.io.IOException;
import java.io.InputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.security.MessageDigest;
import java.util.HexFormat;

/** Computes the ETag that S3 gives an object: its MD5, or for an upload in parts the MD5 of their MD5s and their number. Stateless. */
final class EntityTags {

    private EntityTags() {}

    /** @param partBytes a larger content is uploaded in parts of this size */
    static String of(FileChannel content, int partBytes) throws IOException {
        long size = content.size();
        InputStream in = Channels.newInputStream(content.position(0));
        if (size <= partBytes) {
            return Digests.md5Hex(AwsTransport.readFully(in, size));
        }
        MessageDigest parts = Digests.md5();
        for (long at = 0; at < size; at += partBytes) {
            byte[] part = AwsTransport.readFully(in, Math.min(partBytes, size - at));
            parts.update(Digests.md5().digest(part));
        }
        return HexFormat.of().formatHex(parts.digest()) + "-" + Math.ceilDiv(size, partBytes);
    }
}
