package dev.penstock.replicator.feed;

import static org.assertj.core.api.Assertions.assertThat;

import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.Lsn;
import dev.penstock.storage.model.SourceDefinition;
import dev.penstock.storage.model.StreamTables;
import dev.penstock.storage.model.TableColumn;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.TableOrigin;
import dev.penstock.storage.model.TableVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

class CaptureFilterTest {

    private static final long FIRST = 1;
    private static final long RESTORED = 2;

    private final List<StreamTables.Stored> versions = new ArrayList<>();

    private static TableName name(String table) {
        return new TableName("public", table);
    }

    private static TableVersion.Ancestor root(int oid, String table) {
        return new TableVersion.Ancestor(oid, name(table));
    }

    private void stored(int tableId, long catalog, int oid, String table, TableVersion.Ancestor... ancestors) {
        TableOrigin origin = new TableOrigin(
                Lsn.ZERO,
                0,
                0,
                catalog,
                oid,
                List.of(),
                0,
                false,
                0,
                0,
                0,
                TableOrigin.Partitions.NONE,
                TableOrigin.Terms.UNKNOWN);
        TableVersion version = new TableVersion(
                versions.size() + 1,
                tableId,
                TableVersion.State.LIVE,
                name(table),
                List.of(ancestors),
                List.of(),
                List.of(),
                TableVersion.ReplicaIdentity.DEFAULT,
                List.of(),
                0,
                List.of(),
                origin);
        versions.add(new StreamTables.Stored(version, 0, 0, 0));
    }

    private boolean takes(String named, int oid, String table, TableVersion.Ancestor... ancestors) {
        CaptureFilter filter =
                new CaptureFilter(List.of("public." + named), SourceDefinition.EMPTY, new StreamTables(1, versions));
        return filter.takes(filter.namesOf(oid, name(table), List.of(ancestors)));
    }

    @Test
    void shouldFollowARenamedTableIntoEachCopyThatTakesItsName() {
        stored(1, FIRST, 10, "users");
        stored(1, FIRST, 10, "people");
        assertThat(takes("users", 11, "people")).isTrue();

        stored(2, FIRST, 11, "people");
        stored(2, FIRST, 11, "persons");
        assertThat(takes("users", 12, "persons")).isTrue();
    }

    @Test
    void shouldFollowARenamedRootThroughARestore() {
        stored(1, FIRST, 11, "may", root(10, "days"));
        stored(1, FIRST, 11, "may", root(10, "dates"));

        assertThat(takes("days", 22, "june", root(20, "dates"))).isTrue();
        assertThat(takes("may", 22, "june", root(20, "dates"))).isFalse();
    }

    @Test
    void shouldNotTakeATableForTheOidThatAnotherHadBeforeARestore() {
        stored(1, FIRST, 10, "users", root(9, "all_users"));
        stored(1, RESTORED, 20, "users", root(19, "all_users"));

        assertThat(takes("users", 10, "salaries")).isFalse();
        assertThat(takes("all_users", 9, "salaries")).isFalse();
        assertThat(takes("users", 20, "people")).isTrue();
    }

    @Test
    void shouldKeepTheKeyThatTheStreamHasShownBesideAnIdentityIndex() {
        assertThat(keyOfPeople(false)).as("a new table").containsExactly("mail");
        assertThat(keyOfPeople(true))
                .as("a new table before the upgrade is finished")
                .containsExactly("id");

        storedPeople(TableVersion.ReplicaIdentity.INDEX, "mail");
        assertThat(keyOfPeople(false)).as("a table of an earlier release").containsExactly("id");

        storedPeople(TableVersion.ReplicaIdentity.DEFAULT, "id");
        assertThat(keyOfPeople(false)).as("a table that gets the index later").containsExactly("mail");
    }

    private void storedPeople(TableVersion.ReplicaIdentity identity, String column) {
        TableVersion version = new TableVersion(
                versions.size() + 1,
                1,
                TableVersion.State.LIVE,
                name("people"),
                List.of(),
                List.of(),
                List.of("id"),
                identity,
                List.of(column),
                0,
                List.of(),
                TableOrigin.NONE);
        versions.add(new StreamTables.Stored(version, 0, 0, 0));
    }

    private List<String> keyOfPeople(boolean keepsPrimaryKeys) {
        TableShape people = new TableShape(
                1,
                name("people"),
                'r',
                false,
                false,
                false,
                0,
                new TableShape.Membership(1, true, false, false, List.of(), false),
                List.of(),
                Relation.Identity.INDEX,
                List.of("mail"),
                new SourceSession.KeyFacts(List.of("id"), false),
                false,
                PartitionIdentity.NONE,
                0,
                0,
                List.of(),
                List.of(attribute(1, "id"), attribute(2, "mail")),
                Set.of());
        return new CaptureFilter(List.of(), SourceDefinition.EMPTY, new StreamTables(1, versions), keepsPrimaryKeys)
                .applyTo(people, List.of())
                .keyColumns();
    }

    private static TableShape.Attribute attribute(int number, String name) {
        return new TableShape.Attribute(
                number,
                new Relation.Column(name, name.equals("mail"), 25),
                TableShape.Presence.PUBLISHED,
                false,
                false,
                true,
                false,
                0,
                TableColumn.OldRows.NULL);
    }
}
