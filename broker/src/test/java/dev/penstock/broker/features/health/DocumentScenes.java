package dev.penstock.broker.features.health;

import static dev.penstock.base.status.Statuses.NOW_MILLIS;

import dev.penstock.base.alerts.AlertCode;
import dev.penstock.base.status.DocumentStatus;
import dev.penstock.storage.model.DocumentDefinition;
import dev.penstock.storage.model.DocumentProgress;
import dev.penstock.storage.model.DocumentShape;
import dev.penstock.storage.model.DocumentState;
import dev.penstock.storage.model.DocumentTree;
import dev.penstock.storage.model.OverdueRows;
import dev.penstock.storage.model.TableName;
import dev.penstock.storage.model.Timer;
import dev.penstock.storage.model.TimerControl;
import dev.penstock.storage.model.TimerProgress;
import java.util.List;
import java.util.Optional;

/** Documents and timers, with the faults that alerts name. */
public final class DocumentScenes {

    private DocumentScenes() {}

    public static DocumentStatus documents(Optional<DocumentProgress.Problem> problem, List<String> oversized) {
        DocumentTree root = DocumentTree.root(new TableName("public", "orders"), List.of(), List.of());
        DocumentProgress progress = new DocumentProgress(
                1,
                1,
                0,
                0,
                DocumentShape.NONE,
                false,
                List.of(),
                new DocumentProgress.Oversized(oversized, false),
                problem,
                DocumentProgress.Sent.NONE,
                Optional.empty());
        DocumentState stored =
                new DocumentState(1, 1, 1, new DocumentDefinition("order_docs", root, 0, "{}"), progress);
        return new DocumentStatus("shop", stored, 0);
    }

    static DocumentStatus timerWith(AlertCode code) {
        TimerProgress timer = TimerProgress.first(new TimerProgress.Basis(0, 0, 0, 0))
                .holding(
                        switch (code) {
                            case TIMER_HOLDS_ROWS -> OverdueRows.NONE.plus("id=7");
                            case TIMER_FIRED_OLD_ROWS -> OverdueRows.NONE.plusFired();
                            default -> OverdueRows.NONE;
                        })
                .lackingIndex(code == AlertCode.TIMER_LACKS_INDEX);
        DocumentProgress progress = new DocumentProgress(
                1,
                1,
                0,
                0,
                DocumentShape.NONE,
                false,
                List.of(),
                DocumentProgress.Oversized.NONE,
                Optional.empty(),
                DocumentProgress.Sent.NONE,
                Optional.of(timer));
        DocumentDefinition definition = timer(false)
                .stored()
                .definition()
                .controlledBy(TimerControl.NONE.withPaused(code == AlertCode.TIMER_PAUSED));
        return new DocumentStatus("shop", new DocumentState(1, 2, 1, definition, progress), 0);
    }

    public static DocumentStatus timer(boolean isBroken) {
        DocumentState plain = documents(
                        Optional.of(new DocumentProgress.Problem(isBroken, "denied", NOW_MILLIS)), List.of())
                .stored();
        DocumentTree root = plain.definition()
                .root()
                .timed(Optional.empty(), new Timer(new Timer.Settings("created_at", 0, "UTC", false), 0));
        return new DocumentStatus(
                "shop",
                new DocumentState(1, 2, 1, new DocumentDefinition("unpaid", root, 0, "{}"), plain.progress()),
                60_000);
    }
}
