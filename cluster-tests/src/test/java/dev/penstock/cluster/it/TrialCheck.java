package dev.penstock.cluster.it;

import dev.penstock.cluster.check.Change;
import dev.penstock.cluster.check.History;
import dev.penstock.cluster.check.HistoryChecker;
import dev.penstock.cluster.check.LogEntry;
import dev.penstock.cluster.check.RowOrderChecker;
import dev.penstock.cluster.check.Transaction;
import dev.penstock.cluster.check.Verdict;
import dev.penstock.cluster.load.ConsumerRecord;
import dev.penstock.cluster.load.LogReader;
import java.util.ArrayList;
import java.util.List;

/** The checks after a {@link Trial}, which collect a sentence for each broken promise. Confined to one thread. */
final class TrialCheck {
    private final LogReader.Stretch log;
    private final List<Transaction> committed;
    private final List<String> violations = new ArrayList<>();

    /** @param log of one node, with which all else is compared */
    TrialCheck(LogReader.Stretch log, List<Transaction> committed) {
        this.log = log;
        this.committed = committed;
    }

    void compareWithNode(String url, LogReader.Stretch other) {
        other.firstDifference(log)
                .ifPresent(offset -> violations.add(
                        "the log of " + url + " differs from that of the first node at offset " + offset));
    }

    /** @param decoded what Postgres' own decoding shows, in commit order */
    void compareWithPostgres(List<Change> decoded) {
        List<LogEntry> entries = log.entries();
        long written = HistoryChecker.countChanges(committed);
        if (entries.size() != decoded.size() || written != decoded.size()) {
            violations.add("the sessions committed %d changes, Postgres decoded %d, and the log has %d"
                    .formatted(written, decoded.size(), entries.size()));
        }
        for (int i = 0; i < Math.min(entries.size(), decoded.size()); i++) {
            if (!entries.get(i).change().equals(decoded.get(i))) {
                violations.add("the log has " + entries.get(i) + " where Postgres committed " + decoded.get(i));
                return;
            }
        }
    }

    void checkGroup(Trial.Group group, ConsumerRecord record) {
        History history = new History(committed, log.entries(), record.deliveries(), record.settlements());
        String prefix = "group " + group.name() + ": ";
        Verdict verdict = new HistoryChecker(history).check(Trial.VISIBILITY.toNanos());
        if (!verdict.clean()) {
            violations.add(prefix + verdict);
        }
        if (group.ordered()) {
            RowOrderChecker.check(history).forEach(violation -> violations.add(prefix + violation));
        }
        history.deliveries().stream()
                .filter(delivery -> delivery.offset() < log.from())
                .findFirst()
                .ifPresent(delivery -> violations.add(
                        prefix + "offset " + delivery.offset() + " was settled before this trial, and came again"));
    }

    List<String> violations() {
        return List.copyOf(violations);
    }
}
