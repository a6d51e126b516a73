package dev.penstock.replicator.setup;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.AdoptionCheck;
import dev.penstock.replicator.doctor.DatabaseState;
import dev.penstock.replicator.doctor.Examination;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.Refusal;
import dev.penstock.replicator.doctor.ServerVersion;
import dev.penstock.replicator.doctor.Target;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.inspection.FactFinder;
import dev.penstock.replicator.postgres.publication.UnpublishedChanges;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.PublicationFacts.Unlogged;
import java.util.List;
import java.util.Optional;

/** Checks a source's database before anything is created there: those checks of the doctor that could prevent it. Changes nothing. */
public final class SourcePreflight {

    /**
     * @param problems empty if the source can be set up and read
     * @param slotExists true if the server has a slot of the source's name; false if there are problems
     * @param warnings what will not be as the source was described
     * @param unlogged the tables that it would cover if they were logged
     * @param withoutTls the IP addresses of the host if the connection is not encrypted; otherwise empty
     * @param losingPartitions the partitioned tables whose attached partitions this version of Postgres can overlook
     */
    public record Result(
            List<SetupProblem> problems,
            boolean slotExists,
            List<String> warnings,
            List<Unlogged> unlogged,
            List<String> withoutTls,
            List<String> losingPartitions) {

        static Result refused(List<SetupProblem> problems) {
            return new Result(problems, false, List.of(), List.of(), List.of(), List.of());
        }
    }

    private SourcePreflight() {}

    /** Blocks while it connects. */
    public static Result examine(SourceConfig config) {
        Target target = Doctor.target(config);
        PgSettings settings = Replicator.settings(config, Doctor.NO_TERM);
        try (FactFinder finder = FactFinder.open(settings, target)) {
            Optional<Refusal> refusal = finder.link().refusal();
            if (refusal.isPresent()) {
                return refused(refusal.get());
            }
            DatabaseState database = finder.setupFacts();
            boolean standbyAllowed = config.jdbcUrl().contains("targetServerType=");
            List<SetupProblem> problems = Examination.ofSetup(target, database, standbyAllowed).stream()
                    .map(finding -> new SetupProblem(finding.code(), finding.sentence()))
                    .toList();
            if (!problems.isEmpty()) {
                return Result.refused(problems);
            }
            refusal = finder.replication().refusal();
            if (refusal.isEmpty()) {
                refusal = adoption(config, database)
                        .map(finding -> new Refusal(finding.code(), Failure.foreign(finding.sentence())));
            }
            return refusal.isPresent() ? refused(refusal.get()) : passed(target, database, finder);
        } catch (SourceFault fault) {
            return refused(new Refusal(fault.code(), fault.failure()));
        }
    }

    private static Result passed(Target target, DatabaseState database, FactFinder finder) throws SourceFault {
        return new Result(
                List.of(),
                database.slot().isPresent(),
                warnings(target, database),
                database.unlogged(),
                finder.link().tls().isEmpty() ? finder.link().addresses() : List.of(),
                ServerVersion.overlooksAttachedPartitions(database.server().version())
                        ? finder.partitioned(database)
                        : List.of());
    }

    private static Result refused(Refusal because) {
        return Result.refused(List.of(new SetupProblem(because.code(), because.detail())));
    }

    /** Returns why the source cannot adopt its slot, if it is to adopt one. The doctor shows the same finding. */
    static Optional<Finding> adoption(SourceConfig config, DatabaseState database) throws SourceFault {
        Target target = Doctor.target(config);
        if (!config.adoptsSlot() || !AdoptionCheck.applies(target, database)) {
            return Optional.empty();
        }
        boolean isIdle = database.slot().orElseThrow().activePid() == 0;
        return AdoptionCheck.obstacle(
                target, database, isIdle && UnpublishedChanges.exist(Replicator.settings(config, Doctor.NO_TERM)));
    }

    /** Adding a source does not alter a publication that exists, because others may read it. */
    private static List<String> warnings(Target target, DatabaseState database) {
        return Examination.ofUnpublished(target, database).stream()
                .map(Finding::sentence)
                .toList();
    }
}
