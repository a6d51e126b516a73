package dev.penstock.broker.features.sources.warnings;

import com.fasterxml.jackson.databind.JsonNode;
import dev.penstock.base.ports.Hazard;
import dev.penstock.broker.engine.settings.RemovalField;
import dev.penstock.expressions.formats.Format;
import dev.penstock.expressions.transforms.Transform;
import dev.penstock.storage.model.Action;
import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.stream.Stream;

/** The advice to name only some actions. It has {@code read} only for a reader that has asked for existing rows. Pure. */
public final class ActionAdvice {

    private static final String OPTION = "--action";

    private ActionAdvice() {}

    /** @param condition the start of the sentence */
    static Hazard.Fix only(String condition, List<String> actions) {
        String list = String.join(",", actions);
        return actions.isEmpty()
                ? Hazard.Fix.NONE
                : Hazard.Fix.of(condition + ", name only the actions " + list, OPTION, List.of(list));
    }

    /** The actions of a reader with a body or bare rows may be implied ones, which have {@code read} although nobody has named it. */
    static boolean wantsRows(GroupConfig config, Transform transform) {
        return RemovalField.of(config).keepsRows()
                || (config.filter().actions().contains(Action.READ.word())
                        && !transform.hasBody()
                        && transform.shape() != Format.ROW);
    }

    /** Returns whether a request or a resource asks for a backfill, which its stored filter does not show. */
    public static boolean asksForRows(JsonNode members) {
        return Stream.of("backfill", "exclusive_backfill", "paced_backfill")
                .anyMatch(name -> members.path(name).asBoolean());
    }

    /** Returns the hazard for a request that {@link #asksForRows}. */
    public static Hazard withRead(Hazard hazard) {
        Hazard.Fix fix = hazard.fix();
        String read = "," + Action.READ.word();
        return fix.options().startsWith(OPTION + " ") && !fix.options().contains(Action.READ.word())
                ? hazard.fixedBy(new Hazard.Fix(fix.sentence() + read, fix.options() + read))
                : hazard;
    }
}
