package dev.penstock.storage.machine;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.codec.Batches;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.command.DeadLetterCommand;
import dev.penstock.storage.command.GroupCommand;
import dev.penstock.storage.command.KeyCommand;
import dev.penstock.storage.command.Reply;
import dev.penstock.storage.command.RetentionCommand;
import dev.penstock.storage.machine.Model.GroupModel;
import dev.penstock.storage.machine.Model.Message;
import dev.penstock.storage.machine.ModelSources.Source;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.MoveTask;
import dev.penstock.storage.model.RedrivenOffset;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.UnsettledMessage.State;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookPart;
import dev.penstock.storage.model.WebhookTransport;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Optional;
import java.util.Random;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Random commands, mostly valid for the model's state, often stale, sometimes invalid. */
final class CommandGenerator {

    private static final int MAX_GROUPS = 7;

    private final Random random;
    private final Model model;
    private final SourceCommands sources;
    private final BackfillCommands backfills;
    private final LeaseCommands leases;

    CommandGenerator(Random random, Model model) {
        this.random = random;
        this.model = model;
        this.sources = new SourceCommands(random, model);
        this.backfills = new BackfillCommands(random, model);
        this.leases = new LeaseCommands(random, model);
    }

    /** Remembers granted leases for later commands. */
    void learn(List<Command> commands, List<Reply> replies) {
        leases.learn(commands, replies);
    }

    Command next() {
        int dice = random.nextInt(1000);
        if (model.sources.all.size() < 2 || dice < 15) {
            return sources.next(random.nextInt(7));
        } else if (dice < 75) {
            return dice == 64
                    ? sources.withVersion(sources.append())
                    : dice < 65 ? sources.append() : backfills.next(sources.append());
        } else if (model.groups.size() < 3 || dice < 85) {
            return createGroup();
        } else if (dice < 88) {
            return deleteGroup();
        } else if (dice < 96) {
            return seek();
        } else if (dice < 112) {
            return update();
        } else if (dice < 115) {
            return sources.setRetention();
        } else if (dice < 130) {
            return new RetentionCommand.Trim(
                    rarely() ? 9 : 1 + random.nextInt(2), random.nextInt(8) - (rarely() ? 8 : 0));
        } else if (dice < 154) {
            return deadLetters(random.nextInt(6));
        } else if (dice < 166) {
            return DiskShareModel.next(random, model);
        } else if (dice < 504) {
            return leases.anyGrant(anyGroup());
        } else if (dice < 728) {
            return dice < 705 ? leases.ack() : dice < 720 ? leases.ackAfterLease() : leases.discard(anyGroup());
        } else if (dice < 740) {
            return leases.repeat();
        } else if (dice < 746) {
            return leases.reject();
        } else if (dice < 790) {
            return leases.nack(random.nextInt(20) == 0 ? -1 : random.nextInt(3) * 40L);
        } else if (dice < 860) {
            long visibility = random.nextInt(20) == 0 ? -1 : random.nextInt(4) * 50L;
            return leases.extend(visibility, random.nextBoolean());
        } else if (dice < 870) {
            return leases.retryLater();
        } else if (dice < 900) {
            return dice < 890 ? leases.release() : leases.retryNow(anyGroup());
        } else if (dice < 955) {
            int max = random.nextInt(30) - 1;
            return dice < 925 ? new Command.Expire(max) : new Command.ExpireOrRelease(max);
        } else if (dice < 990) {
            return new Command.Sweep(random.nextInt(20) - 1);
        } else if (dice < 992) {
            return random.nextBoolean() ? keyCommand() : sources.added();
        } else if (dice < 997) {
            return dice < 994 && model.mixesDeadLetters ? order(anyGroup()) : new Command.Mark();
        }
        return new Command.RaiseFeatureLevel(random.nextInt(3));
    }

