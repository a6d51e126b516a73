package dev.penstock.storage.command;

import dev.penstock.storage.codec.BatchCodec;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BlockedKey;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.ClusterHistory;
import dev.penstock.storage.model.DelayPlan;
import dev.penstock.storage.model.EventBatch;
import dev.penstock.storage.model.EventFilter;
import dev.penstock.storage.model.EventSubject;
import dev.penstock.storage.model.ExcludedColumn;
import dev.penstock.storage.model.Fill;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.GroupParts;
import dev.penstock.storage.model.KeyOrder;
import dev.penstock.storage.model.KeyPlan;
import dev.penstock.storage.model.KnownBackup;
import dev.penstock.storage.model.LeaseRef;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.Numbering;
import dev.penstock.storage.model.QueueConfig;
import dev.penstock.storage.model.ReceiveAttempt;
import dev.penstock.storage.model.Retention;
import dev.penstock.storage.model.SinkRecord;
import dev.penstock.storage.model.SlotClaim;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.SourcePosition;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.storage.model.Webhook;
import dev.penstock.storage.model.WebhookPart;
import dev.penstock.storage.model.WebhookTransport;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** Examples of each command, all fields set. The golden file has their bytes: append only. */
public final class GoldenCommands {

    /** Key, key change, no key, barrier; an unblocked one; keys that become blocked, move and are unblocked. */
    private static final KeyPlan KEYS = new KeyPlan(
            List.of(
                    new KeyOrder(-7, 0, 0x7788L),
                    new KeyOrder(-7, 0x1234567890L, 0x7788L),
                    new KeyOrder(0, 0, 0x7799L),
                    new KeyOrder(0x7799L, 0, 0x7799L)),
            new long[] {40, 77},
            List.of(new KeyOrder(11, 0, 0x7788L), new KeyOrder(0, 12, 0x7788L)),
            List.of(
                    new BlockedKey(11, 95, 0x7788L),
                    new BlockedKey(12, KeyPlan.NOTHING_WAITS, 0x7788L),
                    new BlockedKey(0x77aaL, 97, 0x77aaL)));

    private GoldenCommands() {}

    private static final SourcePosition POSITION = new SourcePosition(2, Lsn.parse("16/B374D848"), 5);

