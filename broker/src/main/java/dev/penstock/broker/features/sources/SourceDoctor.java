package dev.penstock.broker.features.sources;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.Fix;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.feed.BackfillTarget;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.postgres.inspection.ColumnFinder;
import dev.penstock.replicator.postgres.inspection.TableList;
import dev.penstock.replicator.postgres.publication.ColumnList;
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Examines and fixes the database of a source, or of one that is yet to be added. It runs only statements that the doctor
 * has written, never the text of a request. Thread-safe; waits for databases on threads of its own, so that an
 * examination does not delay the pause of a source. Futures complete exceptionally with {@link Refused} only.
 */
public final class SourceDoctor {

    private static final int THREADS = 3;

    /** The database to ask. */
    public sealed interface Target {}

    /**
     * The database of a source that is not added yet.
     *
     * @param isNamed false if only the database is asked about, and not whether the cluster would take the source
     */
    public record Planned(NewSource source, boolean isNamed) implements Target {}

    /** @param tables that are to be published as well */
    public record Existing(String source, List<String> tables) implements Target {}

    /** A role of the same database that may run the fixes. It is used for one request, and never stored or printed. */
    public record Account(String user, String password) {
        @Override
        public String toString() {
            return "Account[" + user + "]";
        }
    }

    /** @param report of the database after the fixes */
    public record Examined(SourceConfig source, Report report, FixResult fixes) {}

    private final ClusterSources sources;
    private final SourceSetups setups;
    private final Databases databases;
    private final SourceAdmission admission;
    private final DatabaseThreads threads = new DatabaseThreads("penstock-doctor", THREADS);

    SourceDoctor(ClusterSources sources, SourceSetups setups, Databases databases) {
        this.sources = sources;
        this.setups = setups;
        this.databases = databases;
        this.admission = new SourceAdmission(sources, databases);
    }

    public CompletableFuture<Examined> check(Target target) {
        return threads.run(() -> examined(target, configOf(target), FixResult.NONE));
    }

    /** @param statements of fixes that are runnable; empty for those of all safe fixes */
    public CompletableFuture<Examined> fix(Target target, Optional<List<String>> statements, Optional<Account> as) {
        return threads.run(() -> {
            SourceConfig source = configOf(target);
            Report before = databases.examine(source, false);
            List<String> chosen =
                    statements.map(named -> runnable(before, named)).orElseGet(() -> before.statements(Fix::safe));
            return examined(target, source, apply(source, chosen, as));
        });
    }

    private static List<String> runnable(Report report, List<String> named) {
        List<String> runnable = report.statements(Fix::runnable);
        if (report.server().isEmpty() && !runnable.containsAll(named)) {
            throw new Refused(
                    ErrorCode.SOURCE_UNAVAILABLE,
                    "cannot connect to the database, so nothing was run; check it again to see the cause");
        }
        for (int i = 0; i < named.size(); i++) {
            if (!runnable.contains(named.get(i))) {
                throw new Refused(
                        ErrorCode.SOURCE_CONFLICT,
                        "expected only statements of fixes that are runnable, but statement " + (i + 1)
                                + " is not one of them, perhaps because the database has changed; nothing was run, so check again");
            }
        }
        return runnable.stream().filter(named::contains).toList();
    }

    public CompletableFuture<TableList> tables(Target target) {
        return threads.run(() -> asked(ErrorCode.SOURCE_UNAVAILABLE, () -> databases.tables(configOf(target))));
    }

    /** Completes with the columns of each published table. Readers may ask, so its error does not quote the database. */
    public CompletableFuture<Map<String, List<ColumnFinder.Column>>> columns(String source) {
        return threads.run(() -> {
            try {
                return databases.columns(sources.named(source).config());
            } catch (NotAccepted unreachable) {
                throw new Refused(
                        ErrorCode.SOURCE_UNAVAILABLE,
                        "cannot read the catalog of the source '" + source
                                + "'; penstock status shows the state of its connection");
            }
        });
    }

    /** Runs the statements of {@link #publishing}, all or none, and completes with them. */
    CompletableFuture<List<String>> publish(
            String source, List<String> tables, List<String> statements, Optional<Account> as) {
        return threads.run(() -> run(sources.named(source).config(), tables, statements, as, false));
    }

    /** @param rollsBack true to find out only whether Postgres accepts the statements */
    List<String> publish(SourceConfig source, List<String> tables, Optional<Account> as, boolean rollsBack) {
        return run(source, tables, publishing(source, tables), as, rollsBack);
    }

    /** Returns the statements that add the tables to the source's publication. Blocks. */
    List<String> publishing(SourceConfig source, List<String> tables) {
        SourceSetups.checkTables(tables);
        return publishing(examineWith(source, tables));
    }

    private Report examineWith(SourceConfig source, List<String> tables) {
        return databases.examine(
                source.withNames(source.slot(), source.publication(), tables).withAdoption(false), false);
    }

    /** Returns the statements that let the source's role read the tables. */
    private List<String> grants(SourceConfig source, List<String> tables) {
        return examineWith(source, tables).findings().stream()
                .filter(finding -> finding.check() == Check.SELECT_PRIVILEGE)
                .flatMap(finding -> finding.fix().sql().stream())
                .toList();
    }

    private List<String> run(
            SourceConfig source,
            List<String> tables,
            List<String> statements,
            Optional<Account> as,
            boolean rollsBack) {
        applyTogether(source, statements, as, rollsBack, () -> grants(source, tables));
        return statements;
    }