    /** It has the keys of the messages that the group had before this entry. */
    private Command order(GroupModel g) {
        long[] offsets = g.messages.keySet().stream()
                .filter(offset -> !RedrivenOffset.isRedriven(offset))
                .mapToLong(Long::longValue)
                .sorted()
                .toArray();
        return new GroupCommand.OrderGroup(
                g.id,
                g.generation,
                rarely() ? g.planVersion - 1 : g.planVersion,
                offsets,
                Arrays.stream(offsets).mapToObj(GrantPlans::order).toList());
    }

    private Command keyCommand() {
        String id = rarely() ? "" : "k" + random.nextInt(6);
        if (random.nextInt(4) == 0) {
            return new KeyCommand.RevokeKey(id, random.nextInt(3) > 0);
        }
        long revision = random.nextBoolean() ? -1 : model.keys.revision(id) - (rarely() ? 1 : 0);
        byte[] secret = new byte[rarely() ? 0 : 4];
        random.nextBytes(secret);
        return new KeyCommand.PutKey(
                id, revision, secret, List.of("consume:" + random.nextInt(3)), random.nextInt(3) * 50L);
    }

    private boolean rarely() {
        return random.nextInt(25) == 0;
    }

    private <T> T any(List<T> list) {
        return list.get(random.nextInt(list.size()));
    }

    private Command createGroup() {
        StartPosition start = switch (random.nextInt(5)) {
            case 0 -> new StartPosition.Earliest();
            case 1 -> new StartPosition.Latest();
            case 2 -> new StartPosition.AtTime(random.nextInt(3), random.nextInt(60) - 3);
            case 3 -> new StartPosition.AtLsn(new Lsn(random.nextInt(3)), random.nextInt(60) - 3);
            default -> new StartPosition.AtOffset(random.nextInt(60) - 3);
        };
        boolean ordered = random.nextBoolean();
        GroupConfig config = new GroupConfig.Builder()
                .visibilityMillis(rarely() ? -1 : 30_000)
                .maxDeliveries(random.nextInt(2))
                .ordering(ordered ? GroupConfig.Ordering.KEY : GroupConfig.Ordering.NONE)
                .tables(random.nextBoolean() ? List.of() : List.of("public.orders"))
                .hold(random.nextInt(5) == 0)
                .deadLetterGroup(random.nextInt(4) > 0 ? "" : "g" + random.nextInt(MAX_GROUPS))
                .build();
        String name = rarely() ? "not a name" : "g" + random.nextInt(MAX_GROUPS);
        GroupCommand.CreateGroup create =
                new GroupCommand.CreateGroup(name, rarely() ? 9 : 1 + random.nextInt(2), start, config);
        return switch (random.nextInt(8)) {
            case 0, 1 -> new GroupCommand.CreateQueue(create, attributes(1));
            case 2 -> new GroupCommand.CreateWebhook(create, webhook());
            case 3, 4 ->
                new GroupCommand.CreateGroupWithParts(
                        new GroupCommand.CreateGroup(
                                name,
                                create.streamId(),
                                start,
                                config.withSettings(TaggedFields.NONE.changedBy(settings(random)))),
                        random.nextBoolean() ? attributes(1) : new TreeMap<>(),
                        parts(1, random.nextBoolean(), 0));
            default -> create;
        };
    }

    private SortedMap<String, String> attributes(int shortest) {
        TreeMap<String, String> attributes = new TreeMap<>();
        for (int i = random.nextInt(15); i >= 0; i--) {
            attributes.put("a" + random.nextInt(25), "v".repeat(shortest + random.nextInt(2)));
        }
        if (rarely()) {
            attributes.put("", "x");
        }
        return attributes;
    }

    /** A change of some of the tags 0 to 3. */
    static TaggedFields settings(Random random) {
        TaggedFields change = TaggedFields.NONE;
        for (int i = random.nextInt(3); i > 0; i--) {
            change = change.with(GroupConfig.SINK_TAG - random.nextInt(4), new byte[random.nextInt(3)]);
        }
        return change;
    }

