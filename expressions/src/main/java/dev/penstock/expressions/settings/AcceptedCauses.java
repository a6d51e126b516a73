package dev.penstock.expressions.settings;

import dev.penstock.base.ports.Acceptance;
import dev.penstock.base.ports.Hazard;
import dev.penstock.base.ports.Risk;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.TaggedFields;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The causes that a consumer had when it accepted their risk. They tell which of its hazards a migration has brought since. Immutable.
 *
 * @param digests absent if they are not recorded, so that the words stand for every cause
 */
public record AcceptedCauses(Set<Risk> words, Optional<Set<Long>> digests) {

    static final int TAG = 60;

    /** These fill half of the room that the settings of a group have. Further causes count as not accepted. */
    private static final int MAX_DIGESTS = 8_192;

    public static AcceptedCauses of(GroupConfig group) {
        if (!group.settings().has(TAG)) {
            return new AcceptedCauses(AcceptedRisks.of(group), Optional.empty());
        }
        ByteBuffer in = ByteBuffer.wrap(group.settings().get(TAG));
        Set<Long> digests = new HashSet<>();
        for (int count = in.getInt(); count > 0; count--) {
            digests.add(in.getLong());
        }
        return new AcceptedCauses(AcceptedRisks.of(group), Optional.of(digests));
    }

    /** Returns whether the group has words whose causes are not recorded. */
    public static boolean areMissing(GroupConfig group) {
        return group.settings().has(AcceptedRisks.SETTING.tag())
                && !group.settings().has(TAG);
    }

    /** @param names returns all names that a table has had, because a cause stays the same when its table is renamed */
    public boolean covers(Hazard hazard, Function<String, Stream<String>> names) {
        return hazard.acceptable() == Hazard.Acceptable.YES
                && hazard.ids().stream().allMatch(id -> covers(hazard.risk(), id, names));
    }

    private boolean covers(Risk risk, Hazard.Id id, Function<String, Stream<String>> names) {
        return words.contains(risk)
                && digests.map(stored -> stored.contains(digest(risk, id, id.table()))
                                || names.apply(id.table()).anyMatch(name -> stored.contains(digest(risk, id, name))))
                        .orElse(true);
    }

    /**
     * Returns the causes after a request.
     *
     * @param found the hazards that the consumer has afterwards
     * @param areAll false if the source is not read, so that it may have further ones
     */
    public AcceptedCauses after(
            Acceptance request, List<Hazard> found, boolean areAll, Function<String, Stream<String>> names) {
        if (request.after().isEmpty() || (!areAll && digests.isEmpty())) {
            return new AcceptedCauses(request.after(), Optional.empty());
        }
        Set<Long> next = new HashSet<>(areAll ? Set.of() : digests.orElseThrow());
        for (Hazard hazard : found) {
            if (hazard.acceptable() == Hazard.Acceptable.YES && request.after().contains(hazard.risk())) {
                hazard.ids().stream()
                        .filter(id -> request.accepts(hazard) || covers(hazard.risk(), id, names))
                        .forEach(id -> next.add(digest(hazard.risk(), id, id.table())));
            }
        }
        return new AcceptedCauses(request.after(), Optional.of(next));
    }

    /** Returns the change of a group's fields that stores the digests. */
    public TaggedFields stored() {
        if (digests.isEmpty()) {
            return TaggedFields.NONE.removing(TAG);
        }
        List<Long> sorted = digests.get().stream().sorted().limit(MAX_DIGESTS).toList();
        ByteBuffer out =
                ByteBuffer.allocate(Integer.BYTES + sorted.size() * Long.BYTES).putInt(sorted.size());
        sorted.forEach(out::putLong);
        return TaggedFields.NONE.with(TAG, out.array());
    }

    private static long digest(Risk risk, Hazard.Id id, String table) {
        byte[] text =
                String.join("\0", risk.word(), id.kind(), table, id.detail()).getBytes(StandardCharsets.UTF_8);
        try {
            return ByteBuffer.wrap(MessageDigest.getInstance("SHA-256").digest(text))
                    .getLong();
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException("every Java has SHA-256", e);
        }
    }
}
