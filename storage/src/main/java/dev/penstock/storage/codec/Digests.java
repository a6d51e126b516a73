package dev.penstock.storage.codec;

import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;

public final class Digests {

    /** Copied for each use: to look an algorithm up takes longer than to hash a receipt. */
    private static final MessageDigest SHA_256 = digest("SHA-256");

    private static final MessageDigest MD5 = digest("MD5");

    private Digests() {}

    public static MessageDigest sha256() {
        return copy(SHA_256);
    }

    public static MessageDigest md5() {
        return copy(MD5);
    }

    /** MD5, which the SQS protocol prescribes; it protects nothing. */
    public static String md5Hex(byte[] bytes) {
        return md5Hex(bytes, 0, bytes.length);
    }

    public static String md5Hex(byte[] bytes, int from, int length) {
        MessageDigest md5 = copy(MD5);
        md5.update(bytes, from, length);
        return HexFormat.of().formatHex(md5.digest());
    }

    /** A digest that has hashed what this one has. */
    static MessageDigest copy(MessageDigest digest) {
        try {
            return (MessageDigest) digest.clone();
        } catch (CloneNotSupportedException e) {
            throw new IllegalStateException("expected " + digest.getAlgorithm() + " of the JDK to be copied", e);
        }
    }

    private static MessageDigest digest(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has " + algorithm, e);
        }
    }

    /** Returns 64 bits that tell values apart. They are stored, so the function never changes. */
    public static long fingerprint(byte[] bytes) {
        return ByteBuffer.wrap(md5().digest(bytes)).getLong();
    }
}
