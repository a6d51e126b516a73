package dev.penstock.base.secrets;

import java.security.SecureRandom;
import java.util.Optional;

/** The secret of an API key, and those that the key has had. They are encrypted as one text, with a line feed between them. */
public record KeySecret(String secret, FormerSecrets former) {

    /** Empty if another master key has encrypted it. */
    public static Optional<KeySecret> open(MasterKey master, String keyId, byte[] encrypted) {
        return master.decrypt(keyId, encrypted)
                .map(text -> text.split("\n", 2))
                .map(lines -> new KeySecret(lines[0], FormerSecrets.parse(lines.length == 1 ? "" : lines[1])));
    }

    public byte[] seal(MasterKey master, String keyId, SecureRandom random) {
        return master.encrypt(keyId, former.entries().isEmpty() ? secret : secret + "\n" + former.text(), random);
    }

    @Override
    public String toString() {
        return "KeySecret[" + former + "]";
    }
}
