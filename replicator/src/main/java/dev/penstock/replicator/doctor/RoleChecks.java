package dev.penstock.replicator.doctor;

import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.replicator.doctor.DatabaseState.Replication;
import dev.penstock.replicator.doctor.DatabaseState.Role;
import dev.penstock.replicator.doctor.DatabaseState.Table;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.TableName;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Checks the privileges of the role. Pure. */
final class RoleChecks {

    private RoleChecks() {}

    static Finding privilege(Target target, DatabaseState database) {
        Role role = database.role();
        if (!role.mayReplicate()) {
            return Finding.obstacle(
                    "replication_privilege_missing",
                    Check.REPLICATION_PRIVILEGE,
                    "role '" + target.user() + "' has no REPLICATION",
                    "only such a role may read a slot",
                    database.vendor().replication(target.user()));
        }
        if (role.superuser()) {
            return Finding.ok(
                    Check.REPLICATION_PRIVILEGE,
                    "role '" + target.user() + "' is superuser, which is more than Penstock needs");
        }
        return Finding.ok(
                Check.REPLICATION_PRIVILEGE,
                "role '" + target.user() + "' "
                        + (role.replication() ? "has REPLICATION" : "has the provider's role for it"));
    }

    static Finding connection(Replication replication) {
        return replication
                .refusal()
                .map(refusal -> Finding.fail(
                        Check.REPLICATION_CONNECTION,
                        refusal.detail(),
                        "the slot is read on such a connection",
                        // Other refusals name their cause, and have a check of their own.
                        refusal.code().equals("authentication_failed") ? loginFix(refusal) : Fix.NONE))
                .orElseGet(() -> Finding.ok(
                        Check.REPLICATION_CONNECTION,
                        "system " + replication.systemId() + ", timeline " + replication.timeline()));
    }

    /** An ordinary login has succeeded, so only what replication needs besides can be missing. */
    private static Fix loginFix(Refusal refusal) {
        return Fix.byHand(
                refusal.failure().code() == Failure.Code.IAM_TOKEN_REFUSED
                        ? "set rds.iam_auth_for_replication = 1 in the parameter group"
                        : "pg_hba.conf needs a line for the database itself (not for 'replication') that admits the role from all Penstock nodes");
    }

    static Finding select(Target target, DatabaseState database) {
        String role = SqlText.identifier(target.user());
        List<String> lacking = new ArrayList<>();
        Set<String> grants = new LinkedHashSet<>();
        for (Table table : database.tables()) {
            if (!table.isTable() || (table.mayUseSchema() && table.maySelect())) {
                continue;
            }
            lacking.add(table.name());
            if (!table.mayUseSchema()) {
                grants.add("GRANT USAGE ON SCHEMA "
                        + SqlText.identifier(TableName.parse(table.name()).schema()) + " TO " + role);
            }
            if (!table.maySelect()) {
                grants.add("GRANT SELECT ON " + SqlText.table(table.name()) + " TO " + role);
            }
        }
        Map<String, String> unreadable = database.values().unreadable();
        if (lacking.isEmpty() && !unreadable.isEmpty() && target.options().getOrDefault(CaptureSettings.WHOLE_ROWS)) {
            return Finding.warn(
                    Check.SELECT_PRIVILEGE,
                    ListText.some(unreadable.entrySet().stream()
                            .map(table -> table.getKey() + " cannot be read, because " + table.getValue())
                            .toList()),
                    "the source reads the large values that an update has not changed, and events lack them if that fails",
                    Fix.byHand("remove the cause, or run penstock sources replica-identity for these tables"));
        }
        if (lacking.isEmpty()) {
            return database.tables().isEmpty()
                    ? Finding.skipped(Check.SELECT_PRIVILEGE, "there are no tables to ask for")
                    : Finding.ok(
                            Check.SELECT_PRIVILEGE,
                            "on " + ListText.count(database.tables().size(), "table"));
        }
        return Finding.warn(
                Check.SELECT_PRIVILEGE,
                "role '" + target.user() + "' may not read " + ListText.some(lacking),
                "a backfill reads the rows that are there already, and the source the large values that an update has not changed",
                new Fix("", List.copyOf(grants), true));
    }
}
