package dev.penstock.broker.features.sources;

import static dev.penstock.broker.features.sources.SourceAdmission.asked;
import static dev.penstock.broker.features.sources.SourceAdmission.conflict;

import dev.penstock.base.alerts.Words;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.Refused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.feed.CaptureFilter;
import dev.penstock.replicator.feed.CatalogView;
import dev.penstock.replicator.feed.TableShape;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TablePattern;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.Stream;

/** Adds tables to a source that exists, and takes them from it. Thread-safe. Futures complete exceptionally with {@link Refused} only. */
public final class NamedTables {

    /** The state machine stores no more tables in the setup of a source. */
    private static final int MAX_OWN_TABLES = 1_000;

    /** @param known false if the publication never had the table, as far as the log knows */
    public record Forgotten(long logIndex, boolean known) {}

    private final SourceService service;
    private final ClusterSources sources;
    private final SourceSetups setups;
    private final Databases databases;
    private final CommandExecutor commands;
    private final DatabaseThreads threads;

    NamedTables(
            SourceService service,
            ClusterSources sources,
            SourceSetups setups,
            Databases databases,
            CommandExecutor commands,
            DatabaseThreads threads) {
        this.service = service;
        this.sources = sources;
        this.setups = setups;
        this.databases = databases;
        this.commands = commands;
        this.threads = threads;
    }

    /**
     * Names and publishes tables, and completes with the statements that this took. The names stay if the role may not run them, so that it is
     * enough for the owner to do that. An added source remembers patterns, to report later tables.
     */
    public CompletableFuture<List<String>> add(String name, List<String> tables, Optional<SourceDoctor.Account> as) {
        return threads.run(() -> service.doctor().publishing(sources.named(name).config(), tables))
                .thenCompose(statements -> addNames(name, tables)
                        .thenCompose(named -> service.doctor().publish(name, tables, statements, as)))
                .thenCompose(applied -> threads.run(() -> setups.withPatterns(name, tables))
                        .thenCompose(change -> change.map(
                                        wanted -> service.store(wanted).thenCompose(service::followed))
                                .orElseGet(() -> CompletableFuture.completedFuture(null)))
                        .thenApply(stored -> applied));
    }

    /** Adds tables to the definition of a source, unless it stores its whole publication. */
    public CompletableFuture<?> addNames(String name, List<String> tables) {
        return threads.run(() -> {
                    SourceConfig source = sources.named(name).config();
                    List<String> named = source.capture().get().tables();
                    List<String> added = tables.stream()
                            .map(TablePattern::normalized)
                            .filter(table -> !named.isEmpty() && !named.contains(table))
                            .toList();
                    DefinitionChange change = DefinitionChange.adding(SourceDefinition.ofTables(added));
                    if (!added.isEmpty()) {
                        new SourceAdmission(sources, databases).requireTables(sources.capturing(source, change));
                    }
                    return change;
                })
                .thenCompose(change -> service.define(name, change));
    }

    /** Makes the checks of {@link #add} and completes with its statements, but changes nothing. */
    public CompletableFuture<List<String>> preview(String name, List<String> tables) {
        return threads.run(
                () -> service.doctor().publish(sources.named(name).config(), tables, Optional.empty(), true));
    }

    /** Completes with what a source stores beyond its own list, by the names that the tables have today. */
    public CompletableFuture<List<String>> beyondOwnList(String name) {
        return threads.run(() -> {
            SourceConfig source = sources.named(name).config();
            if (source.tables().isEmpty()) {
                return List.of();
            }
            CaptureFilter filter = source.capture().get();
            List<String> patterns = new TableFilter(filter.definition().addedTables())
                    .patterns().stream().map(TablePattern::text).toList();
            TableFilter covered = new TableFilter(
                    Stream.concat(source.tables().stream(), patterns.stream()).toList());
            Stream<String> others = filter.topmost(asked(() -> databases.published(source))).stream()
                    .map(TableShape::name)
                    .filter(table -> !covered.wants(table))
                    .map(TableName::exactText);
            return Stream.concat(patterns.stream(), others).sorted().toList();
        });
    }

