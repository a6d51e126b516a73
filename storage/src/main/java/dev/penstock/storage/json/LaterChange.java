package dev.penstock.storage.json;

import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.Lsn;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Optional;

/**
 * The member {@code superseded_by} of an event's metadata. It names a later change of the same row, because of which the event lacks
 * {@linkplain UnreadValues unread values}.
 *
 * @param action update, delete or truncate
 * @param commitLsn the LSN of its commit, as Postgres has sent it
 */
public record LaterChange(Action action, Lsn commitLsn) {

    public static final String MEMBER = "superseded_by";

    /** Reads the fragment {@code unparsed} of a stored event. */
    public static Optional<LaterChange> stored(JsonSlice unparsed) {
        JsonSlice member = unparsed.length() == 0
                ? JsonSlice.ABSENT
                : Omissions.metadata(unparsed).member(MEMBER);
        return member.length() > 0 && member.isObject()
                ? Optional.of(new LaterChange(
                        Action.valueOf(member.member("action").text().toUpperCase(Locale.ROOT)),
                        Lsn.parse(member.member("commit_lsn").text())))
                : Optional.empty();
    }

    /** Returns the member with a comma before it. It follows {@code unread} in the fragment {@code unparsed}. */
    public byte[] written() {
        return (",\"" + MEMBER + "\":{\"action\":\"" + action.word() + "\",\"commit_lsn\":\"" + commitLsn + "\"}")
                .getBytes(StandardCharsets.UTF_8);
    }
}
