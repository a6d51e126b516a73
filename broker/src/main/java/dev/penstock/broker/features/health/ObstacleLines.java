package dev.penstock.broker.features.health;

import dev.penstock.base.status.Worker;
import dev.penstock.broker.features.members.KeyValueLines;
import dev.penstock.storage.model.Failure;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** What a node could not work for as the leader, among its status lines. Pure. */
public final class ObstacleLines {

    private static final String OBSTACLE = "obstacle.";

    /** Nodes ask each other every second, and a wrong master key fails every webhook. */
    private static final int MOST = 50;

    private ObstacleLines() {}

    /** Returns what a status has room for. Nodes with the same obstacles choose the same ones, and keep all sources. */
    public static Map<Worker, Failure> reported(Map<Worker, Failure> obstacles) {
        Map<Worker, Failure> reported = new HashMap<>(obstacles);
        obstacles.keySet().stream()
                .filter(worker -> worker.kind() != Worker.Kind.SOURCE)
                .sorted(Comparator.comparing(ObstacleLines::encode))
                .skip(MOST)
                .forEach(reported::remove);
        return reported;
    }

    static void write(Map<String, String> lines, Map<Worker, Failure> obstacles) {
        reported(obstacles).entrySet().forEach(one -> {
            String key = OBSTACLE + encode(one.getKey());
            lines.put(key, KeyValueLines.joined(List.of(one.getValue().whole())));
            FailureLines.write(lines, key, one.getValue());
        });
    }

    static Map<Worker, Failure> read(Map<String, String> lines) {
        Map<Worker, Failure> obstacles = new HashMap<>();
        KeyValueLines.withPrefix(lines, OBSTACLE).forEach((worker, line) -> {
            String whole = KeyValueLines.parted(line, 1).get(0);
            obstacles.put(decode(worker), FailureLines.read(lines, OBSTACLE + worker, whole));
        });
        return obstacles;
    }

    public static String encode(Worker worker) {
        return KeyValueLines.joined(List.of(worker.kind().name(), worker.name()));
    }

    public static Worker decode(String text) {
        List<String> values = KeyValueLines.parted(text, 2);
        return new Worker(LeaderAlerts.known(Worker.Kind.values(), values.get(0), Worker.Kind.SINK), values.get(1));
    }
}
