package dev.penstock.broker.deliver;

import dev.penstock.storage.codec.Digests;
import dev.penstock.storage.model.LeaseRef;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.Base64;
import java.util.Optional;
import javax.crypto.Mac;
import javax.crypto.spec.SecretKeySpec;

/**
 * Makes and opens receipt handles: opaque text that names one lease and cannot be made by anyone else. Thread-safe.
 *
 * <p>45 bytes in base64url: version 1, group id (4), generation (8), lease index (8), lease ordinal (4), offset (8),
 * and the first 12 bytes of HMAC-SHA256 over all of these. 96 bits leave a forger one chance in 2^96 a try (RFC 2104 §5
 * asks for at least 80). The key is derived from the cluster's secret, so every node opens every node's receipts.
 */
public final class ReceiptHandles {

    private static final byte VERSION = 1;
    private static final int CONTENT_BYTES = 1 + 4 + 8 + 8 + 4 + 8;
    private static final int MAC_BYTES = 12;
    private static final int BLOCK_BYTES = 64;
    private static final String HMAC = "HmacSHA256";

    /** A receipt that proved authentic. */
    public record Opened(int groupId, long generation, LeaseRef lease) {}

    /**
     * Digests that have hashed the key's blocks of RFC 2104, which are the same for each receipt. Only copies are used.
     */
    private final MessageDigest inner;

    private final MessageDigest outer;

    public ReceiptHandles(String clusterSecret) {
        byte[] key = hmac(clusterSecret.getBytes(StandardCharsets.UTF_8));
        this.inner = keyed(key, 0x36);
        this.outer = keyed(key, 0x5c);
    }

    private static byte[] hmac(byte[] clusterSecret) {
        try {
            Mac mac = Mac.getInstance(HMAC);
            mac.init(new SecretKeySpec(clusterSecret, HMAC));
            return mac.doFinal("penstock receipt v1".getBytes(StandardCharsets.US_ASCII));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("expected the JDK to offer " + HMAC, e);
        }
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

    /** The first bytes of HMAC-SHA256 over a receipt's content. */
    private byte[] code(byte[] receipt) {
        MessageDigest first = Digests.copy(inner);
        first.update(receipt, 0, CONTENT_BYTES);
        return Arrays.copyOf(Digests.copy(outer).digest(first.digest()), MAC_BYTES);
    }

    public String seal(int groupId, long generation, LeaseRef lease) {
        ByteBuffer bytes = ByteBuffer.allocate(CONTENT_BYTES + MAC_BYTES)
                .put(VERSION)
                .putInt(groupId)
                .putLong(generation)
                .putLong(lease.leaseIndex())
                .putInt(lease.leaseOrdinal())
                .putLong(lease.offset());
        bytes.put(code(bytes.array()));
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bytes.array());
    }

    /** Empty if the text is not a receipt of this cluster. */
    public Optional<Opened> open(String receipt) {
        byte[] bytes;
        try {
            bytes = Base64.getUrlDecoder().decode(receipt);
        } catch (IllegalArgumentException e) {
            return Optional.empty();
        }
        if (bytes.length != CONTENT_BYTES + MAC_BYTES || bytes[0] != VERSION) {
            return Optional.empty();
        }
        if (!MessageDigest.isEqual(code(bytes), Arrays.copyOfRange(bytes, CONTENT_BYTES, bytes.length))) {
            return Optional.empty();
        }
        return Optional.of(content(bytes));
    }

    private static Opened content(byte[] bytes) {
        ByteBuffer in = ByteBuffer.wrap(bytes, 1, CONTENT_BYTES - 1);
        int groupId = in.getInt();
        long generation = in.getLong();
        long leaseIndex = in.getLong();
        int leaseOrdinal = in.getInt();
        return new Opened(groupId, generation, new LeaseRef(in.getLong(), leaseIndex, leaseOrdinal));
    }
}
