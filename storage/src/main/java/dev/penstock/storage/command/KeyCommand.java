package dev.penstock.storage.command;

import java.util.List;

/** Commands that create, rotate and revoke the keys of the HTTP API. */
public sealed interface KeyCommand extends Command {

    /**
     * Creates a key (revision {@link #NEW}; refused if the id exists), or gives the key of that revision a new secret
     * and scopes.
     * Repeated: refused, because the id exists or the revision has changed. Nobody then knows the secret: the client
     * revokes or rotates the key.
     *
     * @param secret encrypted by the proposing node
     * @param overlapMillis how long the previous secret stays valid; 0 = void at once
     */
    record PutKey(String id, long revision, byte[] secret, List<String> scopes, long overlapMillis)
            implements KeyCommand {
        public static final long NEW = -1;

        public PutKey {
            scopes = List.copyOf(scopes);
        }

        @Override
        public String toString() {
            return "PutKey[" + id + ", revision " + revision + ", scopes " + scopes + "]";
        }
    }

    /**
     * Revokes a key for ever; its secrets leave the state.
     * Repeated: changes nothing.
     *
     * @param previousOnly revokes only the secret before the last rotation
     */
    record RevokeKey(String id, boolean previousOnly) implements KeyCommand {}
}
