package dev.penstock.broker.http;

import dev.penstock.base.alerts.Alert;
import dev.penstock.base.alerts.AlertList;
import dev.penstock.base.alerts.Severity;
import dev.penstock.base.alerts.Subject;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.status.Statuses;
import dev.penstock.broker.features.health.ClusterDescription;
import dev.penstock.broker.features.health.NodeHealth;
import dev.penstock.storage.model.Failure;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A node that is ready if it knows a leader, with alerts and a lost slot that never change. */
record FixedHealth(LeaderView leaders) implements NodeHealth {
    @Override
    public CompletableFuture<Health> ready() {
        Check leader = leaders.leadership()
                .leader()
                .map(id -> new Check("leader", true, "ok", id + " leads"))
                .orElse(new Check("leader", false, ClusterDescription.NOT_LED, "no leader is known"));
        return CompletableFuture.completedFuture(new Health(List.of(leader)));
    }

    @Override
    public NodeAlerts alerts() {
        return new NodeAlerts(
                "n2",
                new AlertList(
                        "n1",
                        List.of(
                                alert("node_unreachable", Subject.Kind.NODE, "n3"),
                                alert("dead_letters", Subject.Kind.GROUP, "x"),
                                alert("source_retrying", Subject.Kind.SOURCE, "main"))));
    }

    private static Alert alert(String code, Subject.Kind kind, String name) {
        return new Alert(
                code,
                Severity.WARNING,
                new Subject(kind, name),
                Statuses.NOW_MILLIS,
                Failure.of("Its cause."),
                "Its fix.");
    }

    @Override
    public CompletableFuture<Health> sources() {
        return CompletableFuture.completedFuture(new Health(List.of(new Check(
                "main",
                false,
                "SLOT_LOST",
                Failure.of("the slot of public.orders is gone"),
                Optional.of(new Coverage(3, List.of("public.items"), Map.of("w", List.of("public.itmes"))))))));
    }
}
