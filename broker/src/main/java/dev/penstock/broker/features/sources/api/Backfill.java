package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.annotation.JsonUnwrapped;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.broker.features.sources.BackfillRecipients;
import dev.penstock.broker.features.sources.BackfillService;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.Like;
import dev.penstock.broker.http.bind.Patch;
import dev.penstock.broker.http.bind.Redact;
import dev.penstock.broker.http.bind.Safe;
import dev.penstock.broker.http.view.Withheld;
import dev.penstock.storage.model.BackfillState;
import dev.penstock.storage.model.BackfillWait;
import dev.penstock.storage.model.Failure;
import dev.penstock.storage.model.PlainTexts;
import dev.penstock.storage.model.TableName;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A backfill in a response. */
@Redact(Backfill.WithoutFailure.class)
record Backfill(
        @Safe long id,
        @Safe String source,
        @Safe String table,

        @Safe @Doc("Present if only one group gets the rows: its name, or null if it was deleted.")
        Patch<String> group,

        @Nullable String where,
        @Safe @Nullable Integer rowsPerSecond,

        @Safe @Doc("Present and true if it adds rows only as quickly as its group takes them.")
        Optional<Boolean> paced,

        @Safe BackfillState.Phase state,

        @Safe @Doc("Rows that were read, including those left out because they changed meanwhile.")
        long rows,

        @Safe @Doc("Rows in the table, as Postgres estimates them, or 0 while that is unknown.")
        long estimatedRows,

        @Safe long chunks,
        @Safe Instant startedAt,
        @Safe Instant changedAt,
        @Safe long averageRowsPerSecond,

        @Safe @Doc("Why the backfill failed, or what it waits for.") @Nullable
        Failure reason,

        @Safe @Doc("Present and true if its last attempt has failed, and it is tried again.")
        Optional<Boolean> retrying,

        @JsonUnwrapped Optional<Begun> begun) {

    /** The members that only the response to a start has. */
    record Begun(
            BackfillRecipients recipients,

            @Doc(
                    "Only for a pattern, several partitions or several copies: each backfill. The other members describe the first.")
            @Like(ObjectNode.class)
            @JsonInclude(JsonInclude.Include.NON_EMPTY)
            List<Backfill> backfills) {}

    /** A stored failure may quote the condition. Clients expect both members. */
    static final class WithoutFailure implements Consumer<ObjectNode> {
        @Override
        public void accept(ObjectNode backfill) {
            backfill.putNull("where");
            if (backfill.path("state").asText().equals("failed")) {
                Withheld.withhold(backfill, "reason");
                backfill.putNull("reason");
            }
        }
    }

    static Backfill of(BackfillService service, String source, BackfillState state, Optional<Begun> begun) {
        long millis = state.changedWallMillis() - state.startedWallMillis();
        Optional<BackfillWait> wait = state.reason().isEmpty() ? service.wait(source, state) : Optional.empty();
        return new Backfill(
                state.id(),
                source,
                TableName.text(state.schema(), state.table()),
                state.isExclusive() ? new Patch<>(true, service.exclusive().groupOf(state)) : Patch.missing(),
                state.where().isEmpty() ? null : state.where(),
                state.rowsPerSecond() == 0 ? null : state.rowsPerSecond(),
                state.paced() ? Optional.of(true) : Optional.empty(),
                state.phase(),
                state.rows(),
                state.estimate(),
                state.chunks(),
                Instant.ofEpochMilli(state.startedWallMillis()),
                Instant.ofEpochMilli(state.changedWallMillis()),
                millis <= 0 ? 0 : state.rows() * 1_000 / millis,
                state.reason().isEmpty()
                        ? wait.map(BackfillWait::reason).orElse(null)
                        : PlainTexts.note(state.reason()),
                wait.filter(one -> one.kind() == BackfillWait.Kind.FAILURE).map(one -> true),
                begun);
    }
}
