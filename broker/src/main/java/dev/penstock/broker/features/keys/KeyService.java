package dev.penstock.broker.features.keys;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.CommandSubmitter;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.FormerSecrets;
import dev.penstock.base.secrets.FormerSecrets.By;
import dev.penstock.base.secrets.KeySecret;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.storage.command.KeyCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ApiKeyState;
import dev.penstock.storage.model.Feature;
import java.security.SecureRandom;
import java.util.Base64;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Creates, rotates and revokes replicated keys. Thread-safe; on a ready leader only. Secrets are created and encrypted
 * here, before the command, and leave the node only in the response. Futures complete exceptionally with {@link
 * Refused} only.
 */
public final class KeyService {

    /** Enough time to give the new secret to all clients within a working day. */
    public static final long DEFAULT_OVERLAP_MILLIS = 12 * 3_600_000L;

    /** 256 bits. */
    private static final int SECRET_BYTES = 32;

    private static final int ID_BYTES = 9;
    private static final String SECRET = "secret";

    /**
     * New secret, returned only once.
     *
     * @param previousMillis time for which the old secret stays valid; 0 if there is none
     */
    public record Issued(long logIndex, String id, String secret, List<String> scopes, long previousMillis) {
        public Issued {
            scopes = List.copyOf(scopes);
        }

        @Override
        public String toString() {
            return "Issued[" + id + ", scopes " + scopes + "]";
        }
    }

    /** @param previousMillis time for which the old secret stays valid; 0 if there is none */
    public record Listed(ApiKeyState key, long previousMillis) {}

    private final AppliedState state;
    private final CommandExecutor commands;
    private final Optional<MasterKey> masterKey;
    private final Set<String> configured;
    private final SecureRandom random = new SecureRandom();

    /** @param configured ids of the keys in this node's configuration, which no replicated key can have */
    public KeyService(
            CommandSubmitter submitter,
            LeaderView leader,
            AppliedState state,
            Optional<MasterKey> masterKey,
            Set<String> configured) {
        this.state = state;
        this.commands = new CommandExecutor(submitter, leader);
        this.masterKey = masterKey;
        this.configured = Set.copyOf(configured);
    }