    static List<Command> all() {
        List<LeaseRef> leases = List.of(new LeaseRef(100, 40, 0), new LeaseRef(103, 40, 3), new LeaseRef(7, 39, 1));
        GroupConfig config = new GroupConfig.Builder()
                .visibilityMillis(45_000)
                .maxDeliveries(10)
                .ordering(GroupConfig.Ordering.KEY)
                .mode(GroupConfig.Mode.ROWS)
                .tables(List.of("public.orders", "sales.*"))
                .actions(List.of("insert", "delete"))
                .where("record.amount > 100")
                .build();
        return List.of(
                new Command.SourceIntent("main", "shop", "penstock_main", "penstock"),
                new Command.SourceReady(1, "7423112344512345678", 3, Lsn.parse("0/16B3748")),
                new Command.Append(1, new byte[] {1, 2, 3, (byte) 0xff}),
                new Command.SourceBound(1, POSITION, Lsn.parse("16/B374D900")),
                new Command.StopSource(1, POSITION, "slot_missing", new byte[] {9, 8}),
                new Command.ResumeSource(1, POSITION, 3, "slot_b", "7423112344512345679", 4, Lsn.parse("17/0")),
                new GroupCommand.CreateGroup("orders-worker", 1, new StartPosition.Earliest(), config),
                new GroupCommand.CreateGroup("latest", 1, new StartPosition.Latest(), GroupConfig.defaults()),
                new GroupCommand.DeleteGroup(4, 1234),
                new GroupCommand.SeekGroup(4, 1234, new StartPosition.AtOffset(4711)),
                new Command.Grant(
                        4, 1234, 1200, 90, 110, new long[] {91, 95, 109}, new long[] {3, 80}, KeyPlan.NONE, 30_000),
                new Command.Grant(5, 1234, 1200, 90, 99, new long[] {91, 92, 93, 98}, new long[0], KEYS, 0),
                new Command.Ack(4, 1234, leases),
                new Command.Nack(4, 1234, leases, 5_000),
                new Command.Extend(4, 1234, leases, 60_000, true),
                new Command.Release(4, 1234, leases),
                new Command.Expire(1000),
                new Command.Sweep(500),
                new Command.Mark(),
                new Command.RaiseFeatureLevel(1),
                new Command.SourceTimeline(1, POSITION, 4),
                new GroupCommand.UpdateGroup(4, 1234, 1200, everything()),
                new RetentionCommand.Trim(1, 1000),
                new RetentionCommand.SetRetention(1, new Retention(604_800_000, 20L << 30, 40L << 30)),
                new GroupCommand.UpdateGroup(
                        4, 1234, 1200, new GroupChange.Builder().paused(false).build()),
                new GroupCommand.SeekGroup(4, 1234, new StartPosition.AtTime(1_790_000_000_123_456L, 77)),
                new GroupCommand.SeekGroup(4, 1234, new StartPosition.AtLsn(new Lsn(0x16B3748), 78)),
                new KeyCommand.PutKey(
                        "orders-app", 1234, new byte[] {1, 2, 3}, List.of("consume:orders-*", "monitor"), 43_200_000),
                new KeyCommand.RevokeKey("orders-app", true),
                new GroupCommand.CreateGroup("jobs", 1, new StartPosition.Latest(), queue()),
                new Command.Grant(
                        4,
                        1234,
                        1200,
                        90,
                        110,
                        new long[] {91},
                        new long[0],
                        KeyPlan.NONE,
                        30_000,
                        new DelayPlan(new long[] {90, 95}, new long[] {1_790_000_000_000L, 1_789_999_999_000L})),
                new GroupCommand.UpdateGroup(
                        4,
                        1234,
                        1200,
                        new GroupChange.Builder()
                                .paused(true)
                                .queue(new QueueConfig(262_144, 60_000, false))
                                .build()),
                new DeadLetterCommand.DeadLetter(
                        4,
                        1234,
                        List.of(
                                new DeadLetterCommand.Dead(100, "max_deliveries", new byte[] {1, 2, (byte) 0xff}),
                                new DeadLetterCommand.Dead(103, "", new byte[0]))),
                new DeadLetterCommand.Redrive(4, 9, new long[] {3, 4, 700}),
                new DeadLetterCommand.DropDeadLetters(4, new long[] {5}),
                new BackfillCommand.StartBackfill(1, "public", "orders", "amount > 100", 5_000),
                new BackfillCommand.ChangeBackfill(1, 7, BackfillState.Phase.FAILED, "the table is gone"),
                new BackfillCommand.BackfillChunk(
                        1, 7, 12, new byte[] {4, 2}, 1_000, 50_000, true, new byte[] {1, 2, 3}),
                new Command.PutSource(
                        "crm",
                        new SourceSetup(
                                "postgresql://penstock@db.example:5432/crm",
                                "crm",
                                "penstock_crm",
                                "penstock",
                                List.of("public.leads", "sales.calls"),
                                "number",
                                "crm",
                                new byte[] {1, 2, (byte) 0xff})),
                new Command.PauseSource("crm", true),
                new Command.RemoveSource("crm"));
    }

    private static GroupConfig queue() {
        return new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .delayMillis(900_000)
                .receiveWaitMillis(20_000)
                .queue(new QueueConfig(1_048_576, 345_600_000, true))
                .build();
    }

