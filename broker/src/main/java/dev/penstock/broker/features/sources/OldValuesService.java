package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.broker.features.sources.SourceDoctor.Account;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.postgres.publication.IdentityChange;
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Changes which tables of a source have old values, in its definition and in its database. It runs only the guard's statements.
 * Thread-safe. Its methods that return no future block. All fail with {@link Refused} only.
 */
public final class OldValuesService implements AutoCloseable {

    private static final Logger LOG = LoggerFactory.getLogger(OldValuesService.class);
    private static final int THREADS = 2;

    /** Changes the stored definition of a source. */
    interface Definitions {
        CompletableFuture<Long> define(String source, SourceDefinition removed, SourceDefinition added);
    }

    /** @param as the role that runs the statements in place of the source's */
    public record Request(String source, List<String> tables, Optional<Account> as, boolean dryRun) {}

    private final ClusterSources sources;
    private final SourceSetups setups;
    private final Databases databases;
    private final Definitions definitions;
    private final DatabaseThreads threads = new DatabaseThreads("penstock-old-values", THREADS);

    /** By source. Without it, {@link #keep} could act on a definition that a removal has just replaced. */
    private final Map<String, Object> locks = new ConcurrentHashMap<>();

    OldValuesService(ClusterSources sources, SourceSetups setups, Databases databases, Definitions definitions) {
        this.sources = sources;
        this.setups = setups;
        this.databases = databases;
        this.definitions = definitions;
    }

    /** Returns the names and patterns in the definition; none for a source that does not exist. */
    public List<String> tablesOf(String source) {
        return sources.find(source).map(found -> found.definition().oldValues()).orElse(List.of());
    }

    /** Returns false during an upgrade from a release without definitions. */
    public boolean canStore() {
        return sources.supports(Feature.SOURCE_DEFINITIONS);
    }

    /** Gives the tables and their partitions REPLICA IDENTITY FULL, all or none, and then adds them to the definition. */
    public CompletableFuture<IdentityChange> add(Request request) {
        return threads.run(() -> {
            SourceSetups.checkTables(request.tables);
            SourceConfig source = sources.named(request.source).config();
            IdentityChange change = withoutObstacles(() -> databases.fullIdentity(source, request.tables));
            if (!request.dryRun) {
                run(source, change.all(), request.as);
                store(request.source, request.tables);
            }
            return change;
        });
    }

    /**
     * Takes the tables out of the definition, and then gives them the default replica identity where that is safe.
     *
     * @param renamed the present names of tables, by their names in the definition
     * @param check may refuse the removal of the tables that would lose their old values
     */
    public CompletableFuture<IdentityChange> remove(
            Request request, Map<String, String> renamed, Consumer<List<String>> check) {
        return threads.run(() -> {
            SourceSetups.checkTables(request.tables);
            SourceConfig source = sources.named(request.source).config();
            List<String> asked = normalized(request.tables);
            List<String> stored = tablesOf(request.source);
            List<String> removed = stored.stream()
                    .filter(entry -> asked.contains(entry) || asked.contains(renamed.getOrDefault(entry, entry)))
                    .toList();
            List<String> remaining =
                    stored.stream().filter(entry -> !removed.contains(entry)).toList();
            synchronized (lock(request.source)) {
                IdentityChange change = withoutObstacles(() -> databases.defaultIdentity(source, asked, remaining));
                check.accept(change.tables().entrySet().stream()
                        .filter(table -> !table.getValue().statements().isEmpty())
                        .map(Map.Entry::getKey)
                        .toList());
                if (!request.dryRun) {
                    if (!removed.isEmpty()) {
                        CommandExecutor.await(definitions.define(
                                request.source, SourceDefinition.ofOldValues(removed), SourceDefinition.EMPTY));
                    }
                    run(source, change.all(), request.as);
                }
                return change;
            }
        });
    }

    /** Returns what it takes for tables of a source that may not be added yet. */
    public IdentityChange plan(NewSource source, List<String> tables) {
        return asked(() -> databases.fullIdentity(setups.configOf(source), tables));
    }

    /** Runs what is safe and allowed of the {@link #plan}. Once the tables are stored, an alert names the others. */
    public void alter(NewSource source, List<String> tables) {
        run(setups.configOf(source), plan(source, tables).runnable(), Optional.empty());
    }

    /** Adds tables to the definition, unless the cluster cannot store one yet. */
    public void store(String source, List<String> tables) {
        List<String> added = normalized(tables);
        if (canStore() && !tablesOf(source).containsAll(added)) {
            CommandExecutor.await(
                    definitions.define(source, SourceDefinition.EMPTY, SourceDefinition.ofOldValues(added)));
        }
    }

    /** Sets or takes back REPLICA IDENTITY FULL of single tables and partitions, as the definition and the guard say now. */
    FixResult keep(String source, List<String> tables) {
        synchronized (lock(source)) {
            return asked(() -> databases.keepIdentities(sources.named(source).config(), tables));
        }
    }

    private Object lock(String source) {
        return locks.computeIfAbsent(source, _ -> new Object());
    }

    private static List<String> normalized(List<String> tables) {
        return tables.stream().map(TablePattern::normalized).distinct().toList();
    }

    private static IdentityChange withoutObstacles(Supplier<IdentityChange> database) {
        IdentityChange change = asked(database);
        List<String> obstacles = change.all().obstacles();
        if (!obstacles.isEmpty()) {
            throw new Refused(ErrorCode.SOURCE_CONFLICT, String.join("\n", obstacles));
        }
        return change;
    }

    private static <T> T asked(Supplier<T> database) {
        try {
            return database.get();
        } catch (NotAccepted failure) {
            throw new Refused(ErrorCode.SOURCE_UNAVAILABLE, failure.failure());
        }
    }

    private void run(SourceConfig source, IdentityAdvice advice, Optional<Account> as) {
        if (advice.statements().isEmpty()) {
            return;
        }
        FixResult result = databases.apply(
                as.map(account -> source.withAccount(source.jdbcUrl(), account.user(), account::password))
                        .orElse(source),
                List.of("BEGIN; " + advice.sql() + "; COMMIT"));
        if (!result.refused().isEmpty()) {
            String detail = result.refused().getFirst().detail();
            throw (as.isEmpty() && advice.needsOwner()) || OwnerAdvice.isNeededFor(detail)
                    ? OwnerAdvice.refusal("the owner of the tables", advice.statements(), detail)
                    : new Refused(ErrorCode.SOURCE_CONFLICT, detail + "; the statements were " + advice.sql());
        }
        LOG.info("Source {}: ran {} on request", source.name(), advice.sql());
    }

    @Override
    public void close() {
        threads.close();
    }
}
