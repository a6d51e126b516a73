package dev.penstock.broker.features.destinations;

import dev.penstock.broker.features.destinations.copies.Ownership;
import dev.penstock.broker.features.destinations.copies.WrittenTargets;
import dev.penstock.sinks.InvalidEventException;
import dev.penstock.sinks.Outcome;
import dev.penstock.sinks.types.settings.SinkFields;
import dev.penstock.sinks.types.spi.Copy;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.PlainTexts;
import java.util.HashSet;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Keeps a sink from taking over a table, an index or a cache that another cluster has written. Before the first write to a target, the
 * cluster signs it at the destination with the identity of its history. For one thread; its calls block.
 */
public final class Signatures {

    private static final Logger LOG = LoggerFactory.getLogger(Signatures.class);

    private static final Pattern FORM = Pattern.compile("([0-9a-f-]{36}) ([A-Za-z0-9-]{1,63})");

    /** The cluster of {@code penstock dev} is often new, and would be stopped by its own earlier runs. */
    private static final Pattern OF_A_DEVELOPER = Pattern.compile("dev-[a-z0-9]{12}(-throwaway)?");

    private final SinkService service;
    private final GroupState sink;
    private final Set<String> claimed = new HashSet<>();

    public Signatures(SinkService service, GroupState sink) {
        this.service = service;
        this.sink = sink;
    }

    /** Returns the other cluster that a signature names. A cluster from which this one was restored is no other. */
    static Optional<String> otherCluster(String signature, ClusterHistory own) {
        Matcher parts = FORM.matcher(signature);
        if (!parts.matches() || OF_A_DEVELOPER.matcher(parts.group(2)).matches()) {
            return Optional.empty();
        }
        boolean isOwn = Stream.concat(
                        Stream.of(own.id()), own.ancestors().stream().flatMap(one -> one.id().stream()))
                .anyMatch(id -> id.toString().equals(parts.group(1)));
        return isOwn ? Optional.empty() : Optional.of(parts.group(2));
    }

    public boolean areClaimed(Set<String> targets) {
        return claimed.containsAll(targets);
    }

    /** Signs the targets, and returns an acceptance if they may be written. It disables a sink that needs an operator for that. */
    public Outcome claim(Set<String> targets, Copy destination) {
        ClusterHistory own = service.groups().appliedState().history().orElse(null);
        if (claimed.size() > WrittenTargets.MAX_TARGETS) {
            claimed.clear();
        }
        for (String target : targets) {
            Outcome outcome =
                    own == null || claimed.contains(target) ? Outcome.ACCEPTED : claim(target, own, destination);
            if (!outcome.isAccepted()) {
                return outcome;
            }
            claimed.add(target);
        }
        return Outcome.ACCEPTED;
    }

    private Outcome claim(String target, ClusterHistory own, Copy destination) {
        String signature = own.id() + " " + own.cluster();
        try {
            String found = destination.signature(target);
            Optional<String> other = otherCluster(found, own);
            if (other.isPresent() && isGuarded() && !isEmpty(target, destination)) {
                return refuse(target, other.get());
            }
            if (!found.equals(signature)) {
                destination.sign(target, signature);
            }
        } catch (Copy.Failed | InvalidEventException e) {
            if (e instanceof Copy.Failed failed && failed.mayPass()) {
                return failed.outcome();
            }
            // The rights of a sink need not cover signatures. With any other lasting fault, its write fails too.
            LOG.warn("Sink {} cannot sign a target, so another cluster could take that over", sink.name());
        }
        return Outcome.ACCEPTED;
    }

    private boolean isGuarded() {
        return service.groups()
                .state(sink.name())
                .filter(now -> !SinkFields.isGuarded(now.config()))
                .isEmpty();
    }

    private static boolean isEmpty(String target, Copy destination) {
        return destination.lists() && Ownership.isEmpty(target, destination);
    }

    private Outcome refuse(String target, String other) {
        String reason = PlainTexts.OTHER_CLUSTER.whole() + ": cluster " + other + " has written " + target
                + "; give this sink another destination, or let it take over its targets with: penstock sinks resume "
                + sink.name();
        GroupChange pause = new GroupChange.Builder().paused(true).build();
        ClusterTables.await(
                service.write(sink.name(), stored -> SinkHealth.edit(stored, pause, Optional.of(reason), 0)));
        return Outcome.unavailable(PlainTexts.OTHER_CLUSTER);
    }
}
