package dev.penstock.broker.engine.sinks;

import dev.penstock.broker.engine.delivery.DeliveredMessage;
import dev.penstock.broker.engine.delivery.ReceiveResult;
import dev.penstock.broker.engine.sinks.log.SinkReader;
import dev.penstock.sinks.SinkBatch;
import dev.penstock.sinks.SinkEvent;
import dev.penstock.sinks.types.settings.SinkLimits;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;

/** Leased messages of one receive, in order, with the memory that is claimed for them. */
final class Leases {

    /** A lease is this much longer than a batch's timeout. Half of it is for waiting, and half for the acknowledgement. */
    static final long MARGIN_MILLIS = 10_000;

    final SinkSpec spec;
    final ArrayDeque<DeliveredMessage> messages;
    final PushMemory.Claim memory;
    /** The receive is kept without its messages, because their JSON must not outlive their batches. */
    final ReceiveResult receive;

    /** For a batch in flight, this is its size as the sink measures it. */
    long batchBytes;

    /** Whether the last batch that was taken had to leave out a message because of its target. */
    boolean hasOtherTargets;

    /** Whether this is the one message that is sent to find out if the endpoint works. */
    boolean isProbe;

    /** For a batch of an ordered group, these are the messages that must wait until it is acknowledged. */
    Optional<Leases> rest = Optional.empty();

    private final Map<Long, Object> targetsByOffset = new HashMap<>();
    private long jsonBytes;

    Leases(SinkSpec spec, ReceiveResult of, List<DeliveredMessage> messages, PushMemory.Claim memory) {
        this.spec = spec;
        this.receive = new ReceiveResult(of.logIndex(), of.plannedNanos(), of.deadlineMillis(), List.of());
        this.messages = new ArrayDeque<>(messages);
        this.memory = memory;
        this.jsonBytes = jsonBytes(messages);
    }

    /**
     * Takes the first message, and as many more with its target as fit. In an ordered group none may pass another. Each
     * takes its JSON and an even part of the other memory along.
     */
    Leases take(long maxBytes, Suspects suspects) {
        SinkLimits limits = spec.limits();
        Suspects.Kind kind = suspects.kind(messages.element());
        int maxEvents = Math.min(limits.events(), kind.maxEvents());
        List<DeliveredMessage> taken = new ArrayList<>();
        long bytes = 0;
        ArrayDeque<DeliveredMessage> passed = new ArrayDeque<>();
        while (taken.size() < maxEvents && !messages.isEmpty() && (passed.isEmpty() || !spec.ordered())) {
            if (!taken.isEmpty() && !suspects.kind(messages.element()).equals(kind)) {
                break;
            }
            if (!taken.isEmpty() && !target(messages.element()).equals(target(taken.get(0)))) {
                passed.push(messages.remove());
                continue;
            }
            long more = limits.events() == 1 ? 0 : nextBytes();
            if (bytes + more >= maxBytes && !taken.isEmpty()) {
                break;
            }
            bytes += more;
            taken.add(messages.remove());
        }
        hasOtherTargets = !passed.isEmpty();
        passed.forEach(messages::addFirst);
        Leases batch = part(taken, taken.size() + messages.size());
        batch.batchBytes = bytes;
        batch.isProbe = isProbe;
        return batch;
    }

    boolean isRetry() {
        return Suspects.isRetry(messages.element());
    }

    Leases takeProbe(DeliveredMessage message) {
        Leases probe = part(List.of(message), messages.size());
        messages.removeIf(other -> other.lease().equals(message.lease()));
        probe.isProbe = true;
        return probe;
    }

    /** Divides the messages of an unordered group by their kind. */
    List<Leases> divide(Suspects suspects) {
        return parts(messages.stream()
                .collect(Collectors.groupingBy(suspects::kind, LinkedHashMap::new, Collectors.toList()))
                .values());
    }

    /**
     * Divides the messages of an ordered group into parts that do not depend on each other: whole lanes that begin with
     * the same kind, as many as fit into a batch.
     */
    List<Leases> divide(int[] lanes, long perBatch, Suspects suspects) {
        int[] sizes = new int[lanes.length];
        Arrays.stream(lanes).forEach(lane -> sizes[lane]++);
        int[] partOfLane = new int[lanes.length];
        long[] room = new long[lanes.length];
        List<List<DeliveredMessage>> parts = new ArrayList<>();
        Map<Suspects.Kind, Integer> lastPart = new HashMap<>();
        for (int i = 0; i < lanes.length; i++) {
            if (lanes[i] == i) {
                Suspects.Kind kind = suspects.kind(messages.element());
                int part = lastPart.getOrDefault(kind, parts.size());
                if (sizes[i] > room[part]) {
                    part = parts.size();
                    parts.add(new ArrayList<>(1));
                    room[part] = Math.min(perBatch, kind.maxEvents());
                    lastPart.put(kind, part);
                }
                room[part] -= sizes[i];
                partOfLane[i] = part;
            }
            parts.get(partOfLane[lanes[i]]).add(messages.remove());
        }
        return parts(parts);
    }

    private List<Leases> parts(Collection<List<DeliveredMessage>> parts) {
        List<Leases> divided = new ArrayList<>();
        int left = parts.stream().mapToInt(List::size).sum();
        for (List<DeliveredMessage> part : parts) {
            divided.add(part(part, left));
            left -= part.size();
        }
        return divided;
    }

    /** @param among the number of messages that share the memory, with the taken ones */
    private Leases part(List<DeliveredMessage> taken, int among) {
        long json = jsonBytes(taken);
        long overhead = Math.max(0, memory.bytes - jsonBytes) * taken.size() / among;
        jsonBytes -= json;
        return new Leases(spec, receive, taken, memory.split(json + overhead));
    }

    /** Hands the events over to a sink, and keeps only what is needed to settle their messages. */
    SinkBatch handOver() {
        List<DeliveredMessage> all = List.copyOf(messages);
        messages.clear();
        all.forEach(message -> messages.add(message.withoutJson()));
        List<SinkEvent> events = all.stream().map(Leases::sinkEvent).toList();
        DeliveredMessage first = all.getFirst();
        SinkBatch batch = new SinkBatch(events, first.lease().generation(), first.deliveryCount());
        return first.isReplay() ? batch.asReplay() : batch;
    }

    private Object target(DeliveredMessage message) {
        return targetsByOffset.computeIfAbsent(
                message.event().offset(), offset -> spec.limits().target().apply(sinkEvent(message)));
    }

    long nextBytes() {
        return spec.limits().size().applyAsLong(sinkEvent(messages.element()));
    }

    private static SinkEvent sinkEvent(DeliveredMessage message) {
        return SinkReader.sinkEvent(message.event());
    }

    /** Gives back all the memory, and returns the receive with only the given messages, so that they can be released. */
    ReceiveResult end(Collection<DeliveredMessage> some) {
        memory.giveBack();
        return new ReceiveResult(
                receive.logIndex(), receive.plannedNanos(), receive.deadlineMillis(), List.copyOf(some));
    }

    private static long jsonBytes(List<DeliveredMessage> messages) {
        return messages.stream().mapToLong(one -> one.event().bytes()).sum();
    }
}
