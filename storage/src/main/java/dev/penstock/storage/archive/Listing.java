package dev.penstock.storage.archive;

import dev.penstock.storage.backup.BackupTarget;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Lists the events or the indexes beside a walk of ranges, which must rise. It begins at the first range, and holds one page. One thread. */
final class Listing {

    private final BackupTarget target;
    private final FileName.Kind kind;
    private final int page;
    private String history = "";
    private Walk<BackupTarget.Listed> files = Optional::empty;
    private Optional<BackupTarget.Listed> next = Optional.empty();

    Listing(BackupTarget target, FileName.Kind kind, int page) {
        this.target = target;
        this.kind = kind;
        this.page = page;
    }

    FileName.Kind kind() {
        return kind;
    }

    /** Returns the files that begin within a range. */
    List<BackupTarget.Listed> within(FileName range) throws IOException {
        List<BackupTarget.Listed> found = new ArrayList<>();
        Walk<BackupTarget.Listed> walk = between(range.history(), range.first(), range.last());
        for (Optional<BackupTarget.Listed> file = walk.next(); file.isPresent(); file = walk.next()) {
            found.add(file.get());
        }
        return found;
    }

    /** Walks the files that begin at one of two offsets or between them. */
    Walk<BackupTarget.Listed> between(String ofHistory, long first, long last) throws IOException {
        String folder = kind.folder(ofHistory);
        String begin = folder + FileName.offset(first);
        String end = folder + FileName.offset(last) + "~";
        if (!history.equals(ofHistory)) {
            history = ofHistory;
            files = Walk.ofPages(before ->
                    target.list(folder, before.map(BackupTarget.Listed::name).orElse(begin), page));
            next = files.next();
        }
        return () -> {
            while (next.isPresent() && next.get().name().compareTo(end) < 0) {
                BackupTarget.Listed file = next.get();
                next = files.next();
                if (file.name().compareTo(begin) >= 0 && kind.isFile(file.name())) {
                    return Optional.of(file);
                }
            }
            return Optional.empty();
        };
    }
}