    private static GroupChange everything() {
        return new GroupChange.Builder()
                .visibilityMillis(60_000)
                .maxDeliveries(5)
                .mode(GroupConfig.Mode.ROWS)
                .filter(new EventFilter(List.of("public.orders"), List.of("update"), "record.id > 1"))
                .delayMillis(1_500)
                .receiveWaitMillis(20_000)
                .paused(true)
                .deadLetterGroup("orders-dead")
                .tags(Map.of("team", "payments", "env", ""))
                .removedTags(List.of("owner", "team"))
                .build();
    }

    public static List<Command> added() {
        return List.of(
                new DeadLetterCommand.StartMove(4, "orders", 500),
                new DeadLetterCommand.MoveDeadLetters(4, 2, new long[] {3, 4, 700}, 701),
                new DeadLetterCommand.CancelMove(4, 2),
                new DeadLetterCommand.StartMove(Integer.MIN_VALUE, "", -1),
                new DeadLetterCommand.MoveDeadLetters(
                        -1, Long.MIN_VALUE, new long[] {Long.MAX_VALUE, -1}, Long.MIN_VALUE),
                new DeadLetterCommand.CancelMove(Integer.MAX_VALUE, -1),
                new RetentionCommand.TrimQueue(4, 1234, 90, 120, 7),
                new RetentionCommand.TrimQueue(Integer.MIN_VALUE, -1, Long.MAX_VALUE, Long.MIN_VALUE, -1),
                new GroupCommand.CreateGroup("by-customer", 1, new StartPosition.Earliest(), byColumns()),
                new Command.DeleteStream(2),
                new Command.DeleteStream(Integer.MIN_VALUE),
                new BackfillCommand.BackfillTables(1, List.of("public.orders", "sales.ä"), Long.MAX_VALUE),
                new BackfillCommand.BackfillTables(Integer.MIN_VALUE, List.of(), -1),
                new Command.SourceTables(1, List.of("public.orders", "sales.ä")),
                new Command.SourceTables(Integer.MIN_VALUE, List.of("")),
                new Command.GrantAttempt(
                        new ReceiveAttempt(0x1122334455667788L, -2),
                        new Command.Grant(5, 1234, 1200, 90, 99, new long[] {91, 98}, new long[0], KEYS, 30_000)),
                new Command.RepeatAttempt(5, 1234, new ReceiveAttempt(0x1122334455667788L, -2), 30_000),
                new Command.RepeatAttempt(Integer.MIN_VALUE, -1, new ReceiveAttempt(0, Long.MIN_VALUE), Long.MAX_VALUE),
                new Command.ReleaseGrant(
                        new Command.Release(4, 1234, List.of(new LeaseRef(91, 1300, 2), new LeaseRef(98, 1300, 3))),
                        123_456_789),
                new Command.ReleaseGrant(new Command.Release(Integer.MIN_VALUE, -1, List.of()), Long.MIN_VALUE));
    }

    /** Commands of feature level 3. */
    public static List<Command> ofQueues() {
        TreeMap<String, String> attributes = new TreeMap<>(Map.of(
                "DeduplicationScope", "messageGroup", "RedriveAllowPolicy", "{\"redrivePermission\":\"denyAll\"}"));
        return List.of(
                new GroupCommand.CreateQueue(
                        new GroupCommand.CreateGroup("jobs", 1, new StartPosition.Latest(), queue()), attributes),
                new GroupCommand.CreateQueue(
                        new GroupCommand.CreateGroup("", -1, new StartPosition.AtOffset(Long.MIN_VALUE), byColumns()),
                        new TreeMap<>()),
                new GroupCommand.UpdateQueue(
                        new GroupCommand.UpdateGroup(4, 1234, 1200, everything()),
                        new TreeMap<>(Map.of("Policy", "", "ä", "日本"))),
                new GroupCommand.UpdateQueue(
                        new GroupCommand.UpdateGroup(
                                -1, Long.MIN_VALUE, Long.MAX_VALUE, new GroupChange.Builder().build()),
                        new TreeMap<>()));
    }

