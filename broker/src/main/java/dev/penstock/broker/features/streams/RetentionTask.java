package dev.penstock.broker.features.streams;

import dev.penstock.broker.engine.tasks.RepeatedProposal;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.MachineView;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.OptionalLong;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Trims events beyond their stream's retention, and logs what groups lose by it. It only proposes the time; apply
 * decides what is trimmed.
 */
public final class RetentionTask implements RepeatedProposal.Task {

    private static final Logger LOG = LoggerFactory.getLogger(RetentionTask.class);

    /** The period: retention is set in hours, but users try it with seconds. */
    private static final long PERIOD_MILLIS = 1_000;

    /** A group behind the retention loses events with each trim: one line a minute has the sum. */
    private static final long REPORT_MILLIS = 60_000;

    /** Some 50 MB of full batches, so that no entry takes long to apply. */
    private static final int MAX_BATCHES_PER_COMMAND = 200;

    /** Events lost since the last log line, by group id. */
    private final Map<Integer, Long> unreported = new ConcurrentHashMap<>();

    private OptionalLong reportedAt = OptionalLong.empty();

    @Override
    public String what() {
        return "what is over its retention";
    }

    @Override
    public long periodMillis() {
        return PERIOD_MILLIS;
    }

    @Override
    public List<Command> due(MachineView view, long logTimeMillis) {
        losses(view, logTimeMillis).forEach(LOG::warn);
        List<Command> trims = new ArrayList<>();
        view.streams().stream()
                .filter(stream -> view.trims().trimNeeded(stream.id(), logTimeMillis))
                .forEach(stream -> trims.add(new RetentionCommand.Trim(stream.id(), MAX_BATCHES_PER_COMMAND)));
        return trims;
    }

    /** Log lines that are due, one for each group. */
    List<String> losses(MachineView view, long logTimeMillis) {
        if (unreported.isEmpty()
                || (reportedAt.isPresent() && logTimeMillis - reportedAt.getAsLong() < REPORT_MILLIS)) {
            return List.of();
        }
        reportedAt = OptionalLong.of(logTimeMillis);
        List<String> sentences = new ArrayList<>();
        for (Integer id : List.copyOf(unreported.keySet())) {
            long atMost = Objects.requireNonNullElse(unreported.remove(id), 0L);
            // One that was removed meanwhile misses nothing.
            view.group(id)
                    .ifPresent(
                            group -> sentences.add(
                                    "Retention overtook the group '" + group.name() + "': at most " + atMost
                                            + " messages lost. Give the stream a longer retention, or have the group hold the log"));
        }
        return sentences;
    }

    /** Stored events grow old without new entries. */
    @Override
    public long nextMillis(MachineView view) {
        return view.streams().stream()
                .mapToLong(stream -> view.trims().nextTrimMillis(stream.id()))
                .min()
                .orElse(Long.MAX_VALUE);
    }

    /** Notes what groups lost, too. */
    @Override
    public boolean isThereMore(List<Reply> replies) {
        boolean more = false;
        for (Reply reply : replies) {
            if (reply instanceof Reply.Trimmed trimmed) {
                more |= trimmed.more();
                trimmed.overtaken().forEach(group -> unreported.merge(group.groupId(), group.atMost(), Long::sum));
            }
        }
        return more;
    }
}
