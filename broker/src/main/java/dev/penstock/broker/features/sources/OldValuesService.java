package dev.penstock.broker.features.sources;

import java.util.concurrent.CompletableFuture;
import java.util.Optional;
import java.util.List;
import dev.penstock.replicator.setup.FixResult;
import dev.penstock.replicator.postgres.publication.TableAlteration;
import dev.penstock.replicator.flow.NotAccepted;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.ErrorCode;
/** Gives the tables of a source their old values. Thread-safe. Futures complete exceptionally with {@link Refused} only. */
public final class OldValuesService implements AutoCloseable {

    private final ClusterSources sources;
    private final Databases databases;
    private final DatabaseThreads threads = new DatabaseThreads("penstock-old-values", 2);

    OldValuesService(ClusterSources sources, Databases databases) {
        this.sources = sources;
        this.databases = databases;
    }

    /** Gives the tables and their partitions REPLICA IDENTITY FULL, all or none. Completes with the statements that this takes. */
    public CompletableFuture<List<String>> add(String name, List<String> tables, Optional<SourceDoctor.Account> as, boolean dryRun) {
        return threads.run(() -> {
            SourceSetups.checkTables(tables);
            SourceConfig source = sources.named(name).config();
            TableAlteration plan;
            try {
                plan = databases.fullIdentity(source.withNames(source.slot(), source.publication(), tables));
            } catch (NotAccepted failure) {
                throw new Refused(ErrorCode.SOURCE_UNAVAILABLE, failure.failure());
            }
            if (!plan.obstacles().isEmpty()) {
                throw new Refused(ErrorCode.SOURCE_CONFLICT, String.join("\n", plan.obstacles()));
            }
            if (!dryRun) {
                run(source, plan.statements(), as);
            }
            return plan.statements();
        });
    }

    private void run(SourceConfig source, List<String> statements, Optional<SourceDoctor.Account> as) {
        if (statements.isEmpty()) {
            return;
        }
        String sql = String.join("; ", statements);
        FixResult result = databases.apply(
                as.map(account -> source.withAccount(source.jdbcUrl(), account.user(), account::password))
                        .orElse(source),
                List.of("BEGIN; " + sql + "; COMMIT"));
        if (!result.refused().isEmpty()) {
            throw new Refused(
                    ErrorCode.SOURCE_CONFLICT,
                    result.refused().getFirst().detail() + "; the owner of the tables can run " + sql
                            + ", or give that role in 'as' (penstock sources replica-identity --as)");
        }
    }

    @Override
    public void close() {
        threads.close();
    }
}
