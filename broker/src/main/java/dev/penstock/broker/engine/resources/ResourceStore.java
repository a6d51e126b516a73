package dev.penstock.broker.engine.resources;

import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

/** The resources of one kind in the cluster. The leader calls it on one thread, and every method may block. */
public interface ResourceStore {

    /**
     * The request that applies a file.
     *
     * @param isLate true when there is no more time to wait
     * @param unattended true if a node applies the file at its start
     * @param delete deletes a replaced resource, which may be of another kind
     */
    record Run(BooleanSupplier isLate, boolean unattended, Consumer<Resource> delete) {}

    /** Returns the members of each resource, with the secrets, which must not leave the node. */
    List<ObjectNode> read();

    /** Returns a resource as a new cluster needs it, which knows tables and columns only by the names that they have today. */
    default Resource exported(Resource stored) {
        return stored;
    }

    /** Returns a resource of the cluster without what a file may leave out and still be equal to it. */
    default Resource comparedWith(Resource wanted, Resource present) {
        return present.agreeingWith(wanted, exported(present));
    }

    /** Reports to {@code checks}, or throws, what the cluster would refuse in a creation, an update or a replacement. */
    void check(Change change, Checks checks);

    /** Says what a creation, an update or a deletion does beyond storing its values. */
    List<String> effects(Change change);

    /** Creates, updates or replaces a resource. */
    void write(Change change, Run run);

    void delete(Resource resource);
}
