package dev.penstock.broker.features.sources.rowjudge;

import java.util.ArrayList;
import java.util.List;

/**
 * All that a seed decides. The source runs again when the last step is done.
 *
 * @param firstTables those that are published before the source is added
 */
record Story(long seed, Publication publication, List<Table> tables, List<Table> firstTables, List<Step> steps) {
    private static final int DRAWS = 36;

    static Story draw(long seed, int postgresVersion) {
        Dice dice = new Dice(seed);
        Publication publication = Publication.draw(dice, postgresVersion);
        Layout first = new Layout(Table.draw(dice, "notes", publication, postgresVersion));
        Layout second = new Layout(Table.draw(dice, "invoices", publication, postgresVersion));
        first.exists = true;
        second.exists = !dice.oneIn(3);
        Draft draft = new Draft(dice, List.of(first, second));
        List<Table> firstTables =
                draft.existing().stream().map(layout -> layout.table).toList();
        return new Story(seed, publication, List.of(first.table, second.table), firstTables, draft.draw());
    }

    /** The steps that were drawn so far, and the state that they lead to. */
    private static final class Draft {
        private final Dice dice;
        private final List<Layout> layouts;
        private final List<Step> steps = new ArrayList<>();
        private final List<Table> withExclusion = new ArrayList<>();
        private boolean isPaused;

        Draft(Dice dice, List<Layout> layouts) {
            this.dice = dice;
            this.layouts = layouts;
        }

        List<Step> draw() {
            existing().forEach(this::fill);
            layouts.forEach(this::createReader);
            for (int i = 0; i < DRAWS; i++) {
                if (i == DRAWS / 4) {
                    layouts.stream().filter(layout -> !layout.exists).forEach(this::createTable);
                }
                drawStep(dice.oneOf(existing()));
            }
            if (isPaused) {
                steps.add(new Step.Resume());
            }
            return List.copyOf(steps);
        }

        private void drawStep(Layout layout) {
            switch (dice.below(DRAWS)) {
                case 0, 1, 2, 3, 4 -> createReader(dice.oneOf(layouts));
                case 5, 6, 7, 8 -> migrate(layout);
                case 9, 10 -> {
                    steps.add(isPaused ? new Step.Resume() : new Step.Pause());
                    isPaused = !isPaused;
                }
                case 11, 12, 13 -> {
                    if (!isPaused) {
                        steps.add(new Step.CatchUp());
                    }
                }
                case 14 -> steps.add(new Step.Receive());
                case 15 -> exclude(layout);
                default -> write(layout);
            }
        }

        List<Layout> existing() {
            return layouts.stream().filter(layout -> layout.exists).toList();
        }

        private void createTable(Layout layout) {
            layout.exists = true;
            steps.add(new Step.CreateTable(layout.table, !layout.table.hasColumnList() && dice.oneIn(2)));
            fill(layout);
        }

        private void fill(Layout layout) {
            steps.add(new Step.Write(layout.table, new Writes(dice, layout).firstRows()));
        }

        private void createReader(Layout layout) {
            steps.add(new Step.CreateReader(Wish.draw(dice, layout)));
        }

        private void write(Layout layout) {
            List<String> statements = new ArrayList<>(new Writes(dice, layout).draw());
            if (dice.oneIn(5)) {
                statements.addAll(new Writes(dice, dice.oneOf(existing())).draw());
            }
            steps.add(new Step.Write(layout.table, statements));
        }

        private void migrate(Layout layout) {
            int partitions = layout.partitions;
            Writes writes = new Writes(dice, layout);
            boolean writesRows = dice.oneIn(4);
            List<String> before = writesRows ? writes.draw() : List.of();
            Migration.draw(dice, layout)
                    .ifPresent(migration -> steps.add(
                            new Step.Migrate(layout.table, before, migration, writesRows ? writes.draw() : List.of())));
            if (layout.partitions > partitions) {
                fill(layout);
            }
        }

        /** A column list leaves the column out already. */
        private void exclude(Layout layout) {
            if (!layout.table.hasColumnList() && !withExclusion.contains(layout.table)) {
                withExclusion.add(layout.table);
                steps.add(new Step.Exclude(layout.table, layout.name(Column.SECRET)));
            }
        }
    }
}
