package dev.penstock.storage.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.storage.codec.ByteWriter;
import dev.penstock.storage.codec.CorruptDataException;
import dev.penstock.storage.codec.Mutation;
import dev.penstock.storage.codec.StoredFormatException;
import dev.penstock.storage.codec.UnknownFormatException;
import dev.penstock.storage.model.Feature;
import dev.penstock.storage.model.GroupChange;
import dev.penstock.storage.model.GroupConfig;
import dev.penstock.storage.model.StartPosition;
import dev.penstock.storage.model.TaggedFields;
import dev.penstock.testkit.Seed;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class CommandCodecTest {

    private final long seed = Seed.VALUE;
    private final Random random = new Random(seed);

    private static final List<Command> ALL = Stream.of(
                    GoldenCommands.all(),
                    GoldenCommands.added(),
                    GoldenCommands.ofRetries(),
                    GoldenCommands.ofLaterRetries(),
                    GoldenCommands.ofDiskShares(),
                    GoldenCommands.ofFailedMessages(),
                    GoldenCommands.ofExclusiveBackfills(),
                    GoldenCommands.ofRejections(),
                    GoldenCommands.ofHistories(),
                    GoldenCommands.ofQueues(),
                    GoldenCommands.ofSettings(),
                    GoldenCommands.ofTakeovers(),
                    GoldenCommands.ofBackups(),
                    GoldenCommands.ofOmissions(),
                    GoldenCommands.ofNewSources(),
                    GoldenCommands.ofDefinitions(),
                    GoldenCommands.ofLateReceipts(),
                    GoldenCommands.ofOrder(),
                    GoldenCommands.ofClocks(),
                    GoldenCommands.ofSinkRecords(),
                    GoldenCommands.ofGroupEnds(),
                    GoldenCommands.ofFills(),
                    GoldenReplays.commands(),
                    GoldenVersions.commands(),
                    GoldenDocuments.commands(),
                    GoldenCommands.ofWebhooks())
            .flatMap(List::stream)
            .toList();

    private static byte[] envelope(List<Command> commands) {
        return CommandCodec.envelope(
                3, 44, 555, commands.stream().map(CommandCodec::encodeCommand).toList());
    }

    @Test
    void shouldGiveBackEveryCommand() {
        byte[] entry = envelope(ALL);

        CommandBatch decoded = CommandCodec.decode(entry);

        assertThat(decoded.planningTerm()).isEqualTo(3);
        assertThat(decoded.stampMillis()).isEqualTo(44);
        assertThat(decoded.wallMillis()).isEqualTo(555);
        assertThat(envelope(decoded.commands())).isEqualTo(entry);
        for (int i = 0; i < ALL.size(); i++) {
            assertThat(decoded.commands().get(i)).usingRecursiveComparison().isEqualTo(ALL.get(i));
        }
    }

    @Test
    void shouldHaveAnExampleOfEveryType() {
        assertThat(ALL.stream().map(Command::type).distinct()).containsExactlyInAnyOrder(CommandType.values());
    }

    @Test
    void shouldHaveATypeForEveryCommand() {
        assertThat(RepeatedCommandsTest.commandsOf(Command.class).distinct()).hasSameSizeAs(CommandType.values());
    }

    @Test
    void shouldRefuseToDropSettingsFromAReleasedCommand() {
        TaggedFields settings = TaggedFields.NONE.with(1, new byte[1]);
        Command create = new GroupCommand.CreateGroup(
                "g", 1, new StartPosition.Latest(), GroupConfig.defaults().withSettings(settings));
        Command update = new GroupCommand.UpdateGroup(
                1, 1, 1, new GroupChange.Builder().build().withSettings(settings));

        assertThatThrownBy(() -> CommandCodec.encodeCommand(create)).isInstanceOf(IllegalArgumentException.class);
        assertThatThrownBy(() -> CommandCodec.encodeCommand(update)).isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void shouldKnowItsOverhead() {
        byte[] command = CommandCodec.encodeCommand(new Command.Mark());

        assertThat(CommandCodec.envelope(1, 2, 3, List.of(command, command)))
                .hasSize(CommandCodec.ENVELOPE_OVERHEAD_BYTES + 2 * command.length);
    }

    @Test
    void shouldKeepAckCommandsSmall() {
        Command ack = GoldenCommands.ackOfTen();

        // An entry of 512 KiB carries about 10,000 acknowledgements.
        assertThat(CommandCodec.encodeCommand(ack).length).isLessThan(60);
    }

    @Test
    void shouldRefuseATagItDoesNotKnow() {
        byte[] unknown = new ByteWriter(8).u16(999).i32(0).toBytes();

        assertThatThrownBy(() -> CommandCodec.decode(CommandCodec.envelope(1, 2, 3, List.of(unknown))))
                .isInstanceOf(UnknownFormatException.class)
                .hasMessageContaining("command tag 999");
    }

    /** An older node stops at an unknown level: an entry must not claim more than its commands need. */
    @Test
    void shouldCarryTheHighestLevelOfItsCommands() {
        for (Command command : ALL) {
            assertThat(levelOf(List.of(new Command.Mark(), command, new Command.Mark())))
                    .as(command.type().name())
                    .isEqualTo(command.type().level());
        }
        assertThat(levelOf(List.of())).isEqualTo(1);
    }

    private static int levelOf(List<Command> commands) {
        byte[] entry = envelope(commands);
        return entry[8] << 8 | entry[9];
    }

    /** Commands of the first release keep level 1, and none has a level above this program's. */
    @Test
    void shouldKnowTheLevelSinceWhichACommandExists() {
        for (CommandType type : CommandType.values()) {
            boolean first = type.tag() <= 22
                    || (type.tag() >= 32 && type.tag() <= 43)
                    || (type.tag() >= 48 && type.tag() <= 56);
            assertThat(type.level()).as(type.name()).isBetween(first ? 1 : 2, first ? 1 : Feature.LATEST_LEVEL);
        }
    }

    @Test
    void shouldRefuseANewerEnvelopeOrFeatureLevel() {
        byte[] newer = envelope(List.of());
        newer[2] = 2;
        byte[] level = envelope(List.of());
        level[9] = (byte) (Feature.LATEST_LEVEL + 1);

        assertThatThrownBy(() -> CommandCodec.decode(newer)).isInstanceOf(UnknownFormatException.class);
        assertThatThrownBy(() -> CommandCodec.decode(resealed(level))).isInstanceOf(UnknownFormatException.class);
    }

    @Test
    void shouldRefuseBytesAfterACommand() {
        byte[] command = CommandCodec.encodeCommand(new Command.Expire(7));
        byte[] longer = Arrays.copyOf(command, command.length + 1);
        longer[5]++;

        assertThatThrownBy(() -> CommandCodec.decode(CommandCodec.envelope(1, 2, 3, List.of(longer))))
                .isInstanceOf(CorruptDataException.class);
    }

    private static byte[] resealed(byte[] bytes) {
        return new ByteWriter(bytes.length).raw(bytes).withChecksum(4);
    }

    @Test
    void shouldFailOnlyWithTypedErrors() {
        for (int round = 0; round < 20_000; round++) {
            List<Command> some = new ArrayList<>();
            for (int i = 0; i <= random.nextInt(3); i++) {
                some.add(ALL.get(random.nextInt(ALL.size())));
            }
            byte[] mutated = Mutation.of(random, envelope(some));
            attempt(mutated);
            if (mutated.length >= 8) {
                attempt(resealed(mutated));
            }
        }
    }

    private void attempt(byte[] bytes) {
        try {
            assertThat(CommandCodec.decode(bytes).commands()).isNotNull();
        } catch (StoredFormatException expected) {
            assertThat(expected.getMessage()).isNotEmpty();
        } catch (RuntimeException | OutOfMemoryError e) {
            throw new AssertionError("expected a typed failure; seed " + seed, e);
        }
    }
}