    /**
     * Confirms that the source is to lack a table, so that it is neither stored nor reported.
     *
     * @param consumers returns the consumers that name one of some tables
     */
    public CompletableFuture<Forgotten> forget(
            String name, TableName table, Function<List<TableName>, List<String>> consumers) {
        return threads.run(() -> {
                    if (sources.tables(name).isEmpty()) {
                        throw ClusterSources.unknown(name);
                    }
                    return sources.find(name).map(ClusterSources.ConfiguredSource::config);
                })
                .thenCompose(source -> source.map(config -> leaveOut(config, table, consumers))
                        .orElseGet(() -> CompletableFuture.completedFuture(false)))
                .thenCompose(isUnnamed -> stopReporting(name, table, isUnnamed));
    }

    /** Completes with true if the publication has the table, which the source does not name by then. */
    private CompletableFuture<Boolean> leaveOut(
            SourceConfig source, TableName table, Function<List<TableName>, List<String>> consumers) {
        return threads.run(() -> asked(() -> databases.published(source))).thenCompose(view -> {
            TableShape found = view.table(table).orElse(null);
            if (found == null || !view.sends(found)) {
                return CompletableFuture.completedFuture(
                        found != null && found.membership().isUnnamed());
            }
            return threads.run(() -> checked(source, found, view, consumers))
                    .thenCompose(removal -> remove(source, removal))
                    .thenApply(_ -> true);
        });
    }

    private TableRemoval checked(
            SourceConfig source,
            TableShape table,
            CatalogView view,
            Function<List<TableName>, List<String>> consumers) {
        TableRemoval removal = TableRemoval.of(table, view, source.capture().get(), source.tables());
        String text = table.name().text();
        if (sources.isConfigured(source.name())
                && (source.tables().isEmpty() || !removal.own().equals(source.tables()))) {
            throw conflict("source.tables in the nodes' penstock.yaml includes " + text
                    + ". List only other tables there, restart the nodes, and run this command again");
        }
        removal.obstacle().ifPresent(entry -> {
            throw conflict(
                    "the source stores " + text + " as a part of " + entry
                            + ". Name the tables that it is to store in the place of that entry, or take the table out of the publication");
        });
        if (removal.own().isEmpty() && removal.added().isEmpty()) {
            throw conflict(text + " is the only table of the source; pause or delete the source instead");
        }
        List<String> readers = Stream.concat(
                        consumers.apply(removal.family()).stream(),
                        sources.documents(source.name()).stream()
                                .filter(one -> one.root()
                                        .all()
                                        .anyMatch(part -> removal.family().contains(part.table())))
                                .map(one -> one.table().text()))
                .toList();
        if (!readers.isEmpty()) {
            throw conflict(text + " is read by " + Words.names(readers)
                    + ", which would get no further changes of it; change or delete these first");
        }
        return removal;
    }

    /** The definition comes first, so that the source never lacks a table that stays. */
    private CompletableFuture<?> remove(SourceConfig source, TableRemoval removal) {
        String name = source.name();
        DefinitionChange change = removal.changeOf(sources.definition(name));
        sources.requireStorable(name, change, "take a table from a source");
        // A source with an empty list would store its whole publication.
        List<String> own = removal.own().isEmpty()
                ? removal.added().stream().limit(MAX_OWN_TABLES).toList()
                : removal.own();
        Optional<AddedSource> wanted = sources.added(name)
                .filter(_ -> !own.equals(source.tables()))
                .map(stored -> SourceSetups.withTables(stored, own));
        return service.define(name, change)
                .thenCompose(_ -> wanted.map(changed -> service.execute(SourceSetups.command(changed)))
                        .orElseGet(() -> CompletableFuture.completedFuture(0L)));
    }

    /** @param isUnnamed true if the publication has the table, and the source does not name it. Such a table is reported while it is not known. */
    private CompletableFuture<Forgotten> stopReporting(String name, TableName table, boolean isUnnamed) {
        return threads.run(() -> sources.tables(name).orElseThrow(() -> ClusterSources.unknown(name)))
                .thenCompose(known -> {
                    List<String> others = Stream.concat(
                                    known.tables().stream().filter(one -> !one.equals(table.text())),
                                    Stream.of(table.text()).filter(_ -> isUnnamed))
                            .toList();
                    return commands.execute(new Command.SourceTables(known.streamId(), others), (index, reply) -> {
                        CommandExecutor.expect(Reply.Done.class, reply);
                        return new Forgotten(
                                index,
                                isUnnamed || others.size() < known.tables().size());
                    });
                });
    }
}
