package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.CopySettings;
import dev.penstock.broker.features.destinations.types.StoredSink;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Finds the other sinks of the cluster that write to the same tables or indexes, so that their rows do not count as surplus. For one thread. */
final class OtherWriters implements AutoCloseable {

    private final Comparison.Ports ports;
    private final Feed own;
    private final Ledger ledger;
    private final Pace pace;
    private final Findings findings;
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
            if (ports.sinks().destinations().type(sink.type()).settings().contains(CopySettings.VERIFY_EVERY)
                    && !sink.name().equals(own.sink.name())) {
                ports.sinks()
                        .destinations()
                        .copy(sink)
                        .ifPresent(copy -> addRows(sink, new Feed(ports, sink, copy, ledger, pace), targets));
            }
        }
    }

    private void addRows(StoredSink sink, Feed feed, Targets targets) {
        feeds.add(feed);
        List<TableVersion> shared = feed.tables().stream()
                .filter(table -> feed.expected.home(table).map(targets::has).orElse(true))
                .toList();
        if (shared.isEmpty() || !hasSameDestination(feed)) {
            feeds.remove(feed);
            feed.close();
            return;
        }
        findings.doing("reads the rows of the sink " + sink.name() + ", which has the same destination");
        for (TableVersion table : shared) {
            ExpectedRows.Refusals ofTable = targets.refusals(feed, table, findings);
            ExpectedRows.Refusals refusals = (reason, row) ->
                    ofTable.add("the sink " + sink.name() + " writes to the same copy, and " + reason, row);
            Comparability.obstacle(ports, sink)
                    .ifPresentOrElse(reason -> refusals.add(reason, ""), () -> scan(feed, table, targets, refusals));
        }
        new CatchUp(ports, pace, findings).await(sink);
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
