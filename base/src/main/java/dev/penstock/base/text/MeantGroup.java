package dev.penstock.base.text;

import dev.penstock.storage.model.GroupName;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Names the group or queue that was probably meant. Pure. */
public final class MeantGroup {

    private MeantGroup() {}

    /**
     * Returns the known name that differs from the wrong one only by its suffix, its case or a small typo.
     *
     * @param known the names that the reader of the result may know
     */
    public static Optional<String> of(String wrong, Collection<String> known) {
        boolean fifo = GroupName.isFifo(wrong);
        String plain = GroupName.withoutSuffix(wrong);
        // Of names that are equally near, the first one wins.
        List<String> preferred = known.stream()
                .sorted(Comparator.comparing(
                                (String name) -> !GroupName.withoutSuffix(name).equals(plain))
                        .thenComparing(name -> GroupName.isFifo(name) != fifo)
                        .thenComparing(Comparator.naturalOrder()))
                .toList();
        return DidYouMean.nearest(stem(wrong), preferred, MeantGroup::stem);
    }

    /** Returns what names have in common that differ only by their suffix or their case. */
    public static String stem(String name) {
        return GroupName.withoutSuffix(name.toLowerCase(Locale.ROOT));
    }
}
