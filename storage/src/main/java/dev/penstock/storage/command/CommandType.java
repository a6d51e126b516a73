package dev.penstock.storage.command;

import dev.penstock.storage.codec.ByteReader;
import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.ModelCodec;
import dev.penstock.storage.codec.OutageCodec;
import dev.penstock.storage.codec.SourceDefinitionCodec;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.ReceiveAttempt;
import java.util.Arrays;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Types of the commands in the Raft log: tag, writer and reader of each. Stored format: a tag is never renumbered nor
 * reused, and a changed rule gets a new tag with a new feature level. Readers check the form only; the machine refuses
 * invalid values, so numbers that may be invalid are coded signed.
 */
public enum CommandType {
    SOURCE_INTENT(1, Command.SourceIntent.class, SourceCodec::writeIntent, SourceCodec::readIntent),
    SOURCE_READY(2, Command.SourceReady.class, SourceCodec::writeReady, SourceCodec::readReady),
    APPEND(
            3,
            Command.Append.class,
            (out, c) -> out.zigzag(c.streamId()).raw(c.batch()),
            in -> new Command.Append(in.integer(), in.rest())),
    SOURCE_BOUND(4, Command.SourceBound.class, SourceCodec::writeBound, SourceCodec::readBound),
    STOP_SOURCE(5, Command.StopSource.class, SourceCodec::writeStop, SourceCodec::readStop),
    RESUME_SOURCE(6, Command.ResumeSource.class, SourceCodec::writeResume, SourceCodec::readResume),
    SOURCE_TIMELINE(7, Command.SourceTimeline.class, SourceCodec::writeTimeline, SourceCodec::readTimeline),
    START_BACKFILL(
            8,
            BackfillCommand.StartBackfill.class,
            (out, c) -> out.zigzag(c.streamId())
                    .text(c.schema())
                    .text(c.table())
                    .text(c.where())
                    .zigzag(c.rowsPerSecond()),
            in -> new BackfillCommand.StartBackfill(in.integer(), in.text(), in.text(), in.text(), in.integer())),
    CHANGE_BACKFILL(
            9,
            BackfillCommand.ChangeBackfill.class,
            (out, c) ->
                    out.zigzag(c.streamId()).zigzag(c.id()).u8(c.to().code()).text(c.reason()),
            in -> new BackfillCommand.ChangeBackfill(
                    in.integer(), in.zigzag(), in.coded("backfill phase", BackfillState.Phase.values()), in.text())),
    BACKFILL_CHUNK(10, BackfillCommand.BackfillChunk.class, BackfillCodec::writeChunk, BackfillCodec::readChunk),
    PUT_SOURCE(11, Command.PutSource.class, SourceCodec::writePut, SourceCodec::readPut),
    PAUSE_SOURCE(12, Command.PauseSource.class, SourceCodec::writePause, SourceCodec::readPause),
    REMOVE_SOURCE(
            13,
            Command.RemoveSource.class,
            (out, c) -> out.text(c.source()),
            in -> new Command.RemoveSource(in.text())),
    DELETE_STREAM(
            14,
            Command.DeleteStream.class,
            (out, c) -> out.zigzag(c.streamId()),
            in -> new Command.DeleteStream(in.integer())),
    SOURCE_TABLES(15, Command.SourceTables.class, SourceCodec::writeTables, SourceCodec::readTables),
    CREATE_GROUP(16, GroupCommand.CreateGroup.class, GroupCodec::writeCreate, GroupCodec::readCreate),
    DELETE_GROUP(
            17,
            GroupCommand.DeleteGroup.class,
            (out, c) -> out.zigzag(c.groupId()).zigzag(c.generation()),
            in -> new GroupCommand.DeleteGroup(in.integer(), in.zigzag())),
    SEEK_GROUP(18, GroupCommand.SeekGroup.class, GroupCodec::writeSeek, GroupCodec::readSeek),
    SEEK_WITH_SETTINGS(
            90,
            Feature.GROUP_ENDS,
            GroupCommand.SeekWithSettings.class,
            GroupCodec::writeSeekWithSettings,
            GroupCodec::readSeekWithSettings),
    UPDATE_GROUP(19, GroupCommand.UpdateGroup.class, GroupCodec::writeUpdate, GroupCodec::readUpdate),
    PUT_KEY(
            20,
            KeyCommand.PutKey.class,
            (out, c) -> ModelCodec.writeTexts(
                    out.text(c.id()).zigzag(c.revision()).sized(c.secret()).zigzag(c.overlapMillis()), c.scopes()),
            CommandType::readPutKey),
    REVOKE_KEY(
            21,
            KeyCommand.RevokeKey.class,
            (out, c) -> out.text(c.id()).flag(c.previousOnly()),
            in -> new KeyCommand.RevokeKey(in.text(), in.flag("extent of a revocation"))),
    BACKFILL_TABLES(
            22,
            BackfillCommand.BackfillTables.class,
            (out, c) ->
                    ModelCodec.writeTexts(out.zigzag(c.streamId()), c.tables()).zigzag(c.sinceWallMillis()),
            in -> new BackfillCommand.BackfillTables(in.integer(), ModelCodec.readTexts(in), in.zigzag())),
    BACKFILL_FOR_GROUP(
            65,
            Feature.GROUP_BACKFILLS,
            BackfillCommand.BackfillForGroup.class,
            BackfillCodec::writeStart,
            BackfillCodec::readStart),
    PACED_BACKFILL(
            89,
            Feature.PACED_BACKFILLS,
            BackfillCommand.PacedBackfill.class,
            (out, c) -> BackfillCodec.writeStart(out, c.start()),
            in -> new BackfillCommand.PacedBackfill(BackfillCodec.readStart(in))),
    CREATE_QUEUE(
            23,
            Feature.QUEUE_ATTRIBUTES,
            GroupCommand.CreateQueue.class,
            (out, c) -> {
                GroupCodec.writeCreate(out, c.create());
                ModelCodec.writeTags(out, c.attributes());
            },
            in -> new GroupCommand.CreateQueue(GroupCodec.readCreate(in), ModelCodec.readTags(in))),
    UPDATE_QUEUE(
            24,
            Feature.QUEUE_ATTRIBUTES,
            GroupCommand.UpdateQueue.class,
            (out, c) -> {
                GroupCodec.writeUpdate(out, c.update());
                ModelCodec.writeTags(out, c.attributes());
            },
            in -> new GroupCommand.UpdateQueue(GroupCodec.readUpdate(in), ModelCodec.readTags(in))),
    CREATE_WEBHOOK(
            25,
            Feature.WEBHOOKS,
            GroupCommand.CreateWebhook.class,
            (out, c) -> {
                GroupCodec.writeCreate(out, c.create());
                ModelCodec.writeWebhook(out, c.webhook());
            },
            in -> new GroupCommand.CreateWebhook(GroupCodec.readCreate(in), ModelCodec.readWebhook(in))),
    UPDATE_WEBHOOK(
            26,
            Feature.WEBHOOKS,
            GroupCommand.UpdateWebhook.class,
            (out, c) -> {
                GroupCodec.writeUpdate(out, c.update());
                ModelCodec.writeWebhook(out.zigzag(c.revision()), c.webhook());
            },
            in -> new GroupCommand.UpdateWebhook(GroupCodec.readUpdate(in), in.zigzag(), ModelCodec.readWebhook(in))),
    CREATE_GROUP_WITH_PARTS(
            71,
            Feature.TAGGED_SETTINGS,
            GroupCommand.CreateGroupWithParts.class,
            GroupCodec::writeCreateWithParts,
            GroupCodec::readCreateWithParts),
    UPDATE_GROUP_WITH_PARTS(
            72,
            Feature.TAGGED_SETTINGS,
            GroupCommand.UpdateGroupWithParts.class,
            GroupCodec::writeUpdateWithParts,
            GroupCodec::readUpdateWithParts),
    PUT_SOURCE_WITH_SETTINGS(
            73,
            Feature.TAGGED_SETTINGS,
            Command.PutSourceWithSettings.class,
            (out, c) -> {
                PUT_SOURCE.write(out, c.put());
                ModelCodec.writeFields(out, c.settings());
            },
            in -> new Command.PutSourceWithSettings(
                    (Command.PutSource) PUT_SOURCE.read(in), ModelCodec.readFields(in))),
    GRANT(32, Command.Grant.class, GrantCodec::write, GrantCodec::read),
    ACK(
            33,
            Command.Ack.class,
            (out, c) -> LeaseCodec.write(out, c.groupId(), c.generation(), c.leases()),
            in -> LeaseCodec.read(in, Command.Ack::new)),
    ACK_AFTER_LEASE(
            103,
            Feature.LATE_RECEIPTS,
            Command.AckAfterLease.class,
            (out, c) -> LeaseCodec.write(out, c.groupId(), c.generation(), c.leases()),
            in -> LeaseCodec.read(in, Command.AckAfterLease::new)),
    NACK(34, Command.Nack.class, LeaseCodec::writeNack, LeaseCodec::readNack),
    NACK_WITH_ERROR(
            69,
            Feature.DELIVERY_ERRORS,
            Command.NackWithError.class,
            (out, c) -> LeaseCodec.writeNack(out, c.nack()).text(c.error()),
            in -> new Command.NackWithError(LeaseCodec.readNack(in), in.text())),
    DISCARD(
            70,
            Feature.DISCARD,
            Command.Discard.class,
            (out, c) -> out.zigzag(c.groupId()).zigzag(c.generation()).zigzag(c.offset()),
            in -> new Command.Discard(in.integer(), in.zigzag(), in.zigzag())),
    EXTEND(
            35,
            Command.Extend.class,
            (out, c) -> LeaseCodec.write(out, c.groupId(), c.generation(), c.leases())
                    .zigzag(c.visibilityMillis())
                    .flag(c.lenient()),
            in -> LeaseCodec.read(
                    in,
                    (group, generation, leases) -> new Command.Extend(
                            group, generation, leases, in.zigzag(), in.flag("leniency of an extend")))),
    RELEASE(
            36,
            Command.Release.class,
            (out, c) -> LeaseCodec.write(out, c.groupId(), c.generation(), c.leases()),
            in -> LeaseCodec.read(in, Command.Release::new)),
    DEAD_LETTER(
            37,
            DeadLetterCommand.DeadLetter.class,
            (out, c) -> {
                out.zigzag(c.groupId())
                        .zigzag(c.generation())
                        .varint(c.messages().size());
                c.messages()
                        .forEach(dead ->
                                out.zigzag(dead.offset()).text(dead.reason()).sized(dead.batch()));
            },
            in -> new DeadLetterCommand.DeadLetter(
                    in.integer(),
                    in.zigzag(),
                    in.list("dead messages", 3, () -> new DeadLetterCommand.Dead(in.zigzag(), in.text(), in.sized())))),
    REJECT(
            74,
            Feature.DELIVERY_ERRORS,
            DeadLetterCommand.Reject.class,
            (out, c) -> LeaseCodec.write(out, c.groupId(), c.generation(), c.leases())
                    .text(c.reason())
                    .text(c.error()),
            in -> LeaseCodec.read(
                    in,
                    (group, generation, leases) ->
                            new DeadLetterCommand.Reject(group, generation, leases, in.text(), in.text()))),
    REDRIVE(
            38,
            DeadLetterCommand.Redrive.class,
            (out, c) -> out.zigzag(c.groupId()).zigzag(c.destination()).rising(c.deadLetters(), 0),
            in -> new DeadLetterCommand.Redrive(in.integer(), in.integer(), in.rising(0))),
    DROP_DEAD_LETTERS(
            39,
            DeadLetterCommand.DropDeadLetters.class,
            (out, c) -> out.zigzag(c.groupId()).rising(c.deadLetters(), 0),
            in -> new DeadLetterCommand.DropDeadLetters(in.integer(), in.rising(0))),
    START_MOVE(
            40,
            DeadLetterCommand.StartMove.class,
            (out, c) -> out.zigzag(c.groupId()).text(c.destination()).zigzag(c.perSecond()),
            in -> new DeadLetterCommand.StartMove(in.integer(), in.text(), in.integer())),
    MOVE_DEAD_LETTERS(
            41,
            DeadLetterCommand.MoveDeadLetters.class,
            (out, c) -> out.zigzag(c.groupId())
                    .zigzag(c.task())
                    .rising(c.deadLetters(), 0)
                    .zigzag(c.next()),
            in -> new DeadLetterCommand.MoveDeadLetters(in.integer(), in.zigzag(), in.rising(0), in.zigzag())),
    CANCEL_MOVE(
            42,
            DeadLetterCommand.CancelMove.class,
            (out, c) -> out.zigzag(c.groupId()).zigzag(c.task()),
            in -> new DeadLetterCommand.CancelMove(in.integer(), in.zigzag())),
    TRIM_QUEUE(
            43,
            RetentionCommand.TrimQueue.class,
            (out, c) -> out.zigzag(c.groupId())
                    .zigzag(c.generation())
                    .zigzag(c.previousReadPosition())
                    .zigzag(c.to())
                    .zigzag(c.lost()),
            in -> new RetentionCommand.TrimQueue(in.integer(), in.zigzag(), in.zigzag(), in.zigzag(), in.zigzag())),
    EXPIRE(48, Command.Expire.class, (out, c) -> out.zigzag(c.max()), in -> new Command.Expire(in.integer())),
    EXPIRE_OR_RELEASE(
            59,
            Feature.UNCOUNTED_LOST_LEASES,
            Command.ExpireOrRelease.class,
            (out, c) -> out.zigzag(c.max()),
            in -> new Command.ExpireOrRelease(in.integer())),
    RETRY_NOW(
            60,
            Feature.RETRY_NOW,
            Command.RetryNow.class,
            (out, c) -> out.zigzag(c.groupId()).zigzag(c.generation()).rising(c.offsets(), 0),
            in -> new Command.RetryNow(in.integer(), in.zigzag(), in.rising(0))),
    RETRY_LATER(
            100,
            Feature.RETRY_LATER,
            Command.RetryLater.class,
            LeaseCodec::writeRetryLater,
            LeaseCodec::readRetryLater),
    SWEEP(49, Command.Sweep.class, (out, c) -> out.zigzag(c.max()), in -> new Command.Sweep(in.integer())),
    TRIM(
            50,
            RetentionCommand.Trim.class,
            (out, c) -> out.zigzag(c.streamId()).zigzag(c.max()),
            in -> new RetentionCommand.Trim(in.integer(), in.integer())),
    PAUSE_CLUSTER(
            77,
            Feature.HISTORIES,
            HistoryCommand.PauseCluster.class,
            HistoryCodec::writePause,
            HistoryCodec::readPause),
    CLAIM_SLOT(
            78, Feature.HISTORIES, HistoryCommand.ClaimSlot.class, HistoryCodec::writeClaim, HistoryCodec::readClaim),
    BEGIN_HISTORY(
            75,
            Feature.HISTORIES,
            HistoryCommand.BeginHistory.class,
            HistoryCodec::writeBegin,
            HistoryCodec::readBegin),
    DIVERGE(76, Feature.HISTORIES, HistoryCommand.Diverge.class, HistoryCodec::writeDiverge, HistoryCodec::readDiverge),
    MARK(51, Command.Mark.class, (out, c) -> {}, in -> new Command.Mark()),
    RECORD_BACKUP(80, Feature.KNOWN_BACKUP, Command.RecordBackup.class, BackupCodec::write, BackupCodec::read),
    RECORD_CLOCKS(
            107,
            Feature.OUTAGES,
            Command.RecordClocks.class,
            (out, c) -> OutageCodec.writeClocks(out.zigzag(c.outageMillis()), c.clocks()),
            in -> new Command.RecordClocks(in.zigzag(), OutageCodec.readClocks(in))),
    RECORD_OMISSION(
            86,
            Feature.LARGE_VALUES,
            Command.RecordOmission.class,
            (out, c) ->
                    out.zigzag(c.streamId()).text(c.table()).text(c.column()).zigzag(c.bytes()),
            in -> new Command.RecordOmission(in.integer(), in.text(), in.text(), in.zigzag())),
    MARK_NEW_SOURCE(
            93,
            Feature.WHOLE_ROWS,
            Command.MarkNewSource.class,
            (out, c) -> out.zigzag(c.streamId()),
            in -> new Command.MarkNewSource(in.integer())),
    CHANGE_DEFINITION(
            101,
            Feature.SOURCE_DEFINITIONS,
            Command.ChangeDefinition.class,
            (out, c) -> SourceDefinitionCodec.write(
                    SourceDefinitionCodec.write(out.text(c.source()), c.removed()), c.added()),
            in -> new Command.ChangeDefinition(
                    in.text(), SourceDefinitionCodec.read(in), SourceDefinitionCodec.read(in))),
    ORDER_GROUP(
            102, Feature.ORDER_SWITCH, GroupCommand.OrderGroup.class, GroupCodec::writeOrder, GroupCodec::readOrder),
    RECORD_SINK(
            87, Feature.SINK_RECORDS, GroupCommand.RecordSink.class, GroupCodec::writeRecord, GroupCodec::readRecord),
    APPEND_VERSIONS(
            81,
            Feature.TABLE_VERSIONS,
            VersionCommand.AppendVersions.class,
            VersionCodec::writeAppend,
            VersionCodec::readAppend),
    TRIM_VERSIONS(
            82,
            Feature.TABLE_VERSIONS,
            VersionCommand.TrimVersions.class,
            VersionCodec::writeTrim,
            VersionCodec::readTrim),
    PUT_DOCUMENTS(
            83,
            Feature.DOCUMENTS,
            DocumentCommand.PutDocuments.class,
            DocumentCommandCodec::writePut,
            DocumentCommandCodec::readPut),
    REMOVE_DOCUMENTS(
            84,
            Feature.DOCUMENTS,
            DocumentCommand.RemoveDocuments.class,
            DocumentCommandCodec::writeRemove,
            DocumentCommandCodec::readRemove),
    APPEND_DOCUMENTS(
            85,
            Feature.DOCUMENTS,
            DocumentCommand.AppendDocuments.class,
            DocumentCommandCodec::writeAppend,
            DocumentCommandCodec::readAppend),
    BEGIN_FILL(91, Feature.ARCHIVES, FillCommand.BeginFill.class, FillCodec::writeBegin, FillCodec::readBegin),
    APPEND_FILLED(92, Feature.ARCHIVES, FillCommand.AppendFilled.class, FillCodec::writeAppend, FillCodec::readAppend),
    BEGIN_REPLAY(
            96,
            Feature.REPLAYS,
            ReplayCommand.BeginReplay.class,
            ReplayCommandCodec::writeBegin,
            ReplayCommandCodec::readBegin),
    PLAN_REPLAY(
            97,
            Feature.REPLAYS,
            ReplayCommand.PlanReplay.class,
            ReplayCommandCodec::writePlan,
            ReplayCommandCodec::readPlan),
    FEED_REPLAY(
            98,
            Feature.REPLAYS,
            ReplayCommand.FeedReplay.class,
            ReplayCommandCodec::writeFeed,
            ReplayCommandCodec::readFeed),
    END_REPLAY(
            99,
            Feature.REPLAYS,
            ReplayCommand.EndReplay.class,
            ReplayCommandCodec::writeEnd,
            ReplayCommandCodec::readEnd),
    RAISE_FEATURE_LEVEL(
            52,
            Command.RaiseFeatureLevel.class,
            (out, c) -> out.zigzag(c.level()),
            in -> new Command.RaiseFeatureLevel(in.integer())),
    SET_RETENTION(
            53,
            RetentionCommand.SetRetention.class,
            (out, c) -> ModelCodec.writeRetention(out.zigzag(c.streamId()), c.retention()),
            in -> new RetentionCommand.SetRetention(in.integer(), ModelCodec.readRetention(in))),
    SET_RETENTION_WITH_SHARE(
            62,
            Feature.DISK_SHARES,
            RetentionCommand.SetRetentionWithShare.class,
            RetentionCodec::writeWithShare,
            RetentionCodec::readWithShare),
    SET_DEFAULT_DISK_SHARE(
            63,
            Feature.DISK_SHARES,
            RetentionCommand.SetDefaultDiskShare.class,
            RetentionCodec::writeDefault,
            RetentionCodec::readDefault),
    TRIM_ACKNOWLEDGED(
            64,
            Feature.DISK_SHARES,
            RetentionCommand.TrimAcknowledged.class,
            RetentionCodec::writeTrim,
            RetentionCodec::readTrim),
    GRANT_ATTEMPT(
            54,
            Command.GrantAttempt.class,
            (out, c) ->
                    GrantCodec.write(out.i64(c.attempt().high()).i64(c.attempt().low()), c.grant()),
            in -> new Command.GrantAttempt(new ReceiveAttempt(in.i64(), in.i64()), GrantCodec.read(in))),
    REPEAT_ATTEMPT(
            55,
            Command.RepeatAttempt.class,
            (out, c) -> out.zigzag(c.groupId())
                    .zigzag(c.generation())
                    .i64(c.attempt().high())
                    .i64(c.attempt().low())
                    .zigzag(c.visibilityMillis()),
            in -> new Command.RepeatAttempt(
                    in.integer(), in.zigzag(), new ReceiveAttempt(in.i64(), in.i64()), in.zigzag())),
    RELEASE_GRANT(
            56,
            Command.ReleaseGrant.class,
            (out, c) -> LeaseCodec.write(
                            out,
                            c.release().groupId(),
                            c.release().generation(),
                            c.release().leases())
                    .zigzag(c.deadlineMillis()),
            in -> new Command.ReleaseGrant(LeaseCodec.read(in, Command.Release::new), in.zigzag()));

