package dev.penstock.broker.engine.delivery;

import dev.penstock.base.ports.AppliedState;
import dev.penstock.base.ports.CommandExecutor;
import dev.penstock.base.ports.GroupCommandExecutor;
import dev.penstock.base.ports.Readers;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.machine.MachineView;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupState;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.UnsettledMessage;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiFunction;
import java.util.function.Predicate;

/**
 * Acknowledges, releases and extends: from receipts to leases to one result per receipt. Thread-safe, never blocks.
 *
 * <p>A receipt of an earlier generation than this node has applied is evaluated here. One of a later generation is not:
 * this node may have lost the leadership without knowing, and then its view is old. It is evaluated after a command of
 * this request was applied here, which only a leader's can be.
 *
 * <p>The log accepts the late receipts of an ordered group, so it is this node that refuses them for a FIFO queue, in the same way on a view
 * that is as new as the request. A receipt whose lease ends while its command is in flight is accepted, which keeps the order.
 *
 * <p>A message that the log reports as gone may be a dead letter: an ack of it drops the dead letter.
 */
final class Acknowledgements {

    /** A range that would make a request longer than this is invalid. */
    private static final int MAX_LEASES_WITH_RANGES = ReceiveRequest.MAX_COMPACT_MESSAGES;

    /**
     * One kind of request.
     *
     * @param tooLong messages whose extension is refused
     */
    private record Operation(
            boolean acks,
            ReceiptRule rule,
            Optional<Predicate<UnsettledMessage>> tooLong,
            BiFunction<GroupState, List<LeaseRef>, Command> command) {

        boolean isTooLong(MachineView view, GroupState group, LeaseRef lease) {
            return tooLong.isPresent()
                    && view.unsettled(group, lease.offset())
                            .filter(tooLong.get())
                            .isPresent();
        }
    }

    /** @param place of its first result */
    private record Span(int place, ReceiptHandles.Range leases) {}

    /** A lease whose message is gone, and may be a dead letter. */
    private record Item(int place, LeaseRef lease) {}

    private final GroupCommandExecutor commands;
    private final ReceiptHandles receiptHandles;
    private final AppliedState state;
    private final Readers readers;
    private final Activities activities;

    Acknowledgements(
            GroupCommandExecutor commands,
            ReceiptHandles receiptHandles,
            AppliedState state,
            Readers readers,
            Activities activities) {
        this.commands = commands;
        this.receiptHandles = receiptHandles;
        this.state = state;
        this.readers = readers;
        this.activities = activities;
    }

    CompletableFuture<ReceiptResults> ack(String name, List<String> receipts, ReceiptRule rule) {
        return ackOpened(name, opened(receipts), rule);
    }

    /** Also takes ranges of receipts, and has a result for each of their messages. */
    CompletableFuture<ReceiptResults> ackWithRanges(String name, List<String> receipts) {
        List<Optional<ReceiptHandles.Range>> all = new ArrayList<>();
        int leases = 0;
        for (String receipt : receipts) {
            Optional<ReceiptHandles.Range> range =
                    receiptHandles.open(receipt, Math.max(1, MAX_LEASES_WITH_RANGES - leases));
            all.add(range);
            leases += size(range);
        }
        return ackOpened(name, all, ReceiptRule.GROUP);
    }

    /** An invalid receipt has one result. */
    private static int size(Optional<ReceiptHandles.Range> receipt) {
        return receipt.isEmpty() ? 1 : receipt.get().size();
    }

    private List<Optional<ReceiptHandles.Range>> opened(List<String> receipts) {
        return receipts.stream().map(receipt -> receiptHandles.open(receipt, 1)).toList();
    }

    private CompletableFuture<ReceiptResults> ackOpened(
            String name, List<Optional<ReceiptHandles.Range>> receipts, ReceiptRule rule) {
        Operation ack = new Operation(
                true,
                rule,
                Optional.empty(),
                (group, leases) -> new Command.Ack(group.id(), group.generation(), leases));
        return decideAll(name, receipts, ack, false);
    }

    CompletableFuture<ReceiptResults> nack(
            String name, List<String> receipts, BiFunction<GroupState, List<LeaseRef>, Command> command) {
        return decideAll(
                name, opened(receipts), new Operation(false, ReceiptRule.GROUP, Optional.empty(), command), false);
    }

    /** @param tooLong messages that are not to be extended by so much */
    CompletableFuture<ReceiptResults> extend(
            String name,
            List<String> receipts,
            ReceiptRule rule,
            Optional<Predicate<UnsettledMessage>> tooLong,
            BiFunction<GroupState, List<LeaseRef>, Command> command) {
        return decideAll(name, opened(receipts), new Operation(false, rule, tooLong, command), false);
    }

