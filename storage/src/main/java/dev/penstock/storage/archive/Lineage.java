package dev.penstock.storage.archive;

import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The names of the ranges that a history shares with its ancestors, and then of its own. Offsets are as clients know them. One thread. */
final class Lineage {

    private final Catalog catalog;

    /** The last range that counts of each history, the oldest first. */
    private final List<FileName> ends;

    Lineage(Catalog catalog, List<FileName> ancestors, FileName last) {
        this.catalog = catalog;
        this.ends = Stream.concat(ancestors.stream(), Stream.of(last)).toList();
    }

    Catalog catalog() {
        return catalog;
    }

    FileName first() throws IOException {
        for (FileName end : ends) {
            if (catalog.histories().contains(end.history())
                    && catalog.first(end.history()).last() <= end.last()) {
                return catalog.first(end.history());
            }
        }
        return last();
    }

    FileName last() {
        return ends.getLast();
    }

    /** Returns the last range that begins at or before an offset. */
    Optional<FileName> floor(long offset) throws IOException {
        return offset >= last().first()
                ? Optional.of(last())
                : upTo(offset, BucketCatalog.PROBE, List.of(last())).reversed().stream()
                        .findFirst();
    }

    /** Returns the first range that begins at or after an offset. */
    Optional<FileName> ceiling(long offset) throws IOException {
        return from(offset, 1).stream().findFirst();
    }

    /** Walks from the range that may have one offset to the last that begins at or before another. */
    Walk<FileName> between(long first, long last) {
        return Walk.ofPages(before -> {
            Optional<FileName> floor = before.isEmpty() ? floor(first) : Optional.empty();
            if (floor.isPresent()) {
                return List.of(floor.get());
            }
            if (before.isPresent() && before.get().last() >= last) {
                return List.of();
            }
            return from(before.map(name -> name.first() + 1).orElse(first), Catalog.PAGE).stream()
                    .filter(name -> name.first() <= last)
                    .toList();
        });
    }

    /** Walks the ranges that begin at or before an offset, the newest first. */
    Walk<FileName> backFrom(long offset) {
        return Walk.ofPages(new Walk.Step<>() {
            private List<FileName> page = List.of();

            @Override
            public List<FileName> apply(Optional<FileName> later) throws IOException {
                page = later.isEmpty()
                        ? floor(offset).stream().toList()
                        : upTo(later.get().first() - 1, Catalog.PAGE, page);
                return page.reversed();
            }
        });
    }

    private List<FileName> from(long offset, int limit) throws IOException {
        for (FileName end : ends) {
            if (offset <= end.last()) {
                List<FileName> names = upToEnd(catalog.from(end.history(), offset, limit), end);
                if (!names.isEmpty()) {
                    return names;
                }
            }
        }
        return List.of();
    }

    /** @param like ranges whose size is a guess for the others */
    private List<FileName> upTo(long offset, int limit, List<FileName> like) throws IOException {
        long width = (like.getLast().last() - like.getFirst().first()) / like.size() + 1;
        for (FileName end : ends.reversed()) {
            List<FileName> names =
                    upToEnd(catalog.upTo(end.history(), Math.min(offset, end.last()), limit, width), end);
            if (!names.isEmpty()) {
                return names;
            }
        }
        return List.of();
    }

    private static List<FileName> upToEnd(List<FileName> names, FileName end) {
        return names.stream().filter(name -> name.last() <= end.last()).toList();
    }
}