    private static final int LARGEST = 128;
    private static final @Nullable CommandType[] BY_TAG = new CommandType[LARGEST];
    private static final ClassValue<CommandType> BY_COMMAND = new ClassValue<>() {
        @Override
        protected CommandType computeValue(Class<?> command) {
            return Arrays.stream(values())
                    .filter(type -> type.command == command)
                    .findFirst()
                    .orElseThrow(() -> new IllegalStateException("expected " + command + " to have a tag"));
        }
    };

    static {
        for (CommandType type : values()) {
            BY_TAG[type.tag] = type;
        }
        BY_TAG[GroupCodec.RETIRED_CREATE_WITH_TRANSPORT] = CREATE_GROUP_WITH_PARTS;
        BY_TAG[GroupCodec.RETIRED_CREATE_WITH_TAGS] = CREATE_GROUP_WITH_PARTS;
        BY_TAG[GroupCodec.RETIRED_UPDATE_WITH_TRANSPORT] = UPDATE_GROUP_WITH_PARTS;
    }

    private final int tag;
    private final Feature feature;
    private final Class<? extends Command> command;

    /** Writer and reader are stateless: all that they use is their arguments. */
    @SuppressWarnings("ImmutableEnumChecker")
    private final BiConsumer<ByteWriter, Command> writer;

