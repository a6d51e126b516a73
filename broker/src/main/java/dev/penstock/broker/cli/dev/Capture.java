package dev.penstock.broker.cli.dev;

import dev.penstock.broker.cli.dev.DevDatabase.Table;
import dev.penstock.broker.features.sources.api.DevApi;
import dev.penstock.client.PenstockException;
import dev.penstock.client.SourceInfo;
import dev.penstock.client.Sources;
import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the source reading through migrations and resets. It has a thread of its own, so that a new table never waits while a resource file
 * is applied. Thread-safe.
 */
public final class Capture {
    static final String KEY_EXCLUDED = "key_excluded";

    private static final org.slf4j.Logger LOG = org.slf4j.LoggerFactory.getLogger(Capture.class);
    private static final Duration INTERVAL = Duration.ofMillis(200);
    private static final Duration START_INTERVAL = Duration.ofMillis(30);
    private static final Duration START_TIMEOUT = Duration.ofSeconds(90);
    private static final Duration STOP_TIMEOUT = Duration.ofSeconds(3);

    private final Sources sources;
    private final ColumnRequests columns;
    private final DevDatabase database;
    private final Choices choices;
    private final Optional<TestRequests> tests;
    private final Consumer<String> say;
    private final Notices leftOut;
    private final Notices notes;
    private final Notices trouble;

    /** The quoted names of tables that have rows for which there was no event. */
    private final Set<String> missed = new HashSet<>();

    /** Why the database is not followed any more. */
    private volatile Optional<DevException> refusal = Optional.empty();

    /** The tables that had rows when the last step published them. */
    private volatile List<String> late = List.of();

    private List<String> captured = List.of();
    private Map<String, Object> settings = Map.of();
    private boolean isReset;
    private boolean hadGap;
    private @Nullable Thread thread;

    /** @param tables those of the command line, which replace those of the file */
    public record Choices(
            String clusterId,
            String stream,
            List<String> tables,
            Map<String, Object> sourceSettings,
            boolean isThrowaway) {}

    public Capture(
            Sources sources,
            ColumnRequests columns,
            DevDatabase database,
            Choices choices,
            Optional<TestRequests> tests,
            Consumer<String> say) {
        this.sources = sources;
        this.columns = columns;
        this.database = database;
        this.choices = choices;
        this.tests = tests;
        this.say = say;
        this.leftOut = new Notices(say);
        this.notes = new Notices(say);
        this.trouble = new Notices(say);
    }

    /** Publishes the tables. It does not need the node, which can start meanwhile. */
    public synchronized void prepare(Declared declared) throws SQLException, InterruptedException, DevException {
        database.removeAbandoned();
        isReset = database.createPublication();
        select(declared);
    }

    /** Returns when changes are captured. */
    public synchronized void start(Declared declared) throws SQLException, InterruptedException, DevException {
        List<SourceInfo> earlier = sources.list();
        String slot = database.asSource(choices.stream()).slot();
        for (SourceInfo source : earlier) {
            if (source.slot().equals(slot) && !source.name().equals(choices.stream())) {
                throw new DevException("the data directory has the stream " + source.name() + ", but this run needs "
                        + choices.stream() + ": use the same --apply as before, or name another --data-dir");
            }
        }
        isReset &= !earlier.isEmpty();
        excludeColumns(declared);
        configure(declared);
        if (!earlier.isEmpty()) {
            sources.resume(choices.stream());
        }
        awaitStreaming();
        thread = new Thread(this::follow, "penstock-capture");
        thread.setDaemon(true);
        thread.start();
    }

    /** Follows a change of the file's source. */
    public synchronized void update(Declared declared) throws InterruptedException, DevException {
        if (!declared.stream().equals(choices.stream())) {
            throw new DevException("the file now has the stream " + declared.stream() + " in place of "
                    + choices.stream() + ": start penstock dev again");
        }
        try {
            // The connection may be new, and lead to another database.
            isReset |= database.createPublication();
            excludeColumns(declared);
            select(declared);
            configure(declared);
        } catch (SQLException | PenstockException e) {
            database.disconnect();
            throw new DevException(String.valueOf(e.getMessage()));
        }
    }

