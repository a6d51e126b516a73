package dev.penstock.broker.http.view;

import com.fasterxml.jackson.databind.node.ObjectNode;

/** The member in which an object names what the key may not see. Stateless. */
public final class Withheld {

    public static final String MEMBER = "withheld";

    private Withheld() {}

    /** Removes a member unless it is null, and names it as withheld. */
    public static void withhold(ObjectNode object, String member) {
        if (object.hasNonNull(member)) {
            object.remove(member);
            object.withArrayProperty(MEMBER).add(member);
        }
    }
}
