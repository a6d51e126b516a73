package dev.penstock.broker.features.sources.rowjudge;

import java.util.List;

/** One thing that the application or the user of Penstock does in a {@link Story}. */
sealed interface Step {
    /** Creates an empty table while the source exists, and publishes it. */
    record CreateTable(Table table, boolean isPublishedByRoute) implements Step {}

    /** One transaction. The table is the first that it writes to. */
    record Write(Table table, List<String> statements) implements Step {}

    /** One transaction, which may also write rows before and after the migration. */
    record Migrate(Table table, List<String> before, Migration migration, List<String> after) implements Step {}

    /** Excludes {@link Column#SECRET}, which has this name now. */
    record Exclude(Table table, String name) implements Step {}

    record CreateReader(Wish wish) implements Step {}

    record Pause() implements Step {}

    record Resume() implements Step {}

    /** Waits until the source has stored all commits. */
    record CatchUp() implements Step {}

    /** Each reader takes the messages that it can get now. */
    record Receive() implements Step {}
}
