package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.copies.CopyStatus;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.storage.machine.MachineView;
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
final class OtherWriters implements AutoCloseable {

    private final Comparison.Ports ports;
    private final Feed own;
    private final Ledger ledger;
    private final Pace pace;
    private final Findings findings;
    private final Map<String, Set<String>> relatives = new HashMap<>();
    private final List<Feed> feeds = new ArrayList<>();

    OtherWriters(Comparison.Ports ports, Feed own, Ledger ledger, Pace pace, Findings findings) {
        this.ports = ports;
        this.own = own;
        this.ledger = ledger;
        this.pace = pace;
        this.findings = findings;
    }

    /** Adds their rows to the ledger, and waits until they have caught up. */
    void addRows(Targets targets) {
        List<StoredSink> all;
        try (MachineView view = ports.state().openView()) {
            all = StoredSink.all(view);
        }
        for (StoredSink sink : all) {
            if (!sink.name().equals(own.sink.name())) {
                ports.sinks().copies().status(sink.group()).ifPresent(copy -> addRows(sink, copy, targets));
            }
        }
    }

    private void addRows(StoredSink sink, CopyStatus copy, Targets targets) {

        Feed feed = new Feed(ports, sink, copy.plan(), ledger, pace);
        feeds.add(feed);
        List<TableVersion> shared = feed.selected().stream()
                .filter(table -> !touched(feed.expected.home(table), targets).isEmpty())
                .toList();
        if (shared.isEmpty() || !hasSameDestination(feed)) {
            feeds.remove(feed);
            feed.close();
            return;
        }
        feed.cover(shared);
        findings.doing("reads the rows of the sink " + sink.name() + ", which has the same destination");
        for (TableVersion table : shared) {
            Optional<String> home = feed.expected.home(table);
            Set<String> touched = touched(home, targets);
            targets.share(touched);
            ExpectedRows.Refusals refusals =
                    (reason, row) -> touched.forEach(target -> targets.refusals(Optional.of(target), table, findings)
                            .add("the sink " + sink.name() + " writes to the same copy, and " + reason, row));
            obstacle(sink, copy, table)
                    .or(() -> home.filter(target -> !touched.equals(Set.of(target)))
                            .map(target -> "its target " + target + " has rows in common with another one"))
                    .ifPresentOrElse(reason -> refusals.add(reason, ""), () -> scan(feed, table, targets, refusals));
        }
        new CatchUp(ports, pace, findings).await(sink);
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
                .or(() -> copy.plan().unknownColumn(table).map(Pass::unknown))
                .or(() -> Optional.ofNullable(copy.record().tables().get(table.tableId()))
                        .filter(state -> !copy.plan().today().wants(Action.TRUNCATE)
                                || (sink.group().followsTables() && copy.keepsRows(state)))
                        .map(state -> "it keeps rows that its source has lost"));
    }

    private void scan(Feed feed, TableVersion table, Targets targets, ExpectedRows.Refusals refusals) {
        Set<String> written = new HashSet<>();
        feed.scan(table, refusals, chunk -> {
            own.follow();
            feed.expected.of(chunk, refusals).stream()
                    .flatMap(Optional::stream)
                    .map(Copy.Row::place)
                    .filter(place -> targets.has(place.target()))
                    .forEach(place -> {
                        written.add(place.target());
                        targets.add(place.target(), 1);
                        ledger.add(place, 1);
                    });
        });
        if (written.stream().anyMatch(target -> !feed.copy.idColumns(target).equals(own.copy.idColumns(target)))) {
            refusals.add("its rows have another key", "");
        }
    }

    /** A destination that cannot be asked is known only by its address, without the user. */
    private boolean hasSameDestination(Feed other) {
        String identity = own.copy.identity();
        try {
            return other.copy.identity().equals(identity);
        } catch (Copy.Failed unreachable) {
            return address(other).equals(address(own));
        }
    }

    private String address(Feed feed) {
        return ports.stored().status(feed.sink).address().replaceFirst(".*@", "");
    }

    void follow() {
        feeds.forEach(Feed::follow);
    }

    @Override
    public void close() {
        feeds.forEach(Feed::close);
    }
}
