package dev.penstock.storage.machine;

import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.HistoryCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.Reply.Rejected;
import dev.penstock.storage.command.Reply.Rejection;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.SourceState;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.table.AddedSourceTable;
import dev.penstock.storage.table.PausedSourceTable;
import dev.penstock.storage.table.SourceDefinitionTable;
import dev.penstock.storage.table.TakeoverTable;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Adds, pauses, resumes and removes sources for operators; leaders follow the result. Reads the whole table for an
 * added source, which {@link #MAX_SOURCES} bounds; touches at most four rows.
 */
final class AddedSourceHandler {

    /** Limit: each source has threads and connections of its own on the leader. */
    static final int MAX_SOURCES = AddedSource.MAX_SOURCES;

    static final int MAX_TEXT = 2_048;
    static final int MAX_TABLES = 1_000;

    private final MachineState state;

    AddedSourceHandler(MachineState state) {
        this.state = state;
    }

    Reply put(ApplyContext entry, Command.PutSource c) {
        return put(entry, c, TaggedFields.NONE);
    }

    Reply put(ApplyContext entry, Command.PutSourceWithSettings c) {
        return put(entry, c.put(), c.settings());
    }

    private Reply put(ApplyContext entry, Command.PutSource c, TaggedFields change) {
        String fault = faultOf(c);
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        SourceSetup setup = c.setup();
        SourceState reached = state.source(c.source()).orElse(null);
        if (reached != null
                && !(reached.database().equals(setup.database())
                        && reached.slot().equals(setup.slot())
                        && reached.publication().equals(setup.publication()))) {
            return SourceHandler.conflict(
                    reached,
                    "database " + reached.database() + ", slot " + reached.slot() + ", publication "
                            + reached.publication() + "; use these or another name, or delete its stream first");
        }
        Optional<AddedSource> before = AddedSourceTable.get(entry.tx, c.source());
        if (before.isEmpty() && AddedSourceTable.all(entry.tx).size() >= MAX_SOURCES) {
            return new Rejected(
                    Rejection.SOURCE_CONFLICT,
                    "expected fewer than " + MAX_SOURCES + " added sources; remove one first");
        }
        TaggedFields settings =
                before.map(AddedSource::settings).orElse(TaggedFields.NONE).changedBy(change);
        fault = settings.fault();
        if (fault != null) {
            return Refusal.malformed(fault);
        }
        AddedSourceTable.put(entry.tx, before, new AddedSource(c.source(), entry.index, setup, settings));
        return new Reply.SourcesChanged(before.isPresent());
    }

    Reply define(ApplyContext entry, Command.ChangeDefinition c) {
        if (!NameRules.isValid(c.source())) {
            return unknown(c.source());
        }
        SourceDefinition changed = SourceDefinitionTable.get(
                        entry.tx, c.source(), state.source(c.source()).isPresent())
                .minus(c.removed())
                .plus(c.added());
        if (changed.entries() > SourceDefinition.MAX_ENTRIES) {
            return Refusal.malformed("expected at most " + SourceDefinition.MAX_ENTRIES
                    + " added tables, excluded columns and tables with old values in a source");
        }
        SourceDefinitionTable.put(entry.tx, c.source(), changed);
        return new Reply.SourcesChanged(true);
    }

    Reply pause(ApplyContext entry, Command.PauseSource c) {
        boolean known = NameRules.isValid(c.source())
                && (state.source(c.source()).isPresent()
                        || AddedSourceTable.get(entry.tx, c.source()).isPresent());
        if (!known) {
            return unknown(c.source());
        }
        PausedSourceTable.set(entry.tx, c.source(), c.paused());
        return new Reply.SourcesChanged(true);
    }

    Reply pause(ApplyContext entry, HistoryCommand.PauseCluster c) {
        TakeoverTable.setPaused(entry.tx, c.paused());
        return new Reply.SourcesChanged(true);
    }

    Reply claim(ApplyContext entry, HistoryCommand.ClaimSlot c) {
        if (!NameRules.isValid(c.source())) {
            return unknown(c.source());
        }
        TakeoverTable.setClaim(entry.tx, c.source(), c.claim());
        return new Reply.Done();
    }

    /** Keeps the stream and the source's position in it: a source added again continues from there. */
    Reply remove(ApplyContext entry, Command.RemoveSource c) {
        if (!NameRules.isValid(c.source())
                || AddedSourceTable.get(entry.tx, c.source()).isEmpty()) {
            return unknown(c.source());
        }
        AddedSourceTable.delete(entry.tx, c.source());
        PausedSourceTable.set(entry.tx, c.source(), false);
        if (state.source(c.source()).isEmpty()) {
            TakeoverTable.setClaim(entry.tx, c.source(), SlotClaim.NONE);
            SourceDefinitionTable.delete(entry.tx, c.source());
        }
        return new Reply.SourcesChanged(true);
    }

    private static Rejected unknown(String source) {
        return new Rejected(Rejection.UNKNOWN_SOURCE, "expected a known source, but there is no '" + source + "'");
    }

    private static @Nullable String faultOf(Command.PutSource c) {
        SourceSetup setup = c.setup();
        if (!NameRules.isValid(c.source())) {
            return "expected a source name of " + NameRules.RULE;
        }
        List<String> needed = List.of(setup.url(), setup.database(), setup.slot(), setup.publication());
        if (needed.stream().anyMatch(text -> text.isEmpty() || text.length() > MAX_TEXT)) {
            return "expected URL, database, slot and publication of 1 to " + MAX_TEXT + " characters";
        }
        if (setup.tables().size() > MAX_TABLES) {
            return "expected at most " + MAX_TABLES + " tables";
        }
        if (setup.password().length > AddedSource.MAX_PASSWORD_BYTES) {
            return "expected a sealed password of at most " + AddedSource.MAX_PASSWORD_BYTES + " bytes";
        }
        return null;
    }
}
