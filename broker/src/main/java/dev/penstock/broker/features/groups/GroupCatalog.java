package dev.penstock.broker.features.groups;

import dev.penstock.base.kinds.ConsumerKind;
import dev.penstock.base.kinds.GroupDelivery;
import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.LeaderView;
import dev.penstock.base.ports.Streams;
import dev.penstock.storage.machine.MachineView;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Searches, sorts and pages the groups. A description takes several reads, so only the groups of a page are described;
 * the order by backlog comes from a summary of all groups, which all callers share. Thread-safe; reads the store.
 */
public final class GroupCatalog {

    /** A summary is kept for this many times as long as it took, so that summaries need a fiftieth of a core at most. */
    private static final int KEEP_FACTOR = 50;

    /** A request waits for a new summary only if the last one took less than this. */
    private static final long QUICK_NANOS = TimeUnit.MILLISECONDS.toNanos(50);

    /** @param search part of the name, in any case */
    public record Query(
            String search,
            Optional<String> stream,
            Optional<GroupDelivery> delivery,
            boolean byBacklog,
            int skip,
            int limit) {}

    /** @param total number of groups that match */
    public record Page(long logIndex, List<GroupDescription> groups, int total) {}

    /** The figures of a group at the time of a summary. */
    public record Summary(
            String name,
            GroupDelivery delivery,
            long backlog,
            boolean isBacklogKnown,
            long inFlight,
            long oldestUnsettledMillis) {}

    private record Name(int id, String name, String lowerCase, int streamId) {}

    /** @param version changes whenever a group is created or deleted */
    private record Names(List<Long> version, List<Name> sorted) {}

    private record Summaries(Map<Integer, Summary> byId, long endNanos, long tookNanos) {}

    private record Ranking(List<Name> names, Map<Integer, Summary> summaries, List<Name> largestFirst) {

        /** Both are replaced whenever they change, and comparing their contents would take as long as sorting. */
        @SuppressWarnings("ReferenceEquality")
        boolean isOf(List<Name> otherNames, Map<Integer, Summary> otherSummaries) {
            return names == otherNames && summaries == otherSummaries;
        }
    }

    private final AppliedState state;
    private final LeaderView leader;
    private final GroupDescriptions descriptions;
    private final LongSupplier nanoTime;
    private final AtomicLong deletions = new AtomicLong();
    private final Object summarizing = new Object();
    private volatile Names names = new Names(List.of(), List.of());
    private volatile @Nullable Summaries summaries;
    private volatile @Nullable Ranking ranking;

    GroupCatalog(AppliedState state, LeaderView leader, GroupDescriptions descriptions, LongSupplier nanoTime) {
        this.state = state;
        this.leader = leader;
        this.descriptions = descriptions;
        this.nanoTime = nanoTime;
    }

    void deleted() {
        deletions.incrementAndGet();
    }

    /** @param visible names of the groups that the caller may see */
    public Page page(Query query, Predicate<String> visible) {
        Map<Integer, Summary> known = query.byBacklog() || query.delivery().isPresent() ? latest() : Map.of();
        long deleted = deletions.get();
        try (MachineView view = state.openView()) {
            Optional<Integer> stream =
                    query.stream().map(name -> Streams.named(name, state, view).id());
            String search = query.search().toLowerCase(Locale.ROOT);
            List<Name> all = names(view, deleted);
            List<Name> matching = (query.byBacklog() ? largestFirst(all, known) : all)
                    .stream()
                            .filter(group -> group.lowerCase().contains(search)
                                    && stream.orElse(group.streamId()) == group.streamId())
                            .filter(group -> visible.test(group.name()))
                            .filter(group -> query.delivery().isEmpty()
                                    || query.delivery().equals(delivery(view, known, group.id())))
                            .toList();
            List<Integer> ids = matching.stream()
                    .skip(query.skip())
                    .limit(query.limit())
                    .map(Name::id)
                    .toList();
            List<GroupDescription> page = new ArrayList<>(descriptions.describe(view, ids));
            if (query.byBacklog()) {
                page.sort(Comparator.comparingLong(GroupDescription::backlog).reversed());
            }
            return new Page(view.appliedIndex(), page, matching.size());
        }
    }

    /** Describes those of the groups that exist, in order of name. */
    public List<GroupDescription> describe(Collection<Integer> ids) {
        try (MachineView view = state.openView()) {
            return descriptions.describe(view, ids).stream()
                    .sorted(Comparator.comparing(described -> described.group().name()))
                    .toList();
        }
    }

    /** Sorts once for all requests that see the same names and the same summary. */
    private List<Name> largestFirst(List<Name> groups, Map<Integer, Summary> known) {
        Ranking last = ranking;
        if (last == null || !last.isOf(groups, known)) {
            Comparator<Name> byBacklog = Comparator.comparingLong(group -> Optional.ofNullable(known.get(group.id()))
                    .map(Summary::backlog)
                    .orElse(0L));
            last = new Ranking(
                    groups, known, groups.stream().sorted(byBacklog.reversed()).toList());
            ranking = last;
        }
        return last.largestFirst();
    }

    private static Optional<GroupDelivery> delivery(MachineView view, Map<Integer, Summary> known, int id) {
        return Optional.ofNullable(known.get(id))
                .map(Summary::delivery)
                .or(() ->
                        view.group(id).map(group -> ConsumerKind.of(view, group).delivery()));
    }

    /** @param deleted number of deletions before the view was opened */
    private List<Name> names(MachineView view, long deleted) {
        List<Long> version = List.of(leader.leadership().term(), (long) view.groupsCreated(), deleted);
        Names known = names;
        if (!known.version().equals(version)) {
            known = new Names(
                    version,
                    view.groups().stream()
                            .map(group -> new Name(
                                    group.id(), group.name(), group.name().toLowerCase(Locale.ROOT), group.streamId()))
                            .sorted(Comparator.comparing(Name::name))
                            .toList());
            names = known;
        }
        return known.sorted();
    }

    /** Leaves a slow summary to the periodic caller of {@link #summaries}. */
    private Map<Integer, Summary> latest() {
        Summaries known = summaries;
        return known != null && known.tookNanos() > QUICK_NANOS ? known.byId() : refreshed();
    }

    /** Returns the figures of all groups. With thousands of groups they are some seconds old. */
    public Collection<Summary> summaries() {
        return refreshed().values();
    }

    private Map<Integer, Summary> refreshed() {
        synchronized (summarizing) {
            Summaries known = summaries;
            long beginNanos = nanoTime.getAsLong();
            if (known != null && beginNanos - known.endNanos() < KEEP_FACTOR * known.tookNanos()) {
                return known.byId();
            }
            Map<Integer, Summary> byId = descriptions.list().stream()
                    .collect(Collectors.toUnmodifiableMap(
                            one -> one.group().id(),
                            one -> new Summary(
                                    one.group().name(),
                                    one.kind().delivery(),
                                    one.backlog(),
                                    one.isBacklogKnown(),
                                    one.group().leased(),
                                    one.oldestUnsettledMillis())));
            long endNanos = nanoTime.getAsLong();
            summaries = new Summaries(byId, endNanos, endNanos - beginNanos);
            return byId;
        }
    }

    GroupDescriptions descriptions() {
        return descriptions;
    }
}