    public synchronized List<String> tables() {
        return captured;
    }

    /** Throws if a cluster has come to read the database. */
    public void requireFollowing() throws DevException {
        Optional<DevException> found = refusal;
        if (found.isPresent()) {
            throw found.get();
        }
    }

    /** Call it on the thread that has called {@link #start}. */
    public void stop() throws InterruptedException {
        if (thread != null) {
            thread.interrupt();
            thread.join(STOP_TIMEOUT.toMillis());
        }
    }

    /** As in production, the rows that a table has when it is selected are not sent. */
    private void select(Declared declared) throws SQLException, InterruptedException, DevException {
        List<String> patterns = choices.tables().isEmpty() ? declared.tables() : choices.tables();
        database.select(new PublicationSql.Selection(patterns, declared.publication()));
        database.createTrigger();
        publishAll();
        List<String> lines = new ArrayList<>();
        for (String pattern : patterns) {
            if (!database.publishes(pattern)) {
                String problem = "the database has no table " + pattern + " that can be captured";
                if (thread == null
                        && (choices.isThrowaway() || !choices.tables().isEmpty())) {
                    throw new DevException(problem + ": correct the name, or run the migrations first");
                }
                lines.add("note: " + problem + " yet");
            }
        }

        notes.show(lines);
    }

