package dev.penstock.broker.features.health;

import dev.penstock.base.alerts.ClusterView;
import dev.penstock.base.alerts.ClusterView.Seen;
import dev.penstock.base.alerts.DueWork;
import dev.penstock.base.alerts.Finding;
import dev.penstock.base.alerts.StateSurvey;
import dev.penstock.base.status.NodeStatus;
import dev.penstock.base.status.Statuses;
import dev.penstock.base.status.Worker;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** What one node sees, for tests of the rules. It begins as a healthy cluster of three that n1 leads. */
final class Scene {

    private final Map<String, Seen> nodes = new TreeMap<>();
    private String self = "n1";
    private int featureLevel = 5;
    private StateSurvey state = StateSurvey.EMPTY;

    private List<WorkWait> waits = List.of();

    Scene() {
        with("n1", Statuses.leader()).with("n2", Statuses.follower()).with("n3", Statuses.follower());
    }

    Scene with(String id, Statuses status) {
        NodeStatus built = status.build();
        long aheadMillis = built.details().wallMillis() - Statuses.NOW_MILLIS;
        nodes.put(id, new Seen(built, aheadMillis, 100));
        return this;
    }

    Scene without(String... ids) {
        nodes.keySet().removeAll(List.of(ids));
        return this;
    }

    Scene from(String id) {
        self = id;
        return this;
    }

    Scene level(int level) {
        featureLevel = level;
        return this;
    }

    Scene state(StateSurvey survey) {
        state = survey;
        return this;
    }

    Scene groups(List<StateSurvey.Group> groups) {
        return state(new StateSurvey(List.of(), List.of(), groups));
    }

    Scene holding(Worker.Kind kind, String name) {
        waits = List.of(
                WorkWait.found(new DueWork(new Worker(kind, name), DueWork.Mark.of(), 180_000, DueWork.Turn.GO_ON)));
        return this;
    }

    ClusterView view() {
        return new ClusterView("c-1", self, Statuses.NOW_MILLIS, featureLevel, nodes);
    }

    List<Finding> findings() {
        return AlertRules.evaluate(view(), state, waits);
    }

    /** Code and subject of each finding. */
    List<String> found() {
        return findings().stream()
                .map(finding -> finding.code().word() + " " + finding.subject().name())
                .toList();
    }
}
