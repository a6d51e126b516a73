package dev.penstock.broker.sources;

import dev.penstock.broker.config.DatabaseUrl;
import dev.penstock.broker.config.NumberWords;
import dev.penstock.broker.config.SourceSettings;
import dev.penstock.broker.keys.MasterKey;
import dev.penstock.broker.ports.CommandExecutor;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.postgres.Removal.Kept;
import dev.penstock.replicator.setup.SetupProblem;
import dev.penstock.replicator.setup.SourcePreflight;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.TableName;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/**
 * Adds, pauses and removes sources while the cluster runs. Thread-safe; works on a ready leader only, as all commands
 * do. A password is encrypted before it enters a command. Reads the store; databases are asked on threads of its own.
 * Futures complete exceptionally with {@link Refused} only.
 */
public final class SourceService implements AutoCloseable {

    /**
     * Concurrent checks of databases, each of which may wait for one that does not respond; only operators cause them.
     */
    private static final int THREADS = 2;

    private static final int MAX_WAITING = 16;
    private static final int MAX_SLOT_LENGTH = 63;
    private static final String DEFAULT_NAME = "penstock";

    /** Syntax without a path, so that only files from {@code node.secrets_dir} can be sent to a database. */
    private static final String FILE_NAME = "[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}";

    /**
     * Source to add, as described by an operator.
     *
     * @param slot adopted if it exists; by default a new one, named after the source
     * @param tables tables for the publication, which is created if it is missing
     * @param password not encrypted: never printed
     * @param passwordFile name of a file that each node has in its {@code node.secrets_dir}
     */
    public record Described(
            String name,
            String url,
            Optional<String> slot,
            Optional<String> publication,
            List<String> tables,
            NumberWords numbers,
            Optional<String> password,
            Optional<String> passwordFile) {

        @Override
        public String toString() {
            return "Described[" + name + "]";
        }
    }

    /**
     * @param existed true if the source existed, and was changed
     * @param warnings what the operator may not expect
     */
    public record Added(long logIndex, boolean existed, List<String> warnings) {}

    /** @param detail what stays in the database and why, one line each */
    public record Removed(
            long logIndex,
            String slot,
            boolean slotDropped,
            String publication,
            boolean publicationDropped,
            String detail) {}

    /** @param adopts true if the source takes over a slot that exists */
    private record Checked(boolean adopts, List<String> warnings) {}

    /** @param known false if the publication never had the table, as far as the log knows */
    public record Forgotten(long logIndex, boolean known) {}

    private final ClusterSources sources;
    private final CommandExecutor commands;
    private final Optional<MasterKey> masterKey;
    private final Databases databases;
    private final Supplier<CompletableFuture<Void>> followed;
    /** Names of the slots of sources that are being added, each with its source: the checks see only finished ones. */
    private final Map<String, String> claimedSlots = new ConcurrentHashMap<>();

    private final SecureRandom random = new SecureRandom();
    private final ThreadPoolExecutor threads = new ThreadPoolExecutor(
            THREADS, THREADS, 30, TimeUnit.SECONDS, new ArrayBlockingQueue<>(MAX_WAITING), task -> {
                Thread thread = new Thread(task, "penstock-source-admin");
                thread.setDaemon(true);
                return thread;
            });

    /** @param followed completes when the leader's replicators match the log */
    public SourceService(
            ClusterSources sources,
            CommandExecutor commands,
            Optional<MasterKey> masterKey,
            Databases databases,
            Supplier<CompletableFuture<Void>> followed) {
        this.sources = sources;
        this.commands = commands;
        this.masterKey = masterKey;
        this.databases = databases;
        this.followed = followed;
        threads.allowCoreThreadTimeOut(true);
    }

    /** Checks the database first: a source that cannot be read is not added. */
    public CompletableFuture<Added> add(Described source) {
        return onThread(() -> {
                    refuseConfigured(source.name(), "changed");
                    SourceSetup setup = setup(source);
                    if (!claimedSlots
                            .computeIfAbsent(setup.slot(), slot -> source.name())
                            .equals(source.name())) {
                        throw conflict("another source with a slot '" + setup.slot() + "' is being added; try again");
                    }
                    return setup;
                })
                .thenCompose(setup -> onThread(() -> check(source, setup))
                        .thenCompose(checked -> put(source.name(), setup, checked))
                        .whenComplete((added, failure) -> claimedSlots.remove(setup.slot(), source.name())))
                .thenCompose(this::followed);
    }

