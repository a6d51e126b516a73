package dev.penstock.storage.archive;

import dev.penstock.storage.codec.Digests;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.security.DigestOutputStream;
import java.security.MessageDigest;
import java.util.HexFormat;
import java.util.zip.Deflater;
import java.util.zip.GZIPOutputStream;

/** A compressed file that is being built. One thread. */
final class GzipFile implements Closeable {

    private static final int BUFFER_BYTES = 64 << 10;

    /** The quickest level takes a third of the time of the usual one. */
    private static final class QuickGzip extends GZIPOutputStream {
        QuickGzip(OutputStream out) throws IOException {
            super(out, BUFFER_BYTES);
            def.setLevel(Deflater.BEST_SPEED);
        }

        void release() {
            def.end();
        }
    }

    private final FileChannel file;
    private final MessageDigest digest = Digests.sha256();
    private final QuickGzip gzip;
    private final OutputStream out;

    GzipFile(Scratch scratch) throws IOException {
        file = scratch.open();
        gzip = new QuickGzip(new DigestOutputStream(Channels.newOutputStream(file), digest));
        out = new BufferedOutputStream(gzip, BUFFER_BYTES);
    }

    OutputStream out() {
        return out;
    }

    FileChannel content() {
        return file;
    }

    ArchiveFile.Part finish(FileName name, FileName.Kind kind) throws IOException {
        out.flush();
        gzip.finish();
        String sha256 = HexFormat.of().formatHex(digest.digest());
        return new ArchiveFile.Part(name.of(kind, sha256), file.size(), sha256);
    }

    @Override
    public void close() throws IOException {
        gzip.release();
        file.close();
    }
}