    /** Runs the statements that give a table of the publication another list of columns. */
    CompletableFuture<List<String>> listColumns(String source, List<String> statements, Optional<Account> as) {
        return threads.run(() -> {
            applyTogether(sources.named(source).config(), statements, as, false, List::of);
            return statements;
        });
    }

    CompletableFuture<List<BackfillTarget>> backfillTargets(String source, List<TableName> tables) {
        return threads.run(() -> asked(
                ErrorCode.SOURCE_UNAVAILABLE,
                () -> databases.backfillTargets(sources.named(source).config(), tables)));
    }

    /** Reads what the source stores, also while it is paused. */
    public CompletableFuture<Optional<ColumnList.Listing>> listing(String source) {
        return threads.run(() -> asked(
                ErrorCode.SOURCE_UNAVAILABLE,
                () -> databases.listing(sources.named(source).config())));
    }

    private static <T> T asked(ErrorCode onFailure, Supplier<T> database) {
        try {
            return database.get();
        } catch (NotAccepted failure) {
            throw new Refused(onFailure, failure.failure());
        }
    }

    /** @param grants returns what an owner who runs the statements must also run */
    private void applyTogether(
            SourceConfig source,
            List<String> statements,
            Optional<Account> as,
            boolean rollsBack,
            Supplier<List<String>> grants) {
        if (statements.isEmpty()) {
            return;
        }
        String sql = String.join("; ", statements);
        FixResult result = apply(source, List.of("BEGIN; " + sql + (rollsBack ? "; ROLLBACK" : "; COMMIT")), as);
        if (!result.refused().isEmpty()) {
            String detail = result.refused().getFirst().detail();
            throw OwnerAdvice.isNeededFor(detail)
                    ? OwnerAdvice.refusal(
                            "a superuser or the owner of the tables and of the publication",
                            Stream.concat(grants.get().stream(), statements.stream())
                                    .toList(),
                            detail)
                    : new Refused(ErrorCode.SOURCE_CONFLICT, detail + "; the statements were " + sql);
        }
    }

    /** Refused unless it is safe to publish the tables. */
    private static List<String> publishing(Report report) {
        List<Finding> failed = report.findings().stream()
                .filter(finding -> finding.status() == Finding.Status.FAIL)
                .toList();
        if (report.server().isEmpty()) {
            throw new Refused(
                    ErrorCode.SOURCE_UNAVAILABLE,
                    Failure.foreign(failed.stream().map(Finding::found).collect(Collectors.joining("\n"))));
        }
        if (failed.stream()
                .anyMatch(finding ->
                        finding.check() == Check.PUBLICATION && !finding.fix().safe())) {
            Set<Check> causes = Set.of(Check.SERVER_VERSION, Check.PUBLICATION, Check.TABLES);
            throw new Refused(
                    ErrorCode.SOURCE_CONFLICT,
                    report.findings().stream()
                            .filter(finding -> causes.contains(finding.check())
                                    && finding.status() != Finding.Status.OK
                                    && !finding.why().isEmpty())
                            .map(Finding::sentence)
                            .collect(Collectors.joining("\n")));
        }
        return report.findings().stream()
                .filter(finding ->
                        finding.check() == Check.PUBLICATION && finding.fix().safe())
                .flatMap(finding -> finding.fix().sql().stream())
                .toList();
    }

    private FixResult apply(SourceConfig source, List<String> statements, Optional<Account> as) {
        if (statements.isEmpty()) {
            return FixResult.NONE;
        }
        return databases.apply(
                as.map(account -> source.withAccount(source.jdbcUrl(), account.user(), account::password))
                        .orElse(source),
                statements);
    }

    /** Leaves out the dry run if a source may read this database, under whatever name of its host. */
    private Examined examined(Target target, SourceConfig source, FixResult fixes) {
        boolean isRead = sources.all().stream()
                .anyMatch(other -> other.config().database().equals(source.database()));
        Report report = databases.examine(source, !isRead);
        if (target instanceof Planned planned && planned.isNamed() && report.count(Finding.Status.FAIL) == 0) {
            try {
                NewSource whole = setups.completed(planned.source());
                admission.check(whole, setups.of(whole));
            } catch (Refused refused) {
                report = report.withRefusal(String.valueOf(refused.getMessage()));
            }
        }
        return new Examined(source, report, fixes);
    }

    private SourceConfig plannedConfig(Planned planned) {
        NewSource source = planned.isNamed() ? setups.completed(planned.source()) : planned.source();
        SourceConfig config = setups.configOf(source);
        // No fix may move the slot of another source.
        boolean adopts = admission.mayAdopt(source)
                && new OtherSources(config, sources, databases).usingSlot().isEmpty();
        return config.withNames(
                        config.slot(), config.publication(), planned.source().tables())
                .withAdoption(adopts);
    }

    private SourceConfig configOf(Target target) {
        return switch (target) {
            case Planned planned -> plannedConfig(planned);
            case Existing existing -> existingConfig(existing);
        };
    }

    private SourceConfig existingConfig(Existing existing) {
        SourceSetups.checkTables(existing.tables());
        SourceConfig source = sources.named(existing.source()).config();
        // Once the source has begun, its own list may name tables that were renamed or dropped since.
        List<String> tables =
                existing.tables().isEmpty() && !sources.ownsSlot(source.name()) ? source.tables() : existing.tables();
        return source.withNames(source.slot(), source.publication(), tables)
                .withAdoption(source.adoptsSlot() && !sources.ownsSlot(source.name()));
    }

    void close() {
        threads.close();
    }
}
