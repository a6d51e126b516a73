package dev.penstock.storage.model;

/**
 * What an operator decides about a timer, without changing which rows it selects.
 *
 * @param maxOverdueMillis a row that is more overdue when it arrives is held back; 0 for no limit
 * @param round counts the decisions about held rows. Each row records the round in which it was held, so a decision never covers later ones.
 * @param dismissedBelow the rows of the rounds below this one never fire, and those of the other past rounds do
 * @param skipsLate whether a row above the limit is dismissed at once instead of being held back
 * @param isLimitChosen whether a user has said that there is to be no limit, which was once the default
 */
public record TimerControl(
        long maxOverdueMillis,
        boolean paused,
        long round,
        long dismissedBelow,
        boolean skipsLate,
        boolean isLimitChosen) {
    public static final TimerControl NONE = new TimerControl(0, false, 0, 0, false, false);

    public TimerControl withMaxOverdue(long millis) {
        return new TimerControl(millis, paused, round, dismissedBelow, skipsLate, isLimitChosen);
    }

    public TimerControl withSkipsLate(boolean skips) {
        return new TimerControl(maxOverdueMillis, paused, round, dismissedBelow, skips, isLimitChosen);
    }

    public boolean lacksLimitByDefault() {
        return maxOverdueMillis == 0 && !isLimitChosen;
    }

    public TimerControl withChosenLimit() {
        return new TimerControl(maxOverdueMillis, paused, round, dismissedBelow, skipsLate, true);
    }

    public TimerControl withPaused(boolean isPaused) {
        return new TimerControl(maxOverdueMillis, isPaused, round, dismissedBelow, skipsLate, isLimitChosen);
    }

    public TimerControl firingHeld() {
        return new TimerControl(maxOverdueMillis, paused, round + 1, dismissedBelow, skipsLate, isLimitChosen);
    }

    public TimerControl dismissingHeld() {
        return new TimerControl(maxOverdueMillis, paused, round + 1, round + 1, skipsLate, isLimitChosen);
    }
}