    /** @param fresh the view is as new as this request */
    private CompletableFuture<ReceiptResults> decideAll(
            String name, List<Optional<ReceiptHandles.Range>> receipts, Operation operation, boolean fresh) {
        return commands.withGroup(name, (view, group) -> {
            Sorted sorted = sort(view, group, receipts, operation);
            if (sorted.needsFreshView && !fresh) {
                return commands.execute(operation.command.apply(group, List.of()), (index, reply) -> index)
                        .thenCompose(index -> decideAll(name, receipts, operation, true));
            }
            if (sorted.items.isEmpty()) {
                return CompletableFuture.completedFuture(
                        new ReceiptResults(view.appliedIndex(), List.of(sorted.outcomes)));
            }
            return new Request(group, operation, sorted.outcomes, takesLateReceipts(view)).decideAll(sorted.items);
        });
    }

    /** Receipts by who decides: the log, or this node's view. */
    private static final class Sorted {
        private final ItemOutcome[] outcomes;
        private final List<Span> items = new ArrayList<>();
        private boolean needsFreshView;

        Sorted(int receipts) {
            outcomes = new ItemOutcome[receipts];
        }
    }

    private Sorted sort(
            MachineView view, GroupState group, List<Optional<ReceiptHandles.Range>> receipts, Operation operation) {
        Sorted sorted =
                new Sorted(receipts.stream().mapToInt(Acknowledgements::size).sum());
        Arrays.fill(sorted.outcomes, ItemOutcome.INVALID);
        int next = 0;
        for (Optional<ReceiptHandles.Range> receipt : receipts) {
            int place = next;
            next += size(receipt);
            ReceiptHandles.Range range = receipt.orElse(null);
            sorted.needsFreshView |= range != null && range.generation() > group.generation();
            if (range == null || range.groupId() != group.id()) {
                continue;
            }
            if (range.generation() != group.generation()) {
                for (int i = 0; i < range.size(); i++) {
                    sorted.outcomes[place + i] =
                            ofEarlierGeneration(group, range.first().offset() + i);
                }
            } else if (operation.rule == ReceiptRule.FIFO_QUEUE
                    && takesLateReceipts(view)
                    && hasEnded(view, group, range.first())) {
                sorted.outcomes[place] = ItemOutcome.LEASE_LOST;
                sorted.needsFreshView = true;
            } else if (operation.isTooLong(view, group, range.first())) {
                sorted.outcomes[place] = ItemOutcome.TOO_LONG;
            } else {
                sorted.items.add(new Span(place, range));
            }
        }
        return sorted;
    }

    private static boolean takesLateReceipts(MachineView view) {
        return Feature.LATE_RECEIPTS.isIn(view.featureLevel());
    }

    private boolean hasEnded(MachineView view, GroupState group, LeaseRef lease) {
        return view.unsettled(group, lease.offset())
                .filter(message -> message.state() != UnsettledMessage.State.LEASED
                        || message.dueMillis() <= state.logTimeMillis())
                .isPresent();
    }

    private static ItemOutcome ofEarlierGeneration(GroupState group, long offset) {
        // Redriven and replayed messages leave the group with any seek.
        return offset < group.startOffset() || RedrivenOffset.isAboveLog(offset)
                ? ItemOutcome.PASSED_BY_SEEK
                : ItemOutcome.LEASE_LOST;
    }

    /** One request. Used by one thread at a time. */
    private final class Request {
        private final GroupState group;
        private final Operation operation;
        private final ItemOutcome[] outcomes;
        private final boolean takesLateReceipts;

        Request(GroupState group, Operation operation, ItemOutcome[] outcomes, boolean takesLateReceipts) {
            this.takesLateReceipts = takesLateReceipts;
            this.group = group;
            this.operation = operation;
            this.outcomes = outcomes;
        }

        CompletableFuture<ReceiptResults> decideAll(List<Span> spans) {
            return submit(spans).thenApply(index -> {
                if (operation.acks) {
                    Collections.replaceAll(Arrays.asList(outcomes), ItemOutcome.SETTLED, ItemOutcome.OK);
                }
                return new ReceiptResults(index, List.of(outcomes));
            });
        }

        private CompletableFuture<Long> submit(List<Span> spans) {
            CompletableFuture<Long> submitted = submit(spans, operation.command);
            return operation.acks && operation.rule == ReceiptRule.STANDARD_QUEUE && takesLateReceipts
                    ? submitted.thenCompose(index -> ackAfterLeases(spans, index))
                    : submitted;
        }

        /** Without this, a slow job whose message is received again before each delete would never end. */
        private CompletableFuture<Long> ackAfterLeases(List<Span> spans, long index) {
            List<Span> lost = spans.stream()
                    .filter(span -> outcomes[span.place] == ItemOutcome.LEASE_LOST)
                    .toList();
            return lost.isEmpty()
                    ? CompletableFuture.completedFuture(index)
                    : submit(lost, (of, leases) -> new Command.AckAfterLease(of.id(), of.generation(), leases));
        }

