package dev.penstock.broker.features.sources.rowjudge;

/** The options of a story's publication. */
record Publication(boolean isViaRoot, boolean sendsGenerated) {
    /** This version of Postgres has brought virtual columns, and can publish stored generated ones. */
    static final int GENERATED_SINCE = 18;

    static Publication draw(Dice dice, int postgresVersion) {
        return new Publication(dice.oneIn(2), dice.oneIn(2) && postgresVersion >= GENERATED_SINCE);
    }

    String definition() {
        return "create publication penstock with (publish_via_partition_root = %b%s)"
                .formatted(isViaRoot, sendsGenerated ? ", publish_generated_columns = stored" : "");
    }
}
