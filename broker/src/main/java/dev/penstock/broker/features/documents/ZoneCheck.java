package dev.penstock.broker.features.documents;

import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.ports.Risk;
import dev.penstock.expressions.LocalTimes;
import dev.penstock.expressions.SqlCondition;
import dev.penstock.replicator.feed.RelatedTable;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.IntStream;

/** Compares the time zone in which a timer or a condition reads local times with that of its database. Pure. */
final class ZoneCheck {
    private static final int DAYS_OF_A_YEAR = 366;

    private ZoneCheck() {}

    /** @param type timestamp or date */
    static Optional<DocumentFinding> of(Timer.Settings timer, String type, String databaseZone, Instant now) {
        boolean agrees = LocalTimes.zone(databaseZone)
                .filter(zone -> offsets(zone.getId(), now).equals(offsets(timer.timeZone(), now)))
                .isPresent();
        return agrees
                ? Optional.empty()
                : Optional.of(new DocumentFinding(
                        DocumentFinding.Check.TIME_ZONE,
                        DocumentFinding.Status.WARN,
                        timer.column() + " is a " + type + " that the timer reads in " + timer.timeZone()
                                + ", but the database's time zone is " + databaseZone
                                + (type.equals("date")
                                        ? ". If its days are local ones, as current_date gives them"
                                        : ". If the column has local times, as now() writes them")
                                + ", rows fire at the wrong hour until you give the timer that time zone",
                        List.of()));
    }

    /** Finds a condition that compares a timestamptz with a local time, which the source's session reads in UTC. It quotes no constant. */
    static Optional<DocumentFinding> ofConditions(
            DocumentTree tree, Function<TableName, Optional<RelatedTable>> catalog, Supplier<String> databaseZone) {
        return tree.all()
                .flatMap(table -> table.where().stream()
                        .flatMap(where -> SqlCondition.comparedTexts(where).stream())
                        .filter(compared -> hasZone(catalog.apply(table.table()), compared.getKey())))
                .filter(compared -> LocalTimes.inZone(compared.getValue(), databaseZone.get())
                        .isPresent())
                .findFirst()
                .map(compared -> new DocumentFinding(
                        DocumentFinding.Check.LOCAL_TIME,
                        DocumentFinding.Status.WARN,
                        "the condition compares " + compared.getKey()
                                + ", a timestamptz, with a time that has no zone and is read in UTC, but the database's time zone is "
                                + databaseZone.get()
                                + ". Write the time with its offset, as in '2027-01-01 00:00+01', or with +00 for UTC",
                        List.of()));
    }

    private static boolean hasZone(Optional<RelatedTable> table, String column) {
        return table.stream()
                .flatMap(found -> found.columns().stream())
                .anyMatch(one -> one.name().equals(column) && one.hasZone());
    }

    /** @param before the stored definition, whose conditions keep their meaning */
    static void requireOffsets(Trial trial, Optional<DocumentTree> before) {
        for (DocumentFinding finding : trial.findings()) {
            if (finding.check() == DocumentFinding.Check.LOCAL_TIME
                    && before.filter(was -> conditions(was).containsAll(conditions(trial.tree())))
                            .isEmpty()) {
                throw new Refused(ErrorCode.SOURCE_CONFLICT, finding.sentence());
            }
        }
    }

    private static List<DocumentTree.Condition> conditions(DocumentTree tree) {
        return tree.all().flatMap(table -> table.where().stream()).toList();
    }

    /** Returns the hazard of a timer that reads its column in UTC only because that is the default, if the trial has found another zone. */
    static Optional<Hazard> hazard(Trial trial, DocumentTree tree) {
        return tree.timer()
                .filter(timer -> timer.settings().timeZone().equals(TimerSettings.DEFAULT_ZONE))
                .flatMap(timer -> trial.findings().stream()
                        .filter(finding -> finding.check() == DocumentFinding.Check.TIME_ZONE)
                        .findFirst()
                        .map(finding -> Hazard.of(
                                        Risk.TIME_ZONE,
                                        finding.sentence(),
                                        "Give the timer the zone of the column with --time-zone, unless the column has days or times in UTC, as Prisma and Rails write them")
                                .about("due", tree.table().text(), timer.column())));
    }

    private static List<Integer> offsets(String zone, Instant from) {
        return IntStream.range(0, DAYS_OF_A_YEAR)
                .mapToObj(day -> ZoneId.of(zone)
                        .getRules()
                        .getOffset(from.plus(Duration.ofDays(day)))
                        .getTotalSeconds())
                .toList();
    }
}
