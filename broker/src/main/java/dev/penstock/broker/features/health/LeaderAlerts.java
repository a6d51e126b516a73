package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.Alert;
import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.alerts.Severity;
import dev.penstock.base.alerts.Subject;
import dev.penstock.broker.features.members.KeyValueLines;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The alerts that a leader has raised. Every node passes the newest ones that it has on with its status lines, so that all show
 * the same list, also one that cannot reach the leader itself.
 *
 * @param waits the most urgent ones of the leader's workers
 * @param term of that leader
 * @param madeMillis when the leader evaluated them, on the monotonic clock of the node that holds this value
 */
public record LeaderAlerts(AlertList list, List<WorkWait> waits, long term, long madeMillis) {

    /** A leader evaluates once a second, and each node on the way adds up to one more. */
    static final long VALID_MILLIS = 6_000;

    static final Comparator<LeaderAlerts> OLDEST_FIRST =
            Comparator.comparingLong(LeaderAlerts::term).thenComparingLong(LeaderAlerts::madeMillis);

    private static final String HEAD = "alerts";
    private static final String ALERT = "alert.";

    boolean isValid(long nowMillis) {
        return nowMillis - madeMillis < VALID_MILLIS;
    }

    /** Clocks of different nodes cannot be compared, so the lines have the age. */
    public void write(Map<String, String> lines, long nowMillis) {
        lines.put(
                HEAD,
                KeyValueLines.joined(
                        List.of(list.evaluatedBy(), Long.toString(term), Long.toString(nowMillis - madeMillis))));
        WorkLines.write(lines, waits);
        int number = 0;
        for (Alert alert : list.alerts()) {
            String key = ALERT + number++;
            FailureLines.write(lines, key, alert.summary());
            lines.put(
                    key,
                    KeyValueLines.joined(List.of(
                            alert.code(),
                            alert.severity().name(),
                            alert.subject().kind().name(),
                            alert.subject().name(),
                            Long.toString(alert.sinceWallMillis()),
                            alert.summary().whole(),
                            alert.fix())));
        }
    }

    /** @param askedMillis when the lines were asked for, so that a slow answer makes them older, never younger */
    public static Optional<LeaderAlerts> read(Map<String, String> lines, long askedMillis) {
        String line = lines.get(HEAD);
        if (line == null) {
            return Optional.empty();
        }
        List<String> head = KeyValueLines.parted(line, 3);
        List<Alert> alerts = KeyValueLines.withPrefix(lines, ALERT).entrySet().stream()
                .map(one -> alert(lines, ALERT + one.getKey(), one.getValue()))
                .toList();
        return Optional.of(new LeaderAlerts(
                new AlertList(head.get(0), alerts),
                WorkLines.read(lines),
                Long.parseLong(head.get(1)),
                askedMillis - Long.parseLong(head.get(2))));
    }

    private static Alert alert(Map<String, String> lines, String key, String line) {
        List<String> values = KeyValueLines.parted(line, 7);
        return new Alert(
                values.get(0),
                known(Severity.values(), values.get(1), Severity.WARNING),
                new Subject(known(Subject.Kind.values(), values.get(2), Subject.Kind.CLUSTER), values.get(3)),
                Long.parseLong(values.get(4)),
                FailureLines.read(lines, key, values.get(5)),
                values.get(6));
    }

    /** A leader with a later version may know more constants. */
    static <E extends Enum<E>> E known(E[] constants, String name, E otherwise) {
        return Arrays.stream(constants)
                .filter(constant -> constant.name().equals(name))
                .findFirst()
                .orElse(otherwise);
    }
}
