package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.replicator.postgres.rows.TableScan;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.sinks.types.spi.StoredSink;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Finds the other sinks of the cluster that write to the same tables or indexes, so that their rows do not count as surplus. For one thread. */
final class OtherWriters {

    private final Comparison.Ports ports;
    private final Sides own;
    private final Ledger ledger;
    private final Throttle throttle;
    private final Findings findings;
    private final Map<String, Set<String>> relatives = new HashMap<>();
    private final List<Feed> feeds = new ArrayList<>();

    OtherWriters(Sides own, Ledger ledger, Findings findings) {
        this.ports = own.ports;
        this.own = own;
        this.ledger = ledger;
        this.throttle = own.throttle;
        this.findings = findings;
    }

    /** Adds their rows to the ledger, and waits until they have caught up. */
    void addRows(Targets targets) {
        own.others().forEach(other -> addRows(other, targets));
    }

    private void addRows(Sides other, Targets targets) {
        List<TableVersion> shared = other.tables.stream()
                .filter(table -> !touched(other.expected.home(table), targets).isEmpty())
                .toList();
        if (shared.isEmpty() || !hasSameDestination(other)) {
            return;
        }
        StoredSink sink = other.sink;
        Feed feed = new Feed(other, shared, targets::has, ledger, (event, table, isSuspect) -> true);
        feeds.add(feed);
        findings.doing("reads the rows of the sink " + sink.name() + ", which has the same destination");
        for (TableVersion table : shared) {
            Optional<String> home = other.expected.home(table);
            Set<String> touched = touched(home, targets);
            targets.share(touched);
            ExpectedRows.Refusals refusals =
                    (reason, row) -> touched.forEach(target -> targets.refusals(Optional.of(target), table, findings)
                            .add("the sink " + sink.name() + " writes to the same copy, and " + reason, row));
            obstacle(sink, other.status, table)
                    .or(() -> home.filter(target -> !touched.equals(Set.of(target)))
                            .map(target -> "its target " + target + " has rows in common with another one"))
                    .ifPresentOrElse(reason -> refusals.add(reason, ""), () -> scan(feed, table, targets, refusals));
        }
        new CatchUp(ports, throttle, findings).await(sink);
    }

    /** Returns the targets of this pass in which the rows of another one can lie. */
    private Set<String> touched(Optional<String> home, Targets targets) {
        return targets.all().stream()
                .filter(target -> home.isEmpty()
                        || relatives
                                .computeIfAbsent(target, own.copy::overlapping)
                                .contains(home.get()))
                .collect(Collectors.toSet());
    }

    private Optional<String> obstacle(StoredSink sink, CopyStatus copy, TableVersion table) {
        return Comparability.obstacle(ports, sink)
                .or(() -> copy.plan().outdatedFilter(table))
                .or(() -> Optional.ofNullable(copy.record().tables().get(table.tableId()))
                        .filter(state -> !copy.plan().today().wants(Action.TRUNCATE)
                                || (sink.group().followsTables() && copy.keepsRows(state)))
                        .map(state -> "it keeps rows that its source has lost"));
    }

    private void scan(Feed feed, TableVersion table, Targets targets, ExpectedRows.Refusals refusals) {
        Set<String> written = new HashSet<>();
        feed.sides.source.scan(table, TableScan.Part.ALL, () -> feed.prepareRead(table, findings), refusals, chunk -> {
            throttle.acquire(chunk.rows().size());
            feed.sides.expected.of(chunk.rows(), refusals).stream()
                    .flatMap(Optional::stream)
                    .map(Copy.Row::place)
                    .filter(place -> targets.has(place.target()))
                    .forEach(place -> {
                        written.add(place.target());
                        targets.add(place.target(), 1);
                        ledger.add(place, 1);
                    });
        });
        if (written.stream()
                .anyMatch(target -> !feed.sides.copy.idColumns(target).equals(own.copy.idColumns(target)))) {
            refusals.add("its rows have another key", "");
        }
    }

    /** A destination that cannot be asked is known only by its address, without the user. */
    private boolean hasSameDestination(Sides other) {
        String identity = own.copy.identity();
        try {
            return other.copy.identity().equals(identity);
        } catch (Copy.Failed unreachable) {
            return address(other).equals(address(own));
        }
    }

    private String address(Sides sides) {
        return ports.stored().status(sides.sink).address().replaceFirst("^.*@", "");
    }

    void follow() {
        feeds.forEach(Feed::follow);
    }
}
