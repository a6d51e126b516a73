package dev.penstock.replicator.render;

import static dev.penstock.replicator.pgoutput.PgOutputBytes.UNCHANGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.penstock.replicator.pgoutput.MalformedMessageException;
import dev.penstock.replicator.pgoutput.PgOutputBytes;
import dev.penstock.replicator.pgoutput.PgOutputDecoder;
import dev.penstock.replicator.pgoutput.PgOutputMessage;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.replicator.pgoutput.TypeDefinition;
import dev.penstock.storage.json.ArrayBounds;
import dev.penstock.storage.json.EventTooLargeException;
import dev.penstock.storage.json.JsonBytes;
import dev.penstock.storage.json.Omissions;
import dev.penstock.storage.model.ChangeEvent;
import dev.penstock.storage.model.KeyHash;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourcePosition;
import java.nio.charset.StandardCharsets;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class TableRendererTest {

    private static final SourcePosition AT = new SourcePosition(1, new Lsn(100), 3);

    private static Relation relation(Relation.Identity identity, boolean... identityColumns) {
        return new Relation(
                7,
                "s",
                "t",
                identity,
                List.of(
                        new Relation.Column("id", identityColumns[0], 23),
                        new Relation.Column("a", identityColumns[1], 25),
                        new Relation.Column("b", identityColumns[2], 25)));
    }

    private static TableRenderer table(Relation relation, boolean deferrable, String... primaryKey) throws Exception {
        return new TableRenderer(
                relation, List.of(primaryKey), deferrable, Map.of(), NumberForms.USUAL, new JsonBytes(1 << 16));
    }

    private static ChangeEvent render(TableRenderer table, byte[] message) throws Exception {
        PgOutputMessage.RowChange change =
                (PgOutputMessage.RowChange) PgOutputDecoder.decode(message, 0, message.length);
        return table.render(AT, 5, 6, change);
    }

    private static String json(byte[] fragment) {
        return new String(fragment, StandardCharsets.UTF_8);
    }

    @Test
    void shouldNoteTheBoundsOfAnArrayOnlyInTheRow() throws Exception {
        Relation lists =
                new Relation(7, "s", "t", Relation.Identity.DEFAULT, List.of(new Relation.Column("id", true, 1007)));
        byte[] insert = PgOutputBytes.insert(7, "[2:3]={9,17}");

        ChangeEvent plain = render(table(lists, false, "id"), PgOutputBytes.insert(7, "{9,17}"));
        ChangeEvent noted = render(table(lists, false, "id"), insert);

        assertThat(json(plain.record())).isEqualTo("{\"id\":[9,17]}");
        assertThat(json(noted.record())).isEqualTo("{\"id\":\t" + " ".repeat(30) + "\t [9,17]}");
        assertThat(noted.key()).isEqualTo(plain.key()).isEqualTo(ArrayBounds.withoutNotes(noted.record()));
        assertThat(noted.keyHash()).isEqualTo(plain.keyHash());
    }

    @Test
    void shouldListEveryUnchangedColumn() throws Exception {
        ChangeEvent event = render(
                table(relation(Relation.Identity.DEFAULT, true, false, false), false, "id"),
                PgOutputBytes.update(7, "1", UNCHANGED, UNCHANGED));
        assertThat(json(event.record())).isEqualTo("{\"id\":1}");
        assertThat(json(event.unchanged())).isEqualTo("[\"a\",\"b\"]");
        assertThat(json(event.key())).isEqualTo("{\"id\":1}");
    }

    /** An update with its whole old row has a large value twice. */
    @Test
    void shouldRenderTheUpdateOfEachRowThatCouldBeInserted() throws Exception {
        // given: more than half of an event's limit
        TableRenderer table = table(relation(Relation.Identity.FULL, true, true, true), false, "id");
        String before = "x".repeat(60_000);
        String after = "y".repeat(60_000);
        render(table, PgOutputBytes.insert(7, "1", after, "new"));

        // when
        ChangeEvent event =
                render(table, PgOutputBytes.update(7, 'O', new String[] {"1", before, "old"}, "1", after, "new"));

        // then
        assertThat(json(event.record())).isEqualTo("{\"id\":1,\"a\":\"" + after + "\",\"b\":\"new\"}");
        assertThat(json(event.changes())).isEqualTo("{\"b\":\"old\"}");
        assertThat(json(event.unparsed())).isEqualTo("[],\"changes_omitted\":[\"a\"]");
        assertThat(json(event.key())).isEqualTo("{\"id\":1}");
    }

    /** Control characters take six bytes in JSON, so the shorter text is the larger value. */
    @Test
    void shouldOmitTheValueThatIsLargestAsRenderedAndNeverTheKey() throws Exception {
        Relation relation = relation(Relation.Identity.DEFAULT, false, true, false);
        TableRenderer keyed = table(relation, false, "a").omittingIf(() -> true);
        TableRenderer plain = table(relation(Relation.Identity.DEFAULT, true, false, false), false, "id")
                .omittingIf(() -> true);
        String text = "x".repeat(30_000);

        ChangeEvent escaped = render(plain, PgOutputBytes.insert(7, "1", text, "\1".repeat(10_000)));
        ChangeEvent longKey = render(keyed, PgOutputBytes.insert(7, "1", text, "y".repeat(20_000)));

        assertThat(Omissions.of(escaped).record()).isEqualTo(Map.of("b", 10_000L));
        assertThat(json(escaped.record())).isEqualTo("{\"id\":1,\"a\":\"" + text + "\"}");
        assertThat(Omissions.of(longKey).record()).isEqualTo(Map.of("b", 20_000L));
        assertThat(render(plain, PgOutputBytes.insert(7, "2", "a", "b")).unparsed())
                .isEmpty();
    }

    @Test
    void shouldNameTheColumnsOfWhichAValueIsNotAsItsType() throws Exception {
        // given: a composite type that is not visible yet
        Relation relation = new Relation(
                7,
                "s",
                "t",
                Relation.Identity.FULL,
                List.of(new Relation.Column("id", true, 23), new Relation.Column("p\"", true, 99_999)));
        TableRenderer table = table(relation, false, "id");

        // then
        ChangeEvent insert = render(table, PgOutputBytes.insert(7, "1", "(1,x)"));
        assertThat(json(insert.record())).isEqualTo("{\"id\":1,\"p\\\"\":\"(1,x)\"}");
        assertThat(json(insert.unparsed())).isEqualTo("[\"p\\\"\"]");
        ChangeEvent changed = render(table, PgOutputBytes.update(7, 'O', new String[] {"1", "(1,x)"}, "1", null));
        assertThat(json(changed.unparsed())).as("the old value").isEqualTo("[\"p\\\"\"]");
        assertThat(render(table, PgOutputBytes.insert(7, "1", null)).unparsed()).isEmpty();
    }

    @Test
    void shouldTakeAnUnchangedKeyColumnFromTheOldKey() throws Exception {
        ChangeEvent event = render(
                table(relation(Relation.Identity.DEFAULT, true, true, false), false, "a", "id"),
                PgOutputBytes.update(7, 'K', new String[] {"1", "long", null}, "2", UNCHANGED, "y"));
        assertThat(json(event.record())).isEqualTo("{\"id\":2,\"a\":\"long\",\"b\":\"y\"}");
        assertThat(json(event.changes())).isEqualTo("{\"id\":1}");
        assertThat(json(event.key())).isEqualTo("{\"a\":\"long\",\"id\":2}");
        assertThat(event.oldKeyHash()).isNotZero().isNotEqualTo(event.keyHash());
        assertThat(event.unchanged()).isEmpty();
    }

    @Test
    void shouldNotCallANullOutsideTheKeyAChange() throws Exception {
        ChangeEvent event = render(
                table(relation(Relation.Identity.DEFAULT, true, false, false), false, "id"),
                PgOutputBytes.update(7, 'K', new String[] {"1", null, null}, "1", "x", "y"));
        assertThat(event.changes()).isEmpty();
        assertThat(event.oldKeyHash()).isZero();
    }

    /** Its rows have the name of the root, which has another identity. */
    @Test
    void shouldRenderOldRowsByThePartitionsOwnIdentity() throws Exception {
        TableRenderer root = table(relation(Relation.Identity.DEFAULT, true, false, false), false, "id");
        ChangeEvent update = render(root, PgOutputBytes.update(7, 'K', new String[] {null, "x", null}, "1", "y", "z"));
        assertThat(json(update.changes())).isEqualTo("{\"a\":\"x\"}");
        assertThat(update.oldKeyHash()).isZero();
        ChangeEvent delete = render(root, PgOutputBytes.delete(7, 'K', null, "y", null));
        assertThat(json(delete.record())).isEqualTo("{\"a\":\"y\"}");
        assertThat(json(delete.key())).isEqualTo("{\"a\":\"y\"}");
        assertThat(delete.subject().keyColumns()).containsExactly("a");
    }

    @Test
    void shouldShowOldNullsUnderFullIdentity() throws Exception {
        ChangeEvent event = render(
                table(relation(Relation.Identity.FULL, true, true, true), false),
                PgOutputBytes.update(7, 'O', new String[] {"1", null, "big"}, "1", "x", UNCHANGED));
        assertThat(json(event.record())).isEqualTo("{\"id\":1,\"a\":\"x\",\"b\":\"big\"}");
        assertThat(json(event.changes())).isEqualTo("{\"a\":null}");
        assertThat(event.key()).isEmpty();
        assertThat(event.keyHash()).isZero();
    }

    @Test
    void shouldFallBackToTheFlagsWhereTheCatalogIsAhead() throws Exception {
        // given: the key's column was renamed after this change
        ChangeEvent event = render(
                table(relation(Relation.Identity.DEFAULT, true, false, false), false, "renamed"),
                PgOutputBytes.insert(7, "1", "x", "y"));
        assertThat(json(event.key())).isEqualTo("{\"id\":1}");
        assertThat(event.subject().keyColumns()).containsExactly("id");
    }

    /** The catalog's key was added after this change, when the column had no values yet. */
    @Test
    void shouldTakeNoColumnWithANullForTheKey() throws Exception {
        TableRenderer full = table(relation(Relation.Identity.FULL, true, true, true), false, "b");
        for (byte[] change : List.of(
                PgOutputBytes.insert(7, "1", "x", null),
                PgOutputBytes.update(7, 'O', new String[] {"1", "w", null}, "1", "x", null),
                PgOutputBytes.delete(7, 'O', "1", "x", null))) {
            ChangeEvent event = render(full, change);
            assertThat(event.key()).isEmpty();
            assertThat(event.subject().keyColumns()).isEmpty();
            assertThat(List.of(event.keyHash(), event.oldKeyHash())).containsOnly(0L);
        }
        assertThat(json(render(full, PgOutputBytes.insert(7, "1", "x", "y")).key()))
                .isEqualTo("{\"b\":\"y\"}");

        // and: the columns of the identity's index still identify the row
        TableRenderer index = table(relation(Relation.Identity.INDEX, true, false, false), false, "b");
        assertThat(json(render(index, PgOutputBytes.insert(7, "1", "x", null)).key()))
                .isEqualTo("{\"id\":1}");
    }

    /** Frozen: logs contain it. Another program computed it from {"id":1,"a":"x"}. */
    @Test
    void shouldHashACompositeKeyTheSameWhateverTheCatalogSays() throws Exception {
        byte[] insert = PgOutputBytes.insert(7, "1", "x", "y");
        Relation flagged = relation(Relation.Identity.DEFAULT, true, true, false);
        for (TableRenderer table : List.of(
                table(flagged, false, "a", "id"),
                table(flagged, false, "id", "a"),
                table(flagged, false), // the key was dropped since
                table(relation(Relation.Identity.INDEX, true, true, false), false, "a", "id"),
                table(relation(Relation.Identity.FULL, true, true, true), false, "a", "id"),
                table(relation(Relation.Identity.NOTHING, false, false, false), false, "a", "id"))) {
            assertThat(Long.toHexString(render(table, insert).keyHash())).isEqualTo("24c952f1b051f9a4");
        }
        // and: the key is shown in its own order
        assertThat(json(render(table(flagged, false, "a", "id"), insert).key())).isEqualTo("{\"a\":\"x\",\"id\":1}");
        assertThat(json(render(table(flagged, false), insert).key())).isEqualTo("{\"id\":1,\"a\":\"x\"}");
    }

    @Test
    void shouldNotTakeAKeyThatCameLater() throws Exception {
        // given: without flags there was no usable key at the time; a deferrable one may have been there
        Relation none = relation(Relation.Identity.DEFAULT, false, false, false);
        byte[] insert = PgOutputBytes.insert(7, "1", "x", "y");
        assertThat(render(table(none, false, "id"), insert).key()).isEmpty();
        assertThat(json(render(table(none, true, "id"), insert).key())).isEqualTo("{\"id\":1}");
    }

    @Test
    void shouldMarkATruncateAsABarrier() throws Exception {
        ChangeEvent event = table(relation(Relation.Identity.DEFAULT, true, false, false), false, "id")
                .truncate(AT, 5, 6);
        assertThat(event.barrier()).isTrue();
        assertThat(event.record()).isEmpty();
        assertThat(event.keyHash()).isZero();
    }

    @Test
    void shouldRefuseARowOfAnotherShape() throws Exception {
        TableRenderer table = table(relation(Relation.Identity.DEFAULT, true, false, false), false, "id");
        assertThatThrownBy(() -> render(table, PgOutputBytes.insert(7, "1")))
                .isInstanceOf(MalformedMessageException.class)
                .hasMessageContaining("3 columns of s.t");
    }

    @Test
    void shouldCountAllOfAnEventAgainstItsLimit() throws Exception {
        // given: each part fits, but not their sum
        TableRenderer table = new TableRenderer(
                relation(Relation.Identity.FULL, true, true, true),
                List.of("a"),
                false,
                Map.of(),
                NumberForms.USUAL,
                new JsonBytes(2_000));
        assertThatThrownBy(() -> render(table, PgOutputBytes.insert(7, "1", "x".repeat(1_500), "b")))
                .isInstanceOf(EventTooLargeException.class);
    }

    /** Type | one key | an equal one, in its shortest form. */
    @ParameterizedTest
    @CsvSource({
        "1700, 1.00, 1",
        "1700, -0.50, -0.5",
        "1700, 100, 100.000",
        "701, -0, 0",
        "1042, 'ab  ', ab",
        "1186, 1 day, 24:00:00",
        "1186, 1 year -1 mons +1 day -00:00:00.5, 330 days 23:59:59.5",
        "3802, [1.50], [1.5]",
        "3906, '[1.0,20.00)', '[1,20)'",
        "90001, Bob@x.example, bob@x.example",
        "90001, ΣΊΣΥΦΟΣ, σίσυφος",
        "90002, Bob, bOB"
    })
    void shouldKnowEqualKeysThatAreWrittenDifferently(int type, String one, String other) throws Exception {
        // given: citext, and a domain over it
        Map<Integer, TypeDefinition> types = Map.of(
                90_001, new TypeDefinition("citext", 0, 0, ',', List.of()),
                90_002, new TypeDefinition("email", 90_001, 0, ',', List.of()));
        Relation relation =
                new Relation(7, "s", "t", Relation.Identity.DEFAULT, List.of(new Relation.Column("k", true, type)));
        TableRenderer table =
                new TableRenderer(relation, List.of("k"), false, types, NumberForms.USUAL, new JsonBytes(1 << 16));

        // when
        ChangeEvent deleted = render(table, PgOutputBytes.delete(7, 'K', one));
        ChangeEvent inserted = render(table, PgOutputBytes.insert(7, other));

        // then: each is shown as written, and also has the hash of older versions
        assertThat(deleted.keyHash()).isEqualTo(inserted.keyHash()).isNotZero();
        assertThat(json(deleted.key())).contains(one).isNotEqualTo(json(inserted.key()));
        KeyHash written = new KeyHash("s", "t");
        for (ChangeEvent event : List.of(deleted, inserted)) {
            assertThat(List.of(event.keyHash(), event.oldKeyHash()))
                    .contains(written.of(event.key(), 0, event.key().length));
        }
    }

    @Test
    void shouldHashAKeyAlikeInWhicheverFormItsNumbersAre() throws Exception {
        Relation relation =
                new Relation(7, "s", "t", Relation.Identity.DEFAULT, List.of(new Relation.Column("k", true, 20)));
        Set<Long> hashes = new HashSet<>();
        for (NumberForm form : NumberForm.values()) {
            ChangeEvent event = render(
                    new TableRenderer(
                            relation,
                            List.of("k"),
                            false,
                            Map.of(),
                            new NumberForms(NumberForm.TEXT, form),
                            new JsonBytes(1 << 16)),
                    PgOutputBytes.insert(7, "653247040368672769"));
            hashes.add(event.keyHash());
            assertThat(event.oldKeyHash()).isZero();
        }
        assertThat(hashes).hasSize(1);
    }
}