    /** Commands of feature level 5 that end leases and delays. */
    public static List<Command> ofRetries() {
        return List.of(
                new Command.ExpireOrRelease(1000),
                new Command.ExpireOrRelease(Integer.MIN_VALUE),
                new Command.RetryNow(4, 1234, new long[] {7, 8, 1L << 62}),
                new Command.RetryNow(-1, Long.MIN_VALUE, new long[0]));
    }

    public static List<Command> ofLaterRetries() {
        return List.of(
                new Command.RetryLater(new Command.Release(4, 1234, List.of(new LeaseRef(7, 1240, 2))), 60_000, "busy"),
                new Command.RetryLater(new Command.Release(Integer.MIN_VALUE, -1, List.of()), Long.MIN_VALUE, ""));
    }

    /** Commands of feature level 5 for disk shares. */
    public static List<Command> ofDiskShares() {
        return List.of(
                new RetentionCommand.SetRetentionWithShare(
                        new RetentionCommand.SetRetention(2, new Retention(7, 8, 9)), 90),
                new RetentionCommand.SetRetentionWithShare(
                        new RetentionCommand.SetRetention(-1, new Retention(-1, 0, 0)), -1),
                new RetentionCommand.SetDefaultDiskShare(Integer.MAX_VALUE, false),
                new RetentionCommand.TrimAcknowledged(1, 4711, List.of(new RetentionCommand.Unmatched(1, 4, 4, 0))),
                new RetentionCommand.TrimAcknowledged(-1, Long.MIN_VALUE, List.of()));
    }

    /** Commands of feature level 5 for messages that fail. */
    public static List<Command> ofFailedMessages() {
        return List.of(
                new Command.NackWithError(new Command.Nack(4, 1234, List.of(new LeaseRef(7, 1240, 2)), 5_000), "ä 日本"),
                new Command.NackWithError(new Command.Nack(-1, Long.MIN_VALUE, List.of(), Long.MAX_VALUE), ""),
                new Command.Discard(4, 1234, 1L << 62),
                new Command.Discard(-1, Long.MIN_VALUE, Long.MIN_VALUE));
    }

    /** Commands of feature level 5 that make dead letters at once. */
    public static List<Command> ofRejections() {
        return List.of(
                new DeadLetterCommand.Reject(4, 1234, List.of(new LeaseRef(7, 1240, 2)), "rejected", "ä 日本"),
                new DeadLetterCommand.Reject(-1, Long.MIN_VALUE, List.of(), "", ""));
    }

    /** Commands that start backfills for one group. */
    public static List<Command> ofExclusiveBackfills() {
        return List.of(
                new BackfillCommand.BackfillForGroup(1, List.of("public.orders", "ä.日本"), "id > 5", 100, false),
                new BackfillCommand.PacedBackfill(new BackfillCommand.BackfillForGroup(1, List.of("a.b"), "", 0, true)),
                new BackfillCommand.BackfillForGroup(-1, List.of(), "", Integer.MIN_VALUE, true));
    }

    /** Commands of feature level 6 for backups. */
    public static List<Command> ofBackups() {
        return List.of(new Command.RecordBackup(new KnownBackup("s3://vault/shop", 300, 70_000, 1_767_225_600_000L)));
    }

    /** Commands of feature level 7 for values that are too large for an event. */
    public static List<Command> ofOmissions() {
        return List.of(
                new Command.RecordOmission(1, "public.ä", "body", 1 << 30),
                new Command.RecordOmission(9, "", "content", -1));
    }

    /** Commands of feature level 11 for the defaults of sources. The second names no source. */
    public static List<Command> ofNewSources() {
        return List.of(new Command.MarkNewSource(1), new Command.MarkNewSource(9));
    }