    private GroupParts parts(int shortest, boolean hasWebhook, long revision) {
        GroupParts parts = random.nextBoolean() ? GroupParts.ofAttributes(attributes(shortest)) : GroupParts.NONE;
        Optional<WebhookTransport> transport = random.nextBoolean() ? Optional.of(transport()) : Optional.empty();
        return hasWebhook ? parts.with(new WebhookPart(revision, webhook(), transport)) : parts;
    }

    private WebhookTransport transport() {
        return new WebhookTransport(
                rarely() ? -1 : 90_000L * random.nextInt(2), new byte[random.nextInt(2)], new byte[random.nextInt(2)]);
    }

    private Webhook webhook() {
        byte[] secret = {(byte) random.nextInt(256)};
        return new Webhook(
                rarely() ? "" : "http://localhost/" + random.nextInt(9),
                Webhook.Method.POST,
                Webhook.Format.NATIVE,
                1 + random.nextInt(3),
                1,
                1,
                new byte[0],
                secret,
                new byte[0],
                0,
                0,
                "");
    }

    private GroupModel anyGroup() {
        List<GroupModel> all = new ArrayList<>(model.groups.values());
        all.sort((a, b) -> Integer.compare(a.id, b.id));
        return all.isEmpty() || rarely() ? new GroupModel() : any(all);
    }

    private Command deleteGroup() {
        GroupModel g = anyGroup();
        return new GroupCommand.DeleteGroup(g.id, rarely() ? g.generation - 1 : g.generation);
    }

    private Command seek() {
        GroupModel g = anyGroup();
        long end = model.sources.all.getOrDefault(g.stream, new Source()).end;
        StartPosition to = switch (random.nextInt(4)) {
            case 0 -> new StartPosition.Earliest();
            case 1 -> new StartPosition.Latest();
            default -> new StartPosition.AtOffset(end - random.nextInt(30) + 2);
        };
        return new GroupCommand.SeekGroup(g.id, rarely() ? g.generation - 1 : g.generation, to);
    }

    private Command update() {
        GroupModel g = anyGroup();
        GroupChange.Builder change = new GroupChange.Builder();
        switch (random.nextInt(5)) {
            case 0 -> change.paused(random.nextBoolean());
            case 1 ->
                change.filter(
                        new EventFilter(random.nextBoolean() ? List.of() : List.of("public.orders"), List.of(), ""));
            case 2 ->
                change.visibilityMillis(rarely() ? -1 : random.nextInt(1000)).maxDeliveries(random.nextInt(3));
            case 3 ->
                change.delayMillis(random.nextInt(3))
                        .receiveWaitMillis(rarely() ? -1 : random.nextInt(3))
                        .hold(random.nextInt(4) == 0)
                        .deadLetterGroup(random.nextInt(4) == 0 ? "" : "g" + random.nextInt(MAX_GROUPS));
            default -> {
                Map<String, String> tags = new HashMap<>();
                for (int i = random.nextInt(20); i >= 0; i--) {
                    tags.put("t" + random.nextInt(70), "v" + random.nextInt(2));
                }
                if (rarely()) {
                    tags.put("", "x");
                }
                List<String> removed = new ArrayList<>();
                for (int i = random.nextInt(25); i > 0; i--) {
                    removed.add("t" + random.nextInt(70));
                }
                change.tags(tags).removedTags(removed);
            }
        }
        return update(g, change.build());
    }

    private Command update(GroupModel g, GroupChange change) {
        boolean withParts = random.nextInt(3) == 0;
        GroupCommand.UpdateGroup update = new GroupCommand.UpdateGroup(
                g.id,
                rarely() ? g.generation - 1 : g.generation,
                rarely() ? g.planVersion - 1 : g.planVersion,
                withParts ? change.withSettings(settings(random)) : change);
        boolean hasWebhook = !g.webhook.isEmpty() || rarely();
        long revision = g.webhook.keySet().stream().findFirst().orElse(0L) - (rarely() ? 1 : 0);
        if (withParts) {
            return new GroupCommand.UpdateGroupWithParts(update, parts(0, hasWebhook, revision));
        }
        if (hasWebhook) {
            return new GroupCommand.UpdateWebhook(update, revision, webhook());
        }
        return random.nextInt(4) > 0 ? update : new GroupCommand.UpdateQueue(update, attributes(0));
    }

