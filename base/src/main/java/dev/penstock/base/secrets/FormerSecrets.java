package dev.penstock.base.secrets;

import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Remembers the latest secrets that were replaced, so that a resource file which still has one does not bring it back. Its text is stored
 * only encrypted, because a weak password could be guessed from its digest. Immutable.
 *
 * @param entries oldest first; each is a digest and a letter for what has replaced the secret
 */
public record FormerSecrets(List<String> entries) {
    public static final FormerSecrets NONE = new FormerSecrets(List.of());

    /** With the longest secret of an API key, this many fit into its row. */
    static final int MAX_ENTRIES = 32;

    /** What has replaced a secret. The letters are stored format. */
    public enum By {
        FILE("f"),
        COMMAND("c");

        private final String letter;

        By(String letter) {
            this.letter = letter;
        }
    }

    public FormerSecrets {
        entries = List.copyOf(entries);
    }

    public static FormerSecrets parse(String text) {
        return text.isEmpty() ? NONE : new FormerSecrets(List.of(text.split(" ", -1)));
    }

    public String text() {
        return String.join(" ", entries);
    }

    /** @param name tells the secrets of one owner apart */
    public FormerSecrets plus(String name, String secret, By by) {
        String digest = digest(name, secret);
        List<String> all = Stream.concat(
                        entries.stream().filter(entry -> !entry.startsWith(digest)), Stream.of(digest + by.letter))
                .toList();
        return new FormerSecrets(all.subList(Math.max(0, all.size() - MAX_ENTRIES), all.size()));
    }

    /** Adds the previous secret of an overlap unless it is known, which it is not if an earlier release has replaced it. */
    public FormerSecrets withPrevious(String name, Optional<String> previous) {
        return previous.filter(secret -> !has(name, secret, By.FILE) && !has(name, secret, By.COMMAND))
                .map(secret -> plus(name, secret, By.FILE))
                .orElse(this);
    }

    /**
     * Returns whether a file must not bring this secret back. A file can undo only what a file has done.
     *
     * @param hasEnded true if the cluster itself has ended the secret, as it does with its own ones after their overlap
     */
    public boolean forbids(String name, String secret, boolean hasEnded) {
        return has(name, secret, By.COMMAND) || (hasEnded && has(name, secret, By.FILE));
    }

    private boolean has(String name, String secret, By by) {
        return entries.contains(digest(name, secret) + by.letter);
    }

    private static String digest(String name, String secret) {
        try {
            byte[] digest =
                    MessageDigest.getInstance("SHA-256").digest((name + ":" + secret).getBytes(StandardCharsets.UTF_8));
            return HexFormat.of().formatHex(digest, 0, 8);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java platform has SHA-256", e);
        }
    }

    @Override
    public String toString() {
        return "FormerSecrets[" + entries.size() + "]";
    }
}
