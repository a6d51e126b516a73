package dev.penstock.broker.http.auth;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.KeySecret;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.ApplyResult;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.ApiKeyState;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Decrypted replicated keys of this node, in memory until one changes. A revoked key is invalid here as soon as the
 * revocation is applied. Thread-safe. The first look-up after a change reads the store, the others read memory.
 */
public final class KeyRing {

    private static final Logger LOG = LoggerFactory.getLogger(KeyRing.class);

    /** Result of a look-up. */
    public sealed interface Found {}

    /** @param secrets current secret, then the old one while it is valid */
    public record Known(String id, List<String> scopes, List<String> secrets) implements Found {
        public Known {
            scopes = List.copyOf(scopes);
            secrets = List.copyOf(secrets);
        }

        @Override
        public String toString() {
            return "Known[" + id + ", scopes " + scopes + "]";
        }
    }

    /** There is no such key, or it is revoked. */
    public record None() implements Found {}

    /** This node cannot decide, for now or at all. */
    public record Undecided(String why) implements Found {}

    private record Kept(Known known, int secretsForEver, long previousUntilMillis) {}

    /**
     * @param change value of {@link #changes} before the keys were read
     * @param closed reasons why keys cannot be decrypted, by id
     * @param problem reason why some keys cannot be decrypted; empty if all can
     */
    private record Ring(
            long change,
            Map<String, Kept> keys,
            Map<String, String> closed,
            Set<String> revoked,
            Optional<String> problem) {}

    /** Time at which an entry was applied here, by both clocks. */
    private record Moment(long logMillis, long nanos) {}

    private final KeyUses uses = new KeyUses();
    private final AppliedState state;
    private final Optional<MasterKey> masterKey;
    private final LongSupplier nanoTime;
    private final AtomicLong changes = new AtomicLong();
    private volatile @Nullable Ring ring;
    private volatile @Nullable Moment lastApplied;

    public KeyRing(AppliedState state, Optional<MasterKey> masterKey, LongSupplier nanoTime) {
        this.state = state;
        this.masterKey = masterKey;
        this.nanoTime = nanoTime;
        state.onApplied(new AppliedState.Listener() {
            @Override
            public void applied(ApplyResult applied) {
                // Revocations first: reading the time may fail while the node starts, and they must count all the same.
                if (applied.replies().stream().anyMatch(Reply.KeyChanged.class::isInstance)) {
                    changes.incrementAndGet();
                }
                lastApplied = new Moment(state.logTimeMillis(), nanoTime.getAsLong());
            }

            @Override
            public void replaced() {
                changes.incrementAndGet();
            }
        });
    }

    public Found find(String id) {
        Ring present;
        try {
            present = current();
        } catch (Refused noState) {
            return new Undecided("the keys of the cluster are not known to this node yet; come again");
        }
        Kept kept = present.keys.get(id);
        if (kept != null) {
            return goodNow(kept);
        }
        if (present.closed.containsKey(id)) {
            return new Undecided("this node cannot open the key; its log says why");
        }
        // A node that has just started may not have applied the creation of the key yet.
        return state.isCaughtUp()
                ? new None()
                : new Undecided("this node is catching up and may not know the key yet; come again");
    }

    /** True if this node knows a key with this id, even a revoked one. */
    public boolean isNamed(String id) {
        try {
            Ring present = current();
            return present.keys.containsKey(id) || present.closed.containsKey(id) || present.revoked.contains(id);
        } catch (Refused noState) {
            return false;
        }
    }

    /** True if this node knows that the key with this id is revoked. */
    boolean isRevoked(String id) {
        try {
            return current().revoked.contains(id);
        } catch (Refused noState) {
            return false;
        }
    }

    private Known goodNow(Kept kept) {
        List<String> secrets = kept.known.secrets();
        boolean previousIsVoid = secrets.size() > kept.secretsForEver && logTimeMillis() >= kept.previousUntilMillis;
        return previousIsVoid
                ? new Known(kept.known.id(), kept.known.scopes(), secrets.subList(0, kept.secretsForEver))
                : kept.known;
    }

    /**
     * Log time now. Estimated on a follower, where it stands still without new entries: old secrets must expire there
     * too.
     */
    private long logTimeMillis() {
        long known = state.logTimeMillis();
        Moment last = lastApplied;
        return last == null
                ? known
                : Math.max(known, last.logMillis + TimeUnit.NANOSECONDS.toMillis(nanoTime.getAsLong() - last.nanos));
    }

    /** Reason why this node cannot use some keys of the cluster; empty if there is none, or it is unknown yet. */
    public Optional<String> problem() {
        try {
            return current().problem;
        } catch (Refused noState) {
            return Optional.empty();
        }
    }

    /** Makes the next look-up read the store, even without a change. */
    void readAgain() {
        changes.incrementAndGet();
    }

    private Ring current() {
        Ring present = ring;
        if (present != null && present.change == changes.get()) {
            return present;
        }
        return load(present == null ? Optional.empty() : present.problem);
    }

    private Ring load(Optional<String> knownProblem) {
        // Read before the view is opened: a change applied meanwhile makes the next look-up read again.
        long change = changes.get();
        Map<String, Kept> keys = new HashMap<>();
        TreeMap<String, String> closed = new TreeMap<>();
        Set<String> revoked = new HashSet<>();
        try (MachineView view = state.openView()) {
            for (ApiKeyState key : view.apiKeys()) {
                if (key.revoked()) {
                    revoked.add(key.id());
                } else {
                    Optional<Kept> opened = open(key);
                    opened.ifPresent(kept -> keys.put(key.id(), kept));
                    if (opened.isEmpty()) {
                        closed.put(key.id(), whyClosed(key));
                    }
                }
            }
        }
        Optional<String> problem = closed.values().stream().findFirst();
        if (problem.isPresent() && !problem.equals(knownProblem)) {
            LOG.error("{} keys of the cluster are of no use on this node: {}", closed.size(), problem.get());
        }
        Ring loaded = new Ring(change, keys, closed, revoked, problem);
        ring = loaded;
        return loaded;
    }

    private Optional<Kept> open(ApiKeyState key) {
        return masterKey.flatMap(master -> KeySecret.open(master, key.id(), key.secret())
                .map(KeySecret::secret)
                .map(secret -> {
                    List<String> secrets = new ArrayList<>(2);
                    secrets.add(secret);
                    KeySecret.open(master, key.id(), key.previousSecret())
                            .map(KeySecret::secret)
                            .ifPresent(secrets::add);
                    return new Kept(new Known(key.id(), key.scopes(), secrets), 1, key.previousUntilMillis());
                }));
    }

    private String whyClosed(ApiKeyState key) {
        String encryptedWith = MasterKey.fingerprintOf(key.secret());
        if (masterKey.isEmpty()) {
            return "the key '" + key.id() + "' is encrypted with the master key with fingerprint " + encryptedWith
                    + ", but this node has no cluster.master_key; give it the one of the other nodes";
        }
        MasterKey own = masterKey.get();
        return own.fits(key.secret())
                ? "the key '" + key.id() + "' is damaged: rotate or revoke it"
                : "the key '" + key.id() + "' is encrypted with the master key with fingerprint " + encryptedWith
                        + ", but this node's cluster.master_key has " + own.fingerprint()
                        + "; all nodes need the same one";
    }

    public KeyUses uses() {
        return uses;
    }
}
