package dev.penstock.replicator.envelope;

import dev.penstock.storage.json.JsonString;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Names of an object's members as they are read. Refuses a member that comes twice. One thread; one object. */
final class MemberNames {

    /** Bounds the set of names, which takes ten times their bytes. Further members are ignored like these, but may repeat. */
    private static final int MAX_OTHERS = 1_000;

    private final List<String> known;
    private @Nullable Set<String> others;
    private int seen;

    MemberNames(List<String> known) {
        this.known = known;
    }

    /** The known name that it equals, found without a copy; "" for any other. */
    String next(JsonString name) throws MalformedEnvelopeException {
        for (int i = 0; i < known.size(); i++) {
            if (name.is(known.get(i))) {
                requireNew((seen & (1 << i)) == 0);
                seen |= 1 << i;
                return known.get(i);
            }
        }
        others = others == null ? new HashSet<>() : others;
        requireNew(others.size() == MAX_OTHERS || others.add(name.text()));
        return "";
    }

    static void requireNew(boolean isNew) throws MalformedEnvelopeException {
        if (!isNew) {
            throw new MalformedEnvelopeException(MalformedEnvelopeException.NO_OBJECT + " with each member once");
        }
    }
}
