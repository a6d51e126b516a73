package dev.penstock.broker.features.destinations;

import dev.penstock.broker.features.deadletters.DeadLetterService;
import dev.penstock.broker.features.deadletters.LateChanges;
import dev.penstock.storage.model.DeadLetter;
import dev.penstock.storage.model.EventFilter;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/**
 * Redrives the dead letters that a group has got since some time, one page of them at a time.
 *
 * @param numbers the dead letters of the page that are new enough
 */
public record Recovery(DeadLetterService deadLetters, String group, List<Long> numbers, DeadLetterService.Page page) {

    /** Reads the page that begins with the number {@code from}, and blocks on the store. */
    public static Recovery since(DeadLetterService deadLetters, String group, long wallMillis, long from) {
        DeadLetterService.Page page =
                deadLetters.list(new DeadLetterService.Query(group, from, DeadLetterService.MAX_LISTED, false));
        List<Long> numbers = page.deadLetters().stream()
                .map(DeadLetterService.Listed::deadLetter)
                .filter(deadLetter -> deadLetter.deadLetteredWallMillis() >= wallMillis)
                .map(DeadLetter::number)
                .toList();
        return new Recovery(deadLetters, group, numbers, page);
    }

    public CompletableFuture<DeadLetterService.Changed> redrive() {
        int looked = page.deadLetters().size();
        if (numbers.isEmpty()) {
            return CompletableFuture.completedFuture(
                    new DeadLetterService.Changed(page.logIndex(), 0, looked, page.next(), LateChanges.NONE));
        }
        return deadLetters
                .redrive(new DeadLetterService.Selection(
                        group, EventFilter.ALL, numbers, numbers.get(0), numbers.size()))
                // A redrive that takes long ends early, within the page.
                .thenApply(changed -> new DeadLetterService.Changed(
                        changed.logIndex(),
                        changed.changed(),
                        looked,
                        changed.next().isPresent() ? changed.next() : page.next(),
                        changed.late()));
    }
}