    /** Commands of feature level 12 for the definitions of sources. The second removes a part of what the first has added. */
    public static List<Command> ofDefinitions() {
        SourceDefinition hash = SourceDefinition.ofExcluded(
                List.of(new ExcludedColumn(new TableName("public", "users"), "hash", -7, 3)));
        SourceDefinition all = hash.plus(SourceDefinition.ofTables(List.of("crm.*")))
                .plus(SourceDefinition.ofOldValues(List.of("public.orders")));
        return List.of(
                new Command.ChangeDefinition("main", SourceDefinition.EMPTY, all),
                new Command.ChangeDefinition(
                        "main", hash.plus(SourceDefinition.OF_OLD_SOURCE), SourceDefinition.EMPTY));
    }

    /** The command of feature level 12 that counts an outage. */
    public static List<Command> ofClocks() {
        return List.of(new Command.RecordClocks(70_000, new TreeMap<>(Map.of("n1", 1_700_000_000_000L, "n2", -5L))));
    }

    /** The command of feature level 12 for the older receipts of a standard queue. */
    public static List<Command> ofLateReceipts() {
        return List.of(new Command.AckAfterLease(4, 1234, List.of(new LeaseRef(7, 1240, 2))));
    }

    /** The command of feature level 12 that orders a group. */
    public static List<Command> ofOrder() {
        return List.of(new GroupCommand.OrderGroup(
                1, 5, 9, new long[] {3, 70}, List.of(new KeyOrder(-7, 0, 11), new KeyOrder(8, -9, 11, 4))));
    }

    /** Commands of feature level 7 for the records of sinks. The second comes too late. */
    public static List<Command> ofSinkRecords() {
        return List.of(
                new GroupCommand.RecordSink(1, SinkRecord.Kind.TABLES, 0, new byte[] {1, 2}),
                new GroupCommand.RecordSink(1, SinkRecord.Kind.TABLES, 0, new byte[] {3}),
                new GroupCommand.RecordSink(1, SinkRecord.Kind.WRITTEN, 0, new byte[] {4}));
    }

    /** Commands of feature level 10. They fill the second stream with the offsets 7 and 8, of which the last one is still missing. */
    public static List<Command> ofFills() {
        EventBatch.Builder batch = new EventBatch.Builder("main", "shop", new SourcePosition(1, new Lsn(96), 0));
        batch.add(new ChangeEvent.Builder(
                        new SourcePosition(1, new Lsn(104), 0), Action.MESSAGE, EventSubject.message("p"))
                .build());
        Numbering numbering =
                new Numbering(new Numbering.PositionIds(0, 0, 5), false, List.of(new Numbering.Jump(8, 1_000)));
        Fill fill = new Fill("h_1", 7, 9, new StartPosition.Latest(), 300, TaggedFields.NONE.with(1, new byte[] {'t'}));
        StreamTables.Stored version = new StreamTables.Stored(GoldenVersions.version(4), 3, 0, 17);
        return List.of(
                new FillCommand.BeginFill("main.replay", numbering, 0x4711, fill),
                new FillCommand.AppendFilled(2, 7, List.of(version), new long[] {0}, BatchCodec.encode(batch.build())));
    }

    /** Commands of feature level 10 for the end of a group, which the entry 3 has created. The second comes too late. */
    public static List<Command> ofGroupEnds() {
        GroupCommand.SeekGroup seek = new GroupCommand.SeekGroup(1, 3, new StartPosition.Earliest());
        return List.of(
                new GroupCommand.SeekWithSettings(
                        seek, TaggedFields.NONE.with(GroupConfig.END_TAG, new byte[] {0, 0, 0, 0, 0, 0, 0, 9, 2})),
                new GroupCommand.SeekWithSettings(seek, TaggedFields.NONE.removing(GroupConfig.END_TAG)));
    }

    /** Commands of feature level 6 for histories. */
    public static List<Command> ofHistories() {
        return List.of(
                new HistoryCommand.BeginHistory(new UUID(1, -2), "shop", ClusterHistory.Kind.UPGRADED, ""),
                new HistoryCommand.BeginHistory(new UUID(3, 4), "shop-2", ClusterHistory.Kind.RESTORED, "shop"),
                new HistoryCommand.Diverge(1),
                new HistoryCommand.Diverge(-1));
    }

