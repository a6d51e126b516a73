package dev.penstock.replicator.setup;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.DatabaseState;
import dev.penstock.replicator.doctor.DatabaseState.Slot;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.doctor.Examination;
import dev.penstock.replicator.doctor.Refusal;
import dev.penstock.replicator.doctor.SqlText;
import dev.penstock.replicator.doctor.Target;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.postgres.FactFinder;
import dev.penstock.replicator.postgres.PgSettings;
import dev.penstock.replicator.postgres.UnpublishedChanges;
import java.util.List;
import java.util.Optional;

/** Checks a source's database before anything is created there: those checks of the doctor that could prevent it. Changes nothing. */
public final class SourcePreflight {

    /**
     * @param problems empty if the source can be set up and read
     * @param slotExists true if the server has a slot of the source's name; false if there are problems
     * @param warnings what will not be as the source was described
     */
    public record Result(List<SetupProblem> problems, boolean slotExists, List<String> warnings) {

        static Result refused(List<SetupProblem> problems) {
            return new Result(problems, false, List.of());
        }
    }

    private SourcePreflight() {}

    /** All problems; empty if the source can be set up and read. Blocks while it connects. */
    public static List<SetupProblem> check(SourceConfig config) {
        return examine(config).problems();
    }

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
            if (refusal.isEmpty() && config.adoptsSlot() && database.slot().isPresent()) {
                refusal = ofAdoption(settings, database, database.slot().get());
            }
            return refusal.map(SourcePreflight::refused)
                    .orElseGet(() -> new Result(List.of(), database.slot().isPresent(), warnings(config, database)));
        } catch (SourceFault fault) {
            return refused(new Refusal(fault.code(), String.valueOf(fault.getMessage())));
        }
    }

    private static Result refused(Refusal because) {
        return Result.refused(List.of(new SetupProblem(because.code(), because.detail())));
    }

    /** The doctor's checks have refused a slot of another plug-in or database, and one that somebody else reads. */
    private static Optional<Refusal> ofAdoption(PgSettings settings, DatabaseState database, Slot slot)
            throws SourceFault {
        String name = "'" + settings.slot() + "'";
        String drop = "SELECT pg_drop_replication_slot(" + name + ")";
        if (slot.temporary()) {
            return unadoptable(name, "it is temporary, and ends with its session: name another slot");
        }
        if (!slot.lostBecause().isEmpty() || slot.walStatus().equals("lost")) {
            return unadoptable(
                    name,
                    "Postgres has invalidated it, and its changes are lost: run " + drop
                            + ", so that Penstock creates a new one, and read the existing rows with a backfill");
        }
        if (slot.activePid() == 0 && UnpublishedChanges.exist(settings)) {
            return unadoptable(
                    name,
                    "it holds changes from before publication '" + settings.publication()
                            + "' existed, which Postgres cannot send. To give up all changes that it holds, run " + drop
                            + ", or " + (database.publication().isEmpty() ? "create the publication and then " : "")
                            + "SELECT pg_replication_slot_advance(" + name + ", pg_current_wal_lsn()). Then try"
                            + " again, and read the existing rows with a backfill");
        }
        return Optional.empty();
    }

    private static Optional<Refusal> unadoptable(String slot, String because) {
        return Optional.of(new Refusal("slot_exists", "slot " + slot + " cannot be adopted, because " + because));
    }

    /** Penstock never alters a publication that exists, because others may read it. */
    private static List<String> warnings(SourceConfig config, DatabaseState database) {
        List<String> published = database.tables().stream()
                .filter(Table::published)
                .map(Table::name)
                .toList();
        List<String> lacking = config.tables().stream()
                .filter(table -> !published.contains(table))
                .toList();
        if (database.publication().isEmpty() || lacking.isEmpty()) {
            return List.of();
        }
        return List.of("publication '" + config.publication() + "' exists without " + String.join(", ", lacking)
                + ", and Penstock does not change it, so these changes will not arrive. To add them for all its"
                + " readers, run " + SqlText.addTables(config.publication(), lacking));
    }
}