    @SuppressWarnings("ImmutableEnumChecker")
    private final Function<ByteReader, ? extends Command> reader;

    /** Command of the first release. */
    <C extends Command> CommandType(
            int tag, Class<C> command, BiConsumer<ByteWriter, C> writer, Function<ByteReader, C> reader) {
        this(tag, Feature.FIRST_RELEASE, command, writer, reader);
    }

    <C extends Command> CommandType(
            int tag,
            Feature feature,
            Class<C> command,
            BiConsumer<ByteWriter, C> writer,
            Function<ByteReader, C> reader) {
        this.tag = tag;
        this.feature = feature;
        this.command = command;
        this.writer = (out, written) -> writer.accept(out, command.cast(written));
        this.reader = reader;
    }

    static CommandType of(Command command) {
        return BY_COMMAND.get(command.getClass());
    }

    int tag() {
        return tag;
    }

    /** Feature level that a node needs for the command. */
    public int level() {
        return feature.level();
    }

    Feature feature() {
        return feature;
    }

    static CommandType ofTag(int tag) {
        CommandType type = tag < LARGEST ? BY_TAG[tag] : null;
        if (type == null) {
            int last =
                    Arrays.stream(values()).mapToInt(known -> known.tag).max().orElseThrow();
            throw new UnknownFormatException("command tag", tag, "1 to " + last);
        }
        return type;
    }

    void write(ByteWriter out, Command command) {
        writer.accept(out, command);
    }

    Command read(ByteReader in) {
        return reader.apply(in);
    }

    private static KeyCommand.PutKey readPutKey(ByteReader in) {
        String id = in.text();
        long revision = in.zigzag();
        byte[] secret = in.sized();
        long overlapMillis = in.zigzag();
        return new KeyCommand.PutKey(id, revision, secret, ModelCodec.readTexts(in), overlapMillis);
    }
}