    /** Commands of feature level 6 for what a cluster takes over from another. */
    public static List<Command> ofTakeovers() {
        return List.of(new HistoryCommand.PauseCluster(true), new HistoryCommand.ClaimSlot("crm", SlotClaim.CONTESTED));
    }

    /** Commands of feature level 4. */
    public static List<Command> ofWebhooks() {
        return List.of(
                new GroupCommand.CreateWebhook(
                        new GroupCommand.CreateGroup("hook", 1, new StartPosition.Latest(), byColumns()), webhook("")),
                new GroupCommand.UpdateWebhook(
                        new GroupCommand.UpdateGroup(4, 1234, 1200, everything()),
                        1199,
                        webhook("no answer since \u00e4")),
                new GroupCommand.UpdateWebhook(
                        new GroupCommand.UpdateGroup(
                                -1, Long.MIN_VALUE, Long.MAX_VALUE, new GroupChange.Builder().build()),
                        -1,
                        new Webhook(
                                "",
                                Webhook.Method.PUT,
                                Webhook.Format.CLOUDEVENTS,
                                Long.MIN_VALUE,
                                -1,
                                Integer.MAX_VALUE,
                                new byte[0],
                                new byte[0],
                                new byte[0],
                                -1,
                                Long.MAX_VALUE,
                                "")));
    }

    /** Commands of feature level 5 with further settings, and with all parts at once. */
    public static List<Command> ofSettings() {
        TaggedFields settings = TaggedFields.NONE.with(1, new byte[] {'1'}).with(300, new byte[] {0, -1});
        WebhookTransport transport = new WebhookTransport(600_000, new byte[] {5, 6}, new byte[] {7, -1});
        GroupParts queue = GroupParts.ofAttributes(Map.of("Policy", "{}"));
        return List.of(
                new GroupCommand.CreateGroupWithParts(
                        new GroupCommand.CreateGroup(
                                "all",
                                1,
                                new StartPosition.Latest(),
                                GroupConfig.defaults().withSettings(settings)),
                        new TreeMap<>(Map.of("ä", "日本")),
                        queue.with(new WebhookPart(0, webhook(""), Optional.of(transport)))),
                new GroupCommand.UpdateGroupWithParts(
                        new GroupCommand.UpdateGroup(
                                1,
                                3,
                                3,
                                new GroupChange.Builder()
                                        .build()
                                        .withSettings(
                                                TaggedFields.NONE.removing(1).with(2, new byte[] {'2'}))),
                        GroupParts.ofWebhook(3, webhook("gone"), Optional.empty())),
                new Command.PutSourceWithSettings(
                        new Command.PutSource(
                                "crm",
                                new SourceSetup("url", "crm", "slot", "pub", List.of(), "string", "", new byte[0])),
                        settings.removing(2)));
    }

    public static Webhook webhook(String disabled) {
        return new Webhook(
                "https://example.com/hook?a=1",
                Webhook.Method.POST,
                Webhook.Format.NATIVE,
                15_000,
                1,
                16,
                new byte[] {1, 2},
                new byte[] {3, (byte) 0xff},
                new byte[] {4},
                1_795_255_200_123L,
                1_795_255_100_000L,
                disabled);
    }

    private static GroupConfig byColumns() {
        return new GroupConfig.Builder()
                .ordering(GroupConfig.Ordering.KEY)
                .tables(List.of("public.*"))
                .deadLetterGroup("dead")
                .keyColumns(Map.of("public.orders", List.of("region", "customer_id"), "public.ä", List.of()))
                .build();
    }

    static Command ackOfTen() {
        List<LeaseRef> leases = new ArrayList<>();
        for (int i = 0; i < 10; i++) {
            leases.add(new LeaseRef(5_000_000 + i, 900_000, 10 + i));
        }
        return new Command.Ack(3, 850_000, leases);
    }
}