    private Checked check(Described source, SourceSetup setup) {
        boolean ownsSlot = sources.ownsSlot(source.name());
        SourceConfig config = sources.configOf(new AddedSource(source.name(), 0, setup))
                .withAdoption(!ownsSlot && source.slot().isPresent());
        SourcePreflight.Result result = databases.check(config);
        if (!result.problems().isEmpty()) {
            throw conflict(result.problems().stream().map(SetupProblem::detail).collect(Collectors.joining("\n")));
        }
        // Another source may have adopted the slot while this one was removed.
        if (!ownsSlot || sources.find(source.name()).isEmpty()) {
            new OtherSources(config, sources, databases).usingSlot().ifPresent(user -> {
                throw conflict("slot '" + setup.slot() + "' is not free, because " + user
                        + "; each source needs a slot of its own");
            });
        }
        // Asked again, because a source whose addition is repeated may have created its slot during the check.
        if (!result.slotExists() || sources.ownsSlot(source.name())) {
            return new Checked(false, result.warnings());
        }
        if (!config.adoptsSlot()) {
            throw conflict("slot '" + setup.slot() + "' exists already, and this source did not create it: to adopt"
                    + " it, name it with --slot or in 'slot'; otherwise name another slot");
        }
        List<String> warnings = new ArrayList<>(result.warnings());
        warnings.add("slot '" + setup.slot() + "' exists and is adopted: the stream begins with the changes that it"
                + " holds, and nobody else may read it from now on");
        return new Checked(true, warnings);
    }

    /** The intent makes an adopted slot the source's own, for every later leader too. */
    private CompletableFuture<Added> put(String name, SourceSetup setup, Checked checked) {
        CompletableFuture<Added> stored = commands.execute(
                new Command.PutSource(name, setup),
                (index, reply) -> new Added(
                        index,
                        CommandExecutor.expect(Reply.SourcesChanged.class, reply)
                                .existed(),
                        checked.warnings()));
        if (!checked.adopts()) {
            return stored;
        }
        Command intent = new Command.SourceIntent(name, setup.database(), setup.slot(), setup.publication());
        return stored.thenCompose(added -> commands.execute(intent, (index, reply) -> {
            CommandExecutor.expect(Reply.SourceOpened.class, reply);
            return new Added(index, added.existed(), added.warnings());
        }));
    }

    /** Completes with the command's Raft index, once the source is no longer read, or is read again. */
    public CompletableFuture<Long> pause(String name, boolean paused) {
        return onThread(() -> known(name)).thenCompose(source -> execute(new Command.PauseSource(name, paused)));
    }

    /**
     * The stream stays, and can be read.
     *
     * @param drop takes slot and publication out of the database too, unless somebody else may use them; if that fails
     *     the source stays, paused
     */
    public CompletableFuture<Removed> remove(String name, boolean drop) {
        return onThread(() -> {
                    refuseConfigured(name, "removed");
                    return known(name).config();
                })
                .thenCompose(source -> (drop ? dropped(source) : onThread(() -> left(source)))
                        .thenCompose(kept -> execute(new Command.RemoveSource(name))
                                .thenApply(index -> removed(index, source, kept))));
    }

    /** Pauses the source first: a reader without its slot would record a gap. */
    private CompletableFuture<Kept> dropped(SourceConfig source) {
        return execute(new Command.PauseSource(source.name(), true))
                .thenCompose(paused -> onThread(() -> {
                    OtherSources others = new OtherSources(source, sources, databases);
                    Kept kept = new Kept(whyNotOwnSlot(source, others), others.usingPublication());
                    try {
                        return databases.drop(source, kept, others.unrelatedSlots());
                    } catch (NotAccepted e) {
                        throw conflict(e.getMessage()
                                + "; the source is paused, and was not removed: fix this and repeat, or"
                                + " remove the source without dropping anything");
                    }
                }));
    }

    private Kept left(SourceConfig source) {
        String notAsked = "dropping it was not asked for";
        String slot = whyNotOwnSlot(source, new OtherSources(source, sources, databases))
                .orElse(notAsked + ". It keeps WAL: add the source again and it goes on from there, or run SELECT"
                        + " pg_drop_replication_slot('" + source.slot() + "')");
        return new Kept(Optional.of(slot), Optional.of(notAsked));
    }

    private Optional<String> whyNotOwnSlot(SourceConfig source, OtherSources others) {
        return others.usingSlot()
                .or(() -> sources.ownsSlot(source.name())
                        ? Optional.empty()
                        : Optional.of("this source has neither created nor adopted a slot. If it exists and nobody"
                                + " needs it, run SELECT pg_drop_replication_slot('" + source.slot() + "')"));
    }

    private static Removed removed(long logIndex, SourceConfig source, Kept kept) {
        List<String> lines = new ArrayList<>();
        kept.slot().ifPresent(why -> lines.add("slot '" + source.slot() + "' stays, because " + why));
        kept.publication()
                .ifPresent(why -> lines.add("publication '" + source.publication() + "' stays, because " + why));
        return new Removed(
                logIndex,
                source.slot(),
                kept.slot().isEmpty(),
                source.publication(),
                kept.publication().isEmpty(),
                String.join("\n", lines));
    }

