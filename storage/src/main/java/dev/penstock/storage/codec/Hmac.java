package dev.penstock.storage.codec;

import java.security.MessageDigest;
import java.util.Arrays;

/**
 * HMAC-SHA256 (RFC 2104) under one key, for many short texts. The JDK's {@code Mac} is for one thread, and hashes the key's two
 * blocks again for each text. Thread-safe: only copies of the digests are used.
 */
public final class Hmac {

    private static final int BLOCK_BYTES = 64;

    private final MessageDigest inner;
    private final MessageDigest outer;

    public Hmac(byte[] key) {
        byte[] fitting = key.length > BLOCK_BYTES ? Digests.sha256().digest(key) : key;
        this.inner = keyed(fitting, 0x36);
        this.outer = keyed(fitting, 0x5c);
    }

    private static MessageDigest keyed(byte[] key, int pad) {
        byte[] block = Arrays.copyOf(key, BLOCK_BYTES);
        for (int i = 0; i < BLOCK_BYTES; i++) {
            block[i] ^= (byte) pad;
        }
        MessageDigest digest = Digests.sha256();
        digest.update(block);
        return digest;
    }

    public byte[] of(byte[] text) {
        return of(text, text.length);
    }

    /** The code of the first bytes. */
    public byte[] of(byte[] text, int length) {
        MessageDigest first = Digests.copy(inner);
        first.update(text, 0, length);
        return Digests.copy(outer).digest(first.digest());
    }
}
