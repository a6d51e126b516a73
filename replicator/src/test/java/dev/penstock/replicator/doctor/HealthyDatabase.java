package dev.penstock.replicator.doctor;

import dev.penstock.base.settings.SettingValues;
import dev.penstock.replicator.doctor.DatabaseState.OpenTransaction;
import dev.penstock.replicator.doctor.DatabaseState.OtherSlot;
import dev.penstock.replicator.doctor.DatabaseState.Publication;
import dev.penstock.replicator.doctor.DatabaseState.Slot;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.replicator.identity.IdentityGuard;
import dev.penstock.replicator.identity.TableIdentity;
import dev.penstock.replicator.pgoutput.Relation;
import dev.penstock.storage.model.IdentityAdvice;
import dev.penstock.storage.model.RejectedWrites;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.Set;
import java.util.stream.Stream;

/** Facts of a database without findings, until a test changes a field. */
final class HealthyDatabase {

    Target target = new Target(
            "db.example", "app", "penstock", "penstock", List.of("public.orders"), "", 15_000, SettingValues.NONE);
    DatabaseState.Link link =
            new DatabaseState.Link(List.of("10.0.0.1"), Optional.empty(), "PostgreSQL 18.6 on x86_64", "", "TLSv1.3");
    int version = 180_006;
    boolean inRecovery;
    String walLevel = "logical";
    String encoding = "UTF8";
    int usedSlots = 3;
    int usedWalSenders = 3;
    long slotKeepBytes = 50L << 30;
    long idleSlotSeconds;
    String synchronousStandbyNames = "";
    String synchronizedStandbySlots = "";
    long clockAheadMillis = 20;
    DatabaseState.Role role = new DatabaseState.Role(false, true, false, false, true);
    Vendor vendor = Vendor.SELF_HOSTED;
    DatabaseState.Replication replication =
            new DatabaseState.Replication(Optional.empty(), "7", 1, OptionalLong.of(15_000));
    Optional<Publication> publication =
            Optional.of(new Publication(false, true, true, true, true, false, "", List.of(), Set.of(), false));
    final List<Table> tables = new ArrayList<>(List.of(table("public.orders", 'd', "id")));
    List<String> wholeSchemas = List.of();
    Optional<Slot> slot = Optional.empty();
    final List<OpenTransaction> openTransactions = new ArrayList<>();
    final List<OtherSlot> otherSlots = new ArrayList<>();
    final List<DatabaseState.StandbySlot> standbySlots = new ArrayList<>();

    DatabaseState.Values values = new DatabaseState.Values(List.of(), List.of());

    static Table table(String name, char identity, String... identityColumns) {
        return table(name, identity, List.of(identityColumns), true, true);
    }

    /** Table outside of the publication. */
    static Table unpublished(String name, boolean owned, String... identityColumns) {
        return table(name, 'd', List.of(identityColumns), owned, false);
    }

    private static Table table(String name, char identity, List<String> key, boolean owned, boolean published) {
        Optional<RejectedWrites> rejection = rejection(name, identity, key, List.of(), List.of(), List.of());
        return new Table(
                name,
                'r',
                false,
                identity,
                false,
                List.of(),
                rejection,
                false,
                false,
                true,
                true,
                owned,
                published,
                IdentityAdvice.NONE);
    }

    /** Asks the guard about a table in a publication that sends no generated columns. */
    static Optional<RejectedWrites> rejection(
            String name,
            char identity,
            List<String> key,
            List<String> listed,
            List<String> filtered,
            List<String> generated) {
        TableName table = TableName.parse(name);
        Relation.Identity kind = Stream.of(Relation.Identity.values())
                .filter(one -> Character.toLowerCase(one.name().charAt(0)) == identity)
                .findFirst()
                .orElseThrow();
        return IdentityGuard.rejection(new TableIdentity(
                table,
                true,
                true,
                kind,
                identity == 'f' ? List.of() : key,
                key,
                false,
                false,
                new TableIdentity.Generated(generated, List.of()),
                List.of(new TableIdentity.Entry("penstock", true, true, false, table, listed, filtered, ""))));
    }

    static Slot slotOf(String reader) {
        return new Slot(
                "pgoutput", "shop", false, false, false, false, "reserved", "", reader.isEmpty() ? 0 : 77, reader);
    }

    DatabaseState facts() {
        return new DatabaseState(
                new DatabaseState.Server(
                        version,
                        "shop",
                        inRecovery,
                        false,
                        walLevel,
                        encoding,
                        10,
                        usedSlots,
                        10,
                        usedWalSenders,
                        slotKeepBytes,
                        idleSlotSeconds,
                        synchronousStandbyNames,
                        synchronizedStandbySlots,
                        clockAheadMillis),
                role,
                vendor,
                replication,
                publication,
                new WantedTables(target.tables(), List.of(), wholeSchemas, false),
                tables,
                List.of(),
                slot,
                openTransactions,
                otherSlots,
                standbySlots,
                values);
    }

    List<Finding> findings() {
        return Examination.ofFacts(target, link, facts());
    }

    /** Findings of this check; fails if another check has any. */
    List<Finding> only(Check check) {
        List<Finding> findings = findings();
        List<Finding> bad = findings.stream()
                .filter(finding -> finding.status() != Finding.Status.OK && finding.check() != check)
                .toList();
        if (!bad.isEmpty()) {
            throw new AssertionError("expected only " + check + " to have findings, but these have too: " + bad);
        }
        return findings.stream().filter(finding -> finding.check() == check).toList();
    }

    /** Finding of this check, whatever the others are. */
    Finding of(Check check) {
        List<Finding> found =
                findings().stream().filter(finding -> finding.check() == check).toList();
        if (found.size() != 1) {
            throw new AssertionError("expected one finding of " + check + ", but got " + found);
        }
        return found.get(0);
    }
}