    /** Confirms that a table was removed from the publication on purpose, so that it is no longer reported. */
    public CompletableFuture<Forgotten> forget(String name, TableName table) {
        return onThread(() -> sources.tables(name).orElseThrow(() -> unknown(name)))
                .thenCompose(known -> {
                    List<String> others = known.tables().stream()
                            .filter(one -> !one.equals(table.text()))
                            .toList();
                    return commands.execute(new Command.SourceTables(known.streamId(), others), (index, reply) -> {
                        CommandExecutor.expect(Reply.Done.class, reply);
                        return new Forgotten(
                                index, others.size() < known.tables().size());
                    });
                });
    }

    private CompletableFuture<Long> execute(Command command) {
        return commands.execute(command, (index, reply) -> {
                    CommandExecutor.expect(Reply.SourcesChanged.class, reply);
                    return index;
                })
                .thenCompose(this::followed);
    }

    private <T> CompletableFuture<T> followed(T response) {
        return followed.get().thenApply(done -> response);
    }

    private <T> CompletableFuture<T> onThread(Supplier<T> work) {
        try {
            return CompletableFuture.supplyAsync(work, threads);
        } catch (RejectedExecutionException e) {
            return CompletableFuture.failedFuture(
                    new Refused(ErrorCode.OVERLOADED, "too many changes of sources wait for their databases"));
        }
    }

    private ClusterSources.ConfiguredSource known(String name) {
        return sources.find(name).orElseThrow(() -> unknown(name));
    }

    private static Refused unknown(String name) {
        return new Refused(ErrorCode.UNKNOWN_STREAM, "expected a source that is read, but there is no '" + name + "'");
    }

    private void refuseConfigured(String name, String what) {
        if (sources.isConfigured(name)) {
            throw conflict(
                    "the source '" + name + "' stands in each node's penstock.yaml, which would bring it back at the"
                            + " next start: it can be " + what + " only there; here it can be paused");
        }
    }

    private SourceSetup setup(Described source) {
        DatabaseUrl url;
        try {
            url = DatabaseUrl.parse(source.url());
        } catch (IllegalArgumentException e) {
            throw invalid("expected postgresql://user@host:port/database as 'url', but " + e.getMessage());
        }
        String ownSlot =
                DEFAULT_NAME + "_" + source.name().toLowerCase(Locale.ROOT).replace('-', '_');
        String slot = source.slot().orElse(ownSlot.substring(0, Math.min(ownSlot.length(), MAX_SLOT_LENGTH)));
        String publication = source.publication().orElse(DEFAULT_NAME);
        require(slot, SourceSettings.SLOT, SourceSettings.SLOT_IN_WORDS, "slot");
        require(publication, SourceSettings.PUBLICATION, SourceSettings.PUBLICATION_IN_WORDS, "publication");
        source.tables().forEach(table -> require(table, SourceSettings.TABLE, SourceSettings.TABLE_IN_WORDS, "tables"));
        require(source.numbers().numeric(), SourceSettings.NUMERIC, SourceSettings.NUMERIC_IN_WORDS, "numeric");
        require(source.numbers().bigint(), SourceSettings.BIGINT, SourceSettings.BIGINT_IN_WORDS, "bigint");
        if (!source.numbers().isUsual() && !sources.hasFeatureLevel(NumberWords.FEATURE_LEVEL)) {
            throw conflict("'bigint' can be chosen when the upgrade of the cluster is finished: a node of the version"
                    + " before does not know it");
        }
        source.passwordFile()
                .ifPresent(file -> require(
                        file, FILE_NAME, "the name of a file in each node's node.secrets_dir", "password_file"));
        if (source.password().isPresent() && source.passwordFile().isPresent()) {
            throw invalid("expected 'password' or 'password_file', but got both");
        }
        return new SourceSetup(
                source.url(),
                url.database(),
                slot,
                publication,
                source.tables(),
                source.numbers().text(),
                source.passwordFile().orElse(""),
                source.password()
                        .map(password -> encrypted(source.name(), password))
                        .orElse(new byte[0]));
    }

    private byte[] encrypted(String source, String password) {
        return masterKey
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the leader has no master key to encrypt the password with; configure the same cluster.master_key on"
                                + " all nodes and restart them one by one, or name a 'password_file'"))
                .encryptPassword(source, password, random);
    }

    private static void require(String text, String pattern, String inWords, String member) {
        if (!text.matches(pattern)) {
            throw invalid("expected " + inWords + " in '" + member + "'");
        }
    }

    private static Refused invalid(String detail) {
        return new Refused(ErrorCode.INVALID_REQUEST, detail);
    }

    private static Refused conflict(String detail) {
        return new Refused(ErrorCode.SOURCE_CONFLICT, detail);
    }

    @Override
    public void close() {
        threads.shutdownNow();
    }
}
