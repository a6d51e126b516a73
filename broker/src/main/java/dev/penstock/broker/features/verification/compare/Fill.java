package dev.penstock.broker.features.verification.compare;

import dev.penstock.broker.features.destinations.copies.TableState;
import dev.penstock.broker.features.destinations.types.Copy;
import dev.penstock.broker.features.destinations.types.CopySettings;
import dev.penstock.storage.model.TableVersion;
import java.util.List;

/**
 * Brings the existing rows into a mirror with COPY, without making events of them. The sink goes on writing meanwhile, so the result is known to be
 * equal only if the target was empty and its tables have not changed. Any other target is compared afterwards. It is used once, by one thread.
 */
record Fill(Feed feed, Scope scope, Pace pace, Findings findings, Runnable catchUp, Runnable confirmLeader) {
    /** Returns the units that need no comparison. */
    List<Scope.Unit> run(List<Scope.Unit> units) {
        List<Scope.Unit> wanted = units.stream()
                .filter(unit -> scope.isMirrored()
                        && unit.target().isPresent()
                        && !unit.tables().isEmpty()
                        && unit.tables().stream().allMatch(this::isCopiedAsItIs))
                .toList();
        if (wanted.isEmpty()) {
            return wanted;
        }
        catchUp.run();
        List<Scope.Unit> filled = wanted.stream().filter(this::fill).toList();
        catchUp.run();
        feed.follow();
        return filled.stream()
                .filter(unit -> unit.tables().stream().noneMatch(feed::hasChanged))
                .toList();
    }

    private boolean isCopiedAsItIs(TableVersion table) {
        return scope.state(table.tableId()).phase() == TableState.Phase.FILLING
                && !table.isDerived()
                && feed.sink.group().config().filter().where().isEmpty()
                && feed.expected.sample(table).version().orElseThrow().columns().equals(table.columns());
    }

    private boolean fill(Scope.Unit unit) {
        List<Copy.Load> loads = unit.tables().stream()
                .flatMap(table -> feed.copy.load(feed.expected.sample(table)).stream())
                .toList();
        if (loads.size() < unit.tables().size()) {
            return false;
        }
        boolean wasEmpty = loads.get(0).isEmpty();
        boolean goesOn = wasEmpty || !feed.copy.isKeyless(unit.target().orElseThrow());

        for (int i = 0; goesOn && i < loads.size(); i++) {
            goesOn = copy(unit.tables().get(i), loads.get(i));
        }

        return goesOn && wasEmpty && loads.stream().noneMatch(Copy.Load::hasLeftOutRows);
    }

    /** The default rate is meant for comparisons, and would only keep the snapshot open for longer. */
    private boolean copy(TableVersion table, Copy.Load load) {
        boolean isLimited = feed.sink.fields().settings().has(CopySettings.VERIFY_RATE.tag());
        findings.doing("fills " + table.name().text());
        feed.prepareRead();
        return feed.source.copy(table, lines -> {
            int step = isLimited ? pace.chunkRows() : lines.size();
            for (int from = 0; from < lines.size(); from += step) {
                List<byte[]> some = lines.subList(from, Math.min(from + step, lines.size()));
                feed.follow();
                if (!load.add(some, confirmLeader)) {
                    return false;
                }
                findings.read(some.size());
                pace.took(isLimited ? some.size() : 0);
            }
            return true;
        });
    }
}
