package dev.penstock.replicator.setup;

import dev.penstock.replicator.SourceConfig;
import dev.penstock.replicator.doctor.AdoptionCheck;
import dev.penstock.replicator.doctor.Check;
import dev.penstock.replicator.doctor.DatabaseState;
import dev.penstock.replicator.doctor.DatabaseState.Link;
import dev.penstock.replicator.doctor.Examination;
import dev.penstock.replicator.doctor.Finding;
import dev.penstock.replicator.doctor.Refusal;
import dev.penstock.replicator.doctor.Report;
import dev.penstock.replicator.doctor.ServerVersion;
import dev.penstock.replicator.doctor.Target;
import dev.penstock.replicator.feed.SourceFault;
import dev.penstock.replicator.flow.Replicator;
import dev.penstock.replicator.gaps.ReaderName;
import dev.penstock.replicator.postgres.connection.PgSettings;
import dev.penstock.replicator.postgres.inspection.DryRunner;
import dev.penstock.replicator.postgres.inspection.FactFinder;
import dev.penstock.replicator.postgres.inspection.FixRunner;
import dev.penstock.replicator.postgres.slot.UnreadChanges;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Examines a source's database before or beside its use, and applies safe fixes. The examination changes nothing: its
 * dry run writes one message to the WAL, and has a temporary slot.
 */
public final class Doctor {

    /** Term above that of every leader: the slot's reader counts as one of this cluster. */
    static final long NO_TERM = Long.MAX_VALUE;

    /** What follows the checks of the catalog. */
    private enum Ending {
        DRY_RUN,
        NOTHING,
        DRAINED
    }

    private Doctor() {}

    /**
     * Examines the database; blocks for some seconds.
     *
     * @param config with an empty clusterId any Penstock cluster may read the slot
     */
    public static Report examine(SourceConfig config) {
        return examine(config, Ending.DRY_RUN);
    }

    /** Examines a database that a source reads, in whose stream the message of the dry run would be an event. */
    public static Report examineWithoutDryRun(SourceConfig config) {
        return examine(config, Ending.NOTHING);
    }

    /**
     * Examines a server before its replacement: also checks whether all committed changes were read. Writes nothing.
     *
     * @param config as in {@link #examine(SourceConfig)}
     */
    public static Report examineDrained(SourceConfig config) {
        return examine(config, Ending.DRAINED);
    }

    private static Report examine(SourceConfig config, Ending ending) {
        PgSettings settings = Replicator.settings(config, NO_TERM);
        Target target = target(config);
        try (FactFinder finder = FactFinder.open(settings, target)) {
            Link link = finder.link();
            Optional<DatabaseState> database = Optional.empty();
            Optional<Finding> adoption = Optional.empty();
            try {
                Optional<DatabaseState> facts = finder.facts();
                if (facts.isPresent() && config.adoptsSlot()) {
                    adoption = SourcePreflight.adoption(config, facts.get())
                            .or(() -> Optional.of(AdoptionCheck.adoptable(target, facts.get())));
                }
                database = facts;
            } catch (SourceFault fault) {
                link = link.failed(new Refusal(fault.code(), fault.failure()));
            }
            if (database.isEmpty()) {
                return new Report(
                        "", Optional.empty(), Examination.isUnreachable(link), Examination.ofLink(target, link));
            }
            List<Finding> findings = new ArrayList<>(Examination.ofFacts(target, link, database.get()));
            adoption.ifPresent(slot -> findings.replaceAll(usual -> usual.check() == Check.SLOT ? slot : usual));
            if (ending == Ending.DRAINED) {
                findings.add(Examination.noDryRun("it writes to the WAL, where nothing is to come any more"));
                findings.add(drained(settings));
            } else if (ending == Ending.NOTHING) {
                findings.add(Examination.noDryRun(
                        "a source reads this database, and the test message would become one of its events"));
            } else if (config.adoptsSlot() && database.get().slot().isPresent()) {
                findings.add(Examination.noDryRun("the slot would keep the test message, which would become an event"));
            } else {
                findings.add(dryRun(settings, target, database.get(), findings));
            }
            return new Report(server(database.get()), Optional.of(database.get().vendor()), false, findings);
        }
    }

    private static Finding drained(PgSettings settings) {
        try {
            return Examination.ofDrained(settings.slot(), UnreadChanges.count(settings));
        } catch (SourceFault fault) {
            return Examination.notDrained(new Refusal(fault.code(), fault.failure()));
        }
    }

    private static Finding dryRun(PgSettings settings, Target target, DatabaseState database, List<Finding> findings) {
        return Examination.obstacleToDryRun(target, database, findings)
                .map(Examination::noDryRun)
                .orElseGet(() -> Examination.ofDryRun(DryRunner.run(settings)));
    }

    private static String server(DatabaseState database) {
        return database.vendor().title() + " "
                + ServerVersion.text(database.server().version());
    }

    /**
     * Runs statements of a report's fixes, and continues after one that fails.
     *
     * @param as source with the role that runs them
     */
    public static FixResult apply(SourceConfig as, List<String> statements) {
        List<String> applied = new ArrayList<>();
        List<FixResult.Refused> refused = new ArrayList<>();
        try (FixRunner runner = FixRunner.open(Replicator.settings(as, NO_TERM))) {
            for (String sql : statements) {
                try {
                    runner.run(sql);
                    applied.add(sql);
                } catch (SourceFault fault) {
                    refused.add(new FixResult.Refused(sql, String.valueOf(fault.getMessage())));
                }
            }
        } catch (SourceFault fault) {
            statements.forEach(sql -> refused.add(new FixResult.Refused(sql, String.valueOf(fault.getMessage()))));
        }
        return new FixResult(applied, refused);
    }

    static Target target(SourceConfig config) {
        return new Target(
                config.host(),
                config.user(),
                config.slot(),
                config.publication(),
                config.tables(),
                ReaderName.of(config.clusterId(), config.nodeId(), NO_TERM).cluster(),
                config.limits().walSenderTimeoutMillis(),
                config.options());
    }
}