    private Command deadLetters(int kind) {
        GroupModel g = anyGroup();
        if (kind < 3) {
            List<DeadLetterCommand.Dead> dead = new ArrayList<>();
            for (Message message : g.messages.values()) {
                if (message.state == State.EXHAUSTED ? random.nextInt(4) > 0 : rarely()) {
                    dead.add(new DeadLetterCommand.Dead(message.offset, "max_deliveries", payload(g)));
                }
            }
            if (rarely()) {
                dead.add(new DeadLetterCommand.Dead(
                        random.nextInt(60) - 2, "x".repeat(60 + random.nextInt(6)), payload(g)));
            }
            return new DeadLetterCommand.DeadLetter(g.id, rarely() ? g.generation - 1 : g.generation, dead);
        }
        TreeSet<Long> deadLetters = new TreeSet<>();
        for (long deadLetter : g.deadLetters.kept.keySet()) {
            if (random.nextInt(3) > 0) {
                deadLetters.add(deadLetter);
            }
        }
        for (long deadLetter : g.deadLetters.redriven.keySet()) {
            if (random.nextInt(4) == 0) {
                deadLetters.add(deadLetter);
            }
        }
        if (random.nextInt(4) == 0) {
            deadLetters.add((long) random.nextInt(30) - 2);
        }
        if (kind == 5) {
            return move(g, deadLetters);
        }
        return kind == 3 || random.nextInt(3) > 0
                ? new DeadLetterCommand.Redrive(g.id, destination(g), LeaseCommands.toArray(deadLetters))
                : new DeadLetterCommand.DropDeadLetters(g.id, LeaseCommands.toArray(deadLetters));
    }

    private Command move(GroupModel g, NavigableSet<Long> deadLetters) {
        MoveTask task = g.moves.isEmpty() ? null : g.moves.get(0);
        int dice = random.nextInt(8);
        if (task == null || !task.isRunning() || dice == 0) {
            String destination = random.nextBoolean() ? "" : anyGroup().name;
            return new DeadLetterCommand.StartMove(
                    rarely() ? 99 : g.id, destination, rarely() ? -1 : random.nextInt(3));
        }
        long id = rarely() ? task.id() - 1 : task.id();
        if (dice == 1) {
            return new DeadLetterCommand.CancelMove(g.id, id);
        }
        NavigableSet<Long> wanted = rarely() ? deadLetters : new TreeSet<>(deadLetters.tailSet(task.next()));
        long next = wanted.isEmpty() || dice < 4 ? -1 : wanted.last() + (rarely() ? 0 : 1);
        return new DeadLetterCommand.MoveDeadLetters(g.id, id, LeaseCommands.toArray(wanted), next);
    }

    private int destination(GroupModel g) {
        return switch (random.nextInt(3)) {
            case 0 -> DeadLetterCommand.Redrive.TO_ORIGIN;
            case 1 -> anyGroup().id;
            default -> g.id;
        };
    }

    private byte[] payload(GroupModel g) {
        Source s = model.sources.all.getOrDefault(g.stream, new Source());
        EventBatch.Builder builder =
                new EventBatch.Builder(random.nextInt(200) == 0 ? "nobody" : s.name, "db", SourcePosition.ORIGIN);
        int events = random.nextInt(200) == 0 ? 2 : 1;
        for (int i = 0; i < events; i++) {
            builder.add(Batches.insert(new SourcePosition(1, new Lsn(5), i), random.nextInt(50), 1000));
        }
        byte[] encoded = BatchCodec.encode(builder.build());
        if (random.nextInt(200) == 0) {
            encoded[random.nextInt(encoded.length)] ^= (byte) (1 << random.nextInt(8));
        }
        return encoded;
    }
}
