package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.status.Worker;
import dev.penstock.broker.features.members.KeyValueLines;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The leader's waits among its status lines. Pure. */
final class WorkLines {

    private static final String WORK = "work.";

    private WorkLines() {}

    static void write(Map<String, String> lines, List<WorkWait> waits) {
        int number = 0;
        for (WorkWait wait : waits) {
            DueWork work = wait.work();
            String numbers = KeyValueLines.numbers(
                    wait.worker().backfill(),
                    work.lane().isStep() ? 1 : 0,
                    work.mark().work(),
                    work.mark().progress(),
                    work.ageMillis(),
                    wait.heldMillis(),
                    wait.breakMillis());
            String words = KeyValueLines.joined(List.of(
                    wait.worker().kind().name(),
                    wait.worker().name(),
                    work.turn().name()));
            lines.put(WORK + number++, numbers + "," + words);
        }
    }

    static List<WorkWait> read(Map<String, String> lines) {
        return KeyValueLines.withPrefix(lines, WORK).values().stream()
                .flatMap(line -> waitOf(line).stream())
                .toList();
    }

    private static Optional<WorkWait> waitOf(String line) {
        long[] numbers = KeyValueLines.numbers(line, 7);
        List<String> values = KeyValueLines.parted(line, 10);
        try {
            Worker worker = new Worker(Worker.Kind.valueOf(values.get(7)), values.get(8), numbers[0]);
            DueWork work = new DueWork(
                    new DueWork.Lane(worker, numbers[1] == 1),
                    new DueWork.Mark(numbers[2], numbers[3]),
                    numbers[4],
                    DueWork.Turn.valueOf(values.get(9)),
                    0);
            return Optional.of(new WorkWait(work, numbers[5], numbers[6]));
        } catch (IllegalArgumentException ofLaterVersion) {
            return Optional.empty();
        }
    }
}
