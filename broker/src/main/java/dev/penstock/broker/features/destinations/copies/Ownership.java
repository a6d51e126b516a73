package dev.penstock.broker.features.destinations.copies;

import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.SourceTables;
import dev.penstock.sinks.types.spi.Copy;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Decides to which targets a mirror may write. It touches one that had rows only when these are known to be  of its source. */
public record Ownership(CopyStatus copy) {

    public static final String OCCUPIED = "its target had rows before the sink came";

    public enum Found {
        EMPTY,
        OCCUPIED,
        /** Most rows are of the source, or an operator has confirmed the target. */
        OWN
    }

    /** @param tables the ids of tables whose rows belong there, of which the sink has passed all migrations if it was found empty */
    public record Look(String target, int tableId, Collection<Integer> tables, Found found) {}

    public static boolean isForeign(long rows, long unknown) {
        return unknown > rows / 2;
    }

    /** Returns true if the target has to be recorded before it is written. */
    public boolean isNew(String target) {
        return (isMirror() || copy.plan().target().isPresent())
                && copy.record()
                        .targets()
                        .filter(all -> all.find(target)
                                .map(known -> known.tableId() == 0)
                                .orElse(!isFull(all)))
                        .isPresent();
    }

    /** A sink with too many targets is never compared, so it deletes no surplus rows. */
    public boolean mayWrite(String target) {
        return !isMirror()
                || copy.record()
                        .targets()
                        .map(all -> all.find(target)
                                .map(WrittenTargets.Target::isOwn)
                                .orElse(isFull(all)))
                        .orElse(true);
    }

    public boolean hasTooManyTargets() {
        return copy.record().targets().filter(Ownership::isFull).isPresent();
    }

    private static boolean isFull(WrittenTargets all) {
        return all.byName().size() > WrittenTargets.MAX_TARGETS;
    }

    /** Returns what is known of a target, and asks the destination only for a mirror. */
    public Found find(String target, int tableId, Copy destination) {
        if (!isMirror()) {
            return Found.OCCUPIED;
        }
        if (destination.lists() && isEmpty(target, destination)) {
            return Found.EMPTY;
        }
        TableState state = copy.record().tables().get(tableId);
        boolean wasFilledBefore = state != null
                && state.phase() != TableState.Phase.FILLING
                && copy.record()
                        .targets()
                        .filter(all -> all.isInherited() && all.find(target).isEmpty())
                        .isPresent();
        return wasFilledBefore || !destination.lists() ? Found.OWN : Found.OCCUPIED;
    }

    /** Returns the present record with what was found since this state, unless the sink has changed meanwhile. */
    public CopyRecord recording(Collection<Look> looks, CopyStatus present) {
        CopyRecord record = present.record();
        if (!record.marks().equals(copy.record().marks())) {
            return record;
        }
        Ownership known = new Ownership(present);
        Map<String, WrittenTargets.Target> targets = new HashMap<>();
        List<Map.Entry<Integer, Cause>> causes = new ArrayList<>();
        for (Look look : looks) {
            targets.put(look.target, new WrittenTargets.Target(look.found != Found.OCCUPIED, look.tableId));
            if (look.found == Found.EMPTY) {
                look.tables.forEach(id ->
                        causes.add(Map.entry(id, new Cause.FoundEmpty(copy.now().revision() - 1))));
            } else if (look.found == Found.OCCUPIED && known.isNew(look.target) && !known.mayWrite(look.target)) {
                causes.add(Map.entry(look.tableId, new Cause.Doubted(OCCUPIED, SourceTables.Surplus.POSSIBLE)));
            }
        }
        return record.after(causes, present.now()).withTargets(record.targets().map(all -> all.with(targets)));
    }

    /** One target that may not be read must not hold up the others. Its own pass names the cause. */
    public static boolean isEmpty(String target, Copy destination) {
        try {
            return destination.isEmpty(target);
        } catch (InvalidEventException e) {
            return false;
        } catch (Copy.Failed e) {
            if (e.mayPass()) {
                throw e;
            }
            return false;
        }
    }

    private boolean isMirror() {
        return copy.plan().traits().isMirror();
    }
}