    /** @param id empty = a random id */
    public CompletableFuture<Issued> create(Optional<String> id, List<String> scopes) {
        String chosen = id.orElseGet(this::newId);
        try {
            if (configured.contains(chosen)) {
                throw new Refused(
                        ErrorCode.KEY_EXISTS, "expected an id that no key has, but '" + chosen + "' is configured");
            }
            return issue(chosen, KeyCommand.PutKey.NEW, FormerSecrets.NONE, scopes, 0);
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /** Creates or changes a key with a supplied secret. If that is a new one, the present one stays valid for the default overlap. */
    public CompletableFuture<Issued> put(String id, String secret, List<String> scopes) {
        try {
            refuseConfigured(id);
            ApiKeyState key = find(id).orElse(null);
            if (key == null) {
                return store(id, KeyCommand.PutKey.NEW, new KeySecret(secret, FormerSecrets.NONE), scopes, 0);
            }
            checkSecret(id, secret);
            return isSecret(id, key.secret(), secret)
                    ? store(id, key.revision(), secret, key.secret(), scopes, 0)
                    : store(
                            id,
                            key.revision(),
                            new KeySecret(secret, replacing(key, By.FILE)),
                            scopes,
                            DEFAULT_OVERLAP_MILLIS);
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /** Throws {@link Refused} if {@link #put} would bring back a secret that was rotated away, or end one that is still valid. */
    public void checkSecret(String id, String secret) {
        ApiKeyState key = find(id).orElse(null);
        if (key == null || isSecret(id, key.secret(), secret)) {
            return;
        }
        boolean overlaps = listed(key).previousMillis() > 0;
        boolean isValid = overlaps && isSecret(id, key.previousSecret(), secret);
        if (former(key).forbids(SECRET, secret, !isValid)) {
            throw new Refused(
                    ErrorCode.KEY_CHANGED,
                    "give the file the present secret of the key '" + id
                            + "', or take 'secret' out of it, which keeps the present one."
                            + " The file has a secret that was rotated away");
        }
        if (overlaps && !isValid) {
            throw new Refused(
                    ErrorCode.KEY_CHANGED,
                    "this change would end the old secret of the key '" + id
                            + "', which programs may still use. If none does, run `penstock keys revoke " + id
                            + " --previous` first, or else wait until the overlap has ended");
        }
    }

    private boolean isSecret(String id, byte[] stored, String secret) {
        return open(id, stored).map(KeySecret::secret).equals(Optional.of(secret));
    }

    private Optional<KeySecret> open(String id, byte[] stored) {
        return masterKey.flatMap(master -> KeySecret.open(master, id, stored));
    }

    private FormerSecrets former(ApiKeyState key) {
        return open(key.id(), key.secret())
                .map(KeySecret::former)
                .orElse(FormerSecrets.NONE)
                .withPrevious(SECRET, open(key.id(), key.previousSecret()).map(KeySecret::secret));
    }

    /** Returns the former secrets with the present one. During an upgrade there are none, because an older node would take them for a part of the secret. */
    private FormerSecrets replacing(ApiKeyState key, By by) {
        return open(key.id(), key.secret())
                .filter(present -> state.supports(Feature.SEALED_FIELDS))
                .map(present -> former(key).plus(SECRET, present.secret(), by))
                .orElse(FormerSecrets.NONE);
    }

    public boolean isConfigured(String id) {
        return configured.contains(id);
    }

    /**
     * Creates a new secret for the key. The old one stays valid for {@code overlapMillis} of log time. A key has at most two secrets, so
     * during an overlap only a rotation without one is possible, which ends both on purpose.
     */
    public CompletableFuture<Issued> rotate(String id, long overlapMillis) {
        try {
            ApiKeyState key = known(id);
            if (key.revoked()) {
                throw new Refused(ErrorCode.KEY_REVOKED, "the key '" + id + "' is revoked; create another");
            }
            if (overlapMillis > 0 && listed(key).previousMillis() > 0) {
                throw new Refused(
                        ErrorCode.KEY_CHANGED,
                        "the key '" + id
                                + "' was rotated already, and another rotation would end its old secret, which programs may still use."
                                + " If none does, run `penstock keys revoke " + id
                                + " --previous` first. If you have lost the new secret, create another key, and give it to the programs before the overlap ends");
            }
            return issue(id, key.revision(), replacing(key, By.COMMAND), key.scopes(), overlapMillis);
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
    }

    /**
     * Completes with the command's Raft index.
     *
     * @param previousOnly true to revoke only the old secret after a rotation
     */
    public CompletableFuture<Long> revoke(String id, boolean previousOnly) {
        try {
            refuseConfigured(id);
        } catch (Refused refused) {
            return CompletableFuture.failedFuture(refused);
        }
        return commands.execute(new KeyCommand.RevokeKey(id, previousOnly), (index, reply) -> {
            CommandExecutor.expect(Reply.KeyChanged.class, reply);
            return index;
        });
    }

    /** All replicated keys by id, including revoked ones. Reads the store. */
    public List<Listed> list() {
        try (MachineView view = state.openView()) {
            return view.apiKeys().stream().map(this::listed).toList();
        }
    }

    private Listed listed(ApiKeyState key) {
        boolean hasPrevious = key.previousSecret().length > 0;
        long left = hasPrevious ? Math.max(0, key.previousUntilMillis() - state.logTimeMillis()) : 0;
        return new Listed(key, left);
    }

    private CompletableFuture<Issued> issue(
            String id, long revision, FormerSecrets former, List<String> scopes, long overlapMillis) {
        byte[] drawn = new byte[SECRET_BYTES];
        random.nextBytes(drawn);
        String secret = Base64.getUrlEncoder().withoutPadding().encodeToString(drawn);
        return store(id, revision, new KeySecret(secret, former), scopes, overlapMillis);
    }

    private CompletableFuture<Issued> store(
            String id, long revision, KeySecret secret, List<String> scopes, long overlapMillis) {
        return store(id, revision, secret.secret(), secret.seal(usableMasterKey(), id, random), scopes, overlapMillis);
    }

    private CompletableFuture<Issued> store(
            String id, long revision, String secret, byte[] encrypted, List<String> scopes, long overlapMillis) {
        return commands.execute(
                new KeyCommand.PutKey(id, revision, encrypted, scopes, overlapMillis), (index, reply) -> {
                    CommandExecutor.expect(Reply.KeyChanged.class, reply);
                    return new Issued(index, id, secret, scopes, revision == KeyCommand.PutKey.NEW ? 0 : overlapMillis);
                });
    }

    /** Refuses a master key that cannot decrypt the existing keys: with two master keys, no node could use all keys. */
    private MasterKey usableMasterKey() {
        MasterKey master = masterKey.orElseThrow(() -> new Refused(
                ErrorCode.MASTER_KEY,
                "the leader has no master key to encrypt secrets with; configure the same cluster.master_key on all nodes"
                        + " and restart them one by one"));
        try (MachineView view = state.openView()) {
            for (ApiKeyState key : view.apiKeys()) {
                if (!key.revoked() && !master.fits(key.secret())) {
                    throw new Refused(
                            ErrorCode.MASTER_KEY,
                            "the key '" + key.id() + "' is encrypted with the master key with fingerprint "
                                    + MasterKey.fingerprintOf(key.secret()) + ", but the leader's has "
                                    + master.fingerprint() + "; give all nodes the same cluster.master_key");
                }
            }
        }
        return master;
    }

    private ApiKeyState known(String id) {
        refuseConfigured(id);
        return find(id).orElseThrow(
                        () -> new Refused(ErrorCode.UNKNOWN_KEY, "expected a known key, but there is no '" + id + "'"));
    }

    private Optional<ApiKeyState> find(String id) {
        try (MachineView view = state.openView()) {
            return view.apiKeys().stream().filter(key -> key.id().equals(id)).findFirst();
        }
    }

    private void refuseConfigured(String id) {
        if (configured.contains(id)) {
            throw new Refused(
                    ErrorCode.INVALID_REQUEST,
                    "the key '" + id + "' stands in the nodes' configuration: change it there, and restart them");
        }
    }

    private String newId() {
        byte[] drawn = new byte[ID_BYTES];
        random.nextBytes(drawn);
        return "PK" + HexFormat.of().formatHex(drawn).toUpperCase(Locale.ROOT);
    }
}