    private void publishAll() throws SQLException, InterruptedException, DevException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        List<Table> pending = look().stream().filter(Table::needsChange).toList();
        while (!pending.isEmpty()) {
            if (System.nanoTime() - deadline > 0) {
                throw new DevException(
                        pending.get(0).name() + " cannot be published while an open transaction writes to it");
            }
            for (Table table : pending) {
                database.change(table);
            }
            pending = look().stream().filter(Table::needsChange).toList();
            trouble.show(pending.stream()
                    .map(table -> "waiting for an open transaction that writes to " + table.name())
                    .toList());
            Thread.sleep(START_INTERVAL.toMillis());
        }
    }

    private void configure(Declared declared) {
        Map<String, Object> wanted = declared.settings();
        wanted.putAll(choices.sourceSettings());
        if (!wanted.equals(settings)) {
            sources.add(database.asSource(choices.stream()), wanted);
            settings = wanted;
        }
    }

    /**
     * Comes before the source gets the tables, so that it stores no value. A throw-away database has all its tables, so there the node refuses
     * what production would refuse, such as a mistyped name.
     */
    private void excludeColumns(Declared declared) throws SQLException, InterruptedException, DevException {
        if (!declared.knowsExcludedColumns()) {
            throw new DevException(
                    "excluded_columns: list the columns that must not be stored, or remove this member if there are none");
        }
        List<DevApi.Column> present = new ArrayList<>();
        List<DevApi.Column> coming = new ArrayList<>();
        for (Map.Entry<String, List<String>> table : declared.excludedColumns().entrySet()) {
            List<String> existing = choices.isThrowaway() ? table.getValue() : database.columns(table.getKey());
            for (String name : table.getValue()) {
                (existing.contains(name) ? present : coming).add(new DevApi.Column(table.getKey(), name));
            }
        }
        if (!present.isEmpty() || !coming.isEmpty()) {
            columns.exclude(database.exclusion(choices.stream(), present, coming));
        }
        coming.forEach(column -> say.accept("note: " + column.table() + "." + column.name()
                + " does not exist yet, and is excluded when a migration adds it"));
    }

    private void awaitStreaming() throws SQLException, InterruptedException, DevException {
        long deadline = System.nanoTime() + START_TIMEOUT.toNanos();
        for (SourceInfo source = step(); !isStreaming(source); source = step()) {
            if (source.code().equals(KEY_EXCLUDED)) {
                throw new DevException("take the column out of excluded_columns, and name another --data-dir, because "
                        + source.detail());
            }
            if (System.nanoTime() - deadline > 0) {
                throw new DevException(
                        "changes are not captured: " + Objects.requireNonNullElse(source.detail(), source.code()));
            }
            Thread.sleep(START_INTERVAL.toMillis());
        }
    }

    private void follow() {
        try {
            while (true) {
                awaitTurn();
                attempt();
            }
        } catch (DevException refused) {
            refusal = Optional.of(refused);
        } catch (InterruptedException stopped) {
            Thread.currentThread().interrupt();
        }
    }

    private void awaitTurn() throws InterruptedException {
        try {
            if (tests.isPresent()) {
                tests.get().awaitNext(late);
                return;
            }
        } catch (IOException e) {
            LOG.debug("the node is not asked for tests in this round: {}", e.getMessage());
        }
        Thread.sleep(INTERVAL.toMillis());
    }

    private synchronized void attempt() throws DevException {
        late = List.of();
        try {
            boolean isPaused = step().state().equals("paused");
            trouble.show(
                    isPaused
                            ? List.of(
                                    "the source is paused, so you can drop the database; a new one is captured by itself")
                            : List.of());
        } catch (SQLException e) {
            database.disconnect();
            trouble.show(List.of("waiting for the database: "
                    + String.valueOf(e.getMessage()).lines().findFirst().orElse("")));
        } catch (RuntimeException e) {
            if (!Thread.currentThread().isInterrupted()) {
                trouble.show(List.of("cannot follow the database: " + e.getMessage()));
            }
        }
    }

    private SourceInfo step() throws SQLException, DevException {
        database.requireNoActiveCluster();
        isReset |= database.createPublication();
        database.createTrigger();
        List<Table> tables = look();
        if (tables.stream().anyMatch(Table::needsChange)) {
            change(tables);
            tables = look();
        }
        if (isReset) {
            // This ends a pause, and makes a source that is waiting to try again find its gap at once.
            sources.pause(choices.stream());
            sources.resume(choices.stream());
            isReset = false;
        }
        SourceInfo source = sources.show(choices.stream());
        if (source.state().equals("paused")) {
            if (database.isBeingDropped()) {
                database.leave(choices.clusterId());
            }
        } else if (source.phase().equals("stopped")) {
            hadGap = true;
            sources.acceptGap(choices.stream(), false);
            findRowsOfGap();
        } else if (isStreaming(source)) {
            findRowsOfGap();
            backfill(tables);
        }
        return source;
    }

    private void change(List<Table> tables) throws SQLException {
        List<String> withRows = new ArrayList<>();
        for (Table table : tables) {
            if (table.needsChange() && database.change(table)) {
                missed.add(table.quoted());
                withRows.add(table.name());
            }
        }
        late = List.copyOf(withRows);
    }

    /** Reads the tables, and says what has changed. */
    private List<Table> look() throws SQLException {
        database.chooseNamesOfPartitions();
        List<Table> tables = database.tables();
        leftOut.show(tables.stream()
                .flatMap(table ->
                        table.problem().map(why -> "note: " + table.name() + " is not captured: " + why).stream())
                .toList());
        Set<String> before = Set.copyOf(captured);
        captured = tables.stream().filter(Table::published).map(Table::name).toList();
        List<String> added =
                captured.stream().filter(name -> !before.contains(name)).toList();
        if (thread != null && !added.isEmpty()) {
            say.accept("capturing " + String.join(", ", added));
        }
        return tables;
    }

    private void findRowsOfGap() throws SQLException {
        if (!hadGap) {
            return;
        }
        for (Table table : database.tables()) {
            if (table.published() && database.hasRows(table)) {
                missed.add(table.quoted());
            }
        }
        hadGap = false;
        say.accept(
                "the database or its slot was replaced, and changes are captured again; a production node would stop at this gap");
    }

    private void backfill(List<Table> tables) {
        missed.retainAll(tables.stream().map(Table::quoted).collect(Collectors.toSet()));
        for (Table table : tables) {
            if (table.published() && missed.contains(table.quoted())) {
                sources.backfillShared(choices.stream(), table.quoted(), null, null);
                missed.remove(table.quoted());
                say.accept("note: " + table.name()
                        + " got rows before it was captured, so these arrive with the action read");
            }
        }
    }

    private static boolean isStreaming(SourceInfo source) {
        return source.state().equals("streaming") && source.phase().equals("ready");
    }
}
