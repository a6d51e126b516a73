package dev.penstock.replicator.documents;

import dev.penstock.replicator.feed.DocumentSource;
import dev.penstock.storage.model.DocumentScan;
import dev.penstock.storage.model.DocumentScan.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The unfinished scans of one definition, in the order of their turns. It does no IO. One thread. */
final class Scans {

    /** Each step stores all scans. Values beyond this size touch so many documents that a scan of all is hardly more work. */
    private static final int MAX_CHARACTERS = 32 << 10;

    private static final int MAX_BEGUN = 8;

    private final List<DocumentScan> scans;

    Scans(List<DocumentScan> stored) {
        scans = new ArrayList<>(stored);
    }

    List<DocumentScan> all() {
        return List.copyOf(scans);
    }

    void replaceByBuild(long estimate, boolean sweeps) {
        scans.clear();
        scans.add(new DocumentScan(Kind.BUILD, 0, List.of(), 0, estimate));
        if (sweeps) {
            scans.add(new DocumentScan(Kind.SWEEP, 0, List.of(), 0, 0));
        }
    }

    void relink(List<Integer> tables, long since) {
        scans.removeIf(scan -> scan.kind() == Kind.LINKS);
        tables.forEach(table -> scans.add(new DocumentScan(Kind.LINKS, table, List.of(), since, 0)));
    }

    /** Adds a large change. It joins a scan that has not begun, so a row that changes all the time has at most two. */
    void add(DocumentSource.Roots roots, long since, long estimate) {
        List<DocumentScan> waiting =
                ofDocuments().filter(scan -> !scan.hasBegun()).toList();
        if (waiting.stream().anyMatch(scan -> scan.values().isEmpty())) {
            return;
        }
        long characters = Stream.concat(roots.values().stream(), scans.stream().flatMap(scan -> scan.values().stream()))
                .flatMap(List::stream)
                .mapToLong(text -> text.length() + 1)
                .sum();
        boolean isOfAll = roots.values().isEmpty() || characters > MAX_CHARACTERS;
        List<DocumentScan> merged = waiting.stream()
                .filter(scan -> isOfAll || scan.table() == roots.table())
                .toList();
        List<List<String>> values = Stream.concat(
                        merged.stream().flatMap(scan -> scan.values().stream()), roots.values().stream())
                .distinct()
                .toList();
        scans.removeAll(merged);
        scans.add(new DocumentScan(
                Kind.CHANGE,
                isOfAll ? 0 : roots.table(),
                isOfAll ? List.of() : values,
                merged.stream().mapToLong(DocumentScan::since).reduce(since, Math::min),
                merged.stream().mapToLong(DocumentScan::estimate).reduce(estimate, Math::max)));
    }

    Optional<DocumentScan> nextOfLinks() {
        return scans.stream().filter(scan -> scan.kind() == Kind.LINKS).findFirst();
    }

    /** Returns the sweep whose build has ended. */
    Optional<DocumentScan> dueSweep() {
        return scans.stream()
                .filter(scan ->
                        scan.kind() == Kind.SWEEP && scans.stream().noneMatch(other -> other.kind() == Kind.BUILD))
                .findFirst();
    }

    /** Returns the scans of documents that may go on. One that repeats a running scan waits for its end. */
    List<DocumentScan> ready() {
        List<DocumentScan> begun = ofDocuments().filter(DocumentScan::hasBegun).toList();
        return ofDocuments()
                .filter(scan -> scan.hasBegun()
                        || (begun.size() < MAX_BEGUN && begun.stream().noneMatch(other -> repeats(scan, other))))
                .toList();
    }

    private static boolean repeats(DocumentScan scan, DocumentScan other) {
        return scan.table() == other.table() && new HashSet<>(other.values()).containsAll(scan.values());
    }

    private Stream<DocumentScan> ofDocuments() {
        return scans.stream().filter(scan -> scan.kind() == Kind.BUILD || scan.kind() == Kind.CHANGE);
    }

    /** The scan goes to the end of the line. */
    void moved(DocumentScan from, DocumentScan to) {
        scans.remove(from);
        scans.add(to);
    }

    void finished(DocumentScan scan) {
        scans.remove(scan);
    }
}