        private CompletableFuture<Long> submit(
                List<Span> spans, BiFunction<GroupState, List<LeaseRef>, Command> command) {
            List<LeaseRef> leases = new ArrayList<>(outcomes.length);
            for (Span span : spans) {
                for (int i = 0; i < span.leases.size(); i++) {
                    leases.add(span.leases.lease(i));
                }
            }
            List<Item> gone = new ArrayList<>();
            return commands.execute(command.apply(group, leases), (index, reply) -> {
                        gone.addAll(note(spans, leases, CommandExecutor.expect(Reply.LeasesChanged.class, reply)));
                        return index;
                    })
                    .thenCompose(index -> findDeadLetters(gone, index));
        }

        /** Notes the results, and returns the leases whose messages are gone. */
        private List<Item> note(List<Span> spans, List<LeaseRef> leases, Reply.LeasesChanged changed) {
            List<LeaseRef> accepted = new ArrayList<>(leases.size());
            List<Item> gone = new ArrayList<>();
            int i = 0;
            for (Span span : spans) {
                for (int place = span.place; place < span.place + span.leases.size(); place++, i++) {
                    outcomes[place] = changed.gone()[i] ? ItemOutcome.SETTLED : outcomeOf(changed.results()[i]);
                    if (outcomes[place] == ItemOutcome.OK) {
                        accepted.add(leases.get(i));
                    } else if (outcomes[place] == ItemOutcome.SETTLED) {
                        gone.add(new Item(place, leases.get(i)));
                    }
                }
            }
            if (operation.acks) {
                activities.acknowledged(group.name(), accepted);
            }
            return gone;
        }

        /** @param index Raft index of the command for the rest */
        private CompletableFuture<Long> findDeadLetters(List<Item> gone, long index) {
            boolean mayBeDeadLetters =
                    group.config().maxDeliveries() > 0 || group.deadLetters() > 0 || group.redriven() > 0;
            if (gone.isEmpty() || !mayBeDeadLetters) {
                return CompletableFuture.completedFuture(index);
            }
            return readers.read(() -> find(gone))
                    .thenCompose(found -> dropKept(gone, found.kept(), index)
                            .thenCompose(last -> repeatForRedriven(gone, found.redriven(), last)));
        }

        private DeadLetterLookup.Found find(List<Item> gone) {
            try (MachineView view = state.openView()) {
                return view.group(group.id())
                        .filter(now -> now.generation() == group.generation())
                        .map(now -> new DeadLetterLookup(view, now)
                                .find(gone.stream().map(Item::lease).toList()))
                        .orElse(DeadLetterLookup.Found.NOTHING);
            }
        }

        /** An ack drops the dead letter, unless its receipt has ended with its lease. */
        private CompletableFuture<Long> dropKept(List<Item> gone, Map<LeaseRef, Long> kept, long index) {
            List<Item> dead =
                    gone.stream().filter(item -> kept.containsKey(item.lease)).toList();
            if (dead.isEmpty() || !operation.acks) {
                return CompletableFuture.completedFuture(index);
            }
            if (group.config().ordering() == GroupConfig.Ordering.KEY
                    && (operation.rule == ReceiptRule.FIFO_QUEUE || !takesLateReceipts)) {
                dead.forEach(item -> outcomes[item.place] = ItemOutcome.LEASE_LOST);
                return CompletableFuture.completedFuture(index);
            }
            long[] deadLetters =
                    kept.values().stream().mapToLong(Long::longValue).distinct().toArray();
            return commands.execute(
                            new DeadLetterCommand.DropDeadLetters(group.id(), deadLetters), (dropped, reply) -> {
                                int count = CommandExecutor.expect(Reply.DeadLettersChanged.class, reply)
                                        .count();
                                return new Dropped(dropped, count == deadLetters.length);
                            })
                    // One was redriven or dropped meanwhile.
                    .thenCompose(dropped -> dropped.all
                            ? CompletableFuture.completedFuture(dropped.index)
                            : findDeadLetters(dead, dropped.index));
        }

        private record Dropped(long index, boolean all) {}

        /** Repeats the request for messages that were redriven, under their new offset. */
        private CompletableFuture<Long> repeatForRedriven(List<Item> gone, Map<LeaseRef, Long> redriven, long index) {
            List<Span> moved = new ArrayList<>();
            for (Item item : gone) {
                Long deadLetter = redriven.get(item.lease);
                if (deadLetter != null) {
                    moved.add(new Span(
                            item.place,
                            new ReceiptHandles.Range(group.id(), group.generation(), at(item.lease, deadLetter), 1)));
                }
            }
            return moved.isEmpty() ? CompletableFuture.completedFuture(index) : submit(moved);
        }
    }

    private static LeaseRef at(LeaseRef lease, long deadLetter) {
        return new LeaseRef(RedrivenOffset.of(deadLetter), lease.leaseIndex(), lease.leaseOrdinal());
    }

    private static ItemOutcome outcomeOf(Reply.ItemResult result) {
        return switch (result) {
            case OK -> ItemOutcome.OK;
            case LEASE_LOST -> ItemOutcome.LEASE_LOST;
            case SETTLED -> ItemOutcome.SETTLED;
        };
    }
}
