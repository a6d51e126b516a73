package dev.penstock.broker.cli.groups;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.MergePatch;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ConfirmOption;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.OldValuesOption;
import dev.penstock.broker.cli.common.Session;
import dev.penstock.client.GroupInfo;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** One update of a group, a webhook or a sink, which says what it does to the filter and the transform. Not thread-safe. */
public final class ReviewedUpdate {

    private final Session session;
    private final ConfirmOption confirm;
    private final OldValuesOption oldValues;
    private final String name;
    private @Nullable GroupInfo present;

    public ReviewedUpdate(Session session, ConfirmOption confirm, OldValuesOption oldValues, String name) {
        this.oldValues = oldValues;
        this.session = session;
        this.confirm = confirm;
        this.name = name;
    }

    /** Returns the group before the update. It is read once, and only if it is needed. */
    public GroupInfo present() {
        if (present == null) {
            present = session.client().group(name);
        }
        return present;
    }

    /** Sends the request that has these members. If it shows more to the consumer, a person is asked first. Old values that it needs are offered. */
    public <T> T send(Map<String, ? extends @Nullable Object> members, Supplier<T> update) {
        Supplier<T> request = () -> oldValues.send(session, () -> present().stream(), update);
        List<String> replaced =
                Stream.of("filter", "transform").filter(members::containsKey).toList();
        if (replaced.isEmpty()) {
            return request.get();
        }
        ObjectNode changed = present().json().deepCopy();
        ObjectMapper mapper = new ObjectMapper();
        replaced.forEach(member ->
                changed.set(member, MergePatch.applied(changed.path(member), mapper.valueToTree(members.get(member)))));
        Selection before = Selection.of(present());
        Selection after = Selection.of(new GroupInfo(changed));
        List<String> more = after.beyond(before);
        String warning = "this change lets " + name + " get " + String.join(", and ", more);
        if (!more.isEmpty() && confirm.willAsk()) {
            compare(before, after);
            confirm.ask(warning);
            if (!Selection.of(session.client().group(name)).equals(before)) {
                throw new CommandFailed(
                        ExitCode.FAILURE,
                        "someone else has changed " + name + " in the meantime, so this command changed nothing",
                        "run it again");
            }
            return request.get();
        }
        T response = request.get();
        compare(before, after);
        if (!more.isEmpty()) {
            say("warning: " + warning);
        }
        return response;
    }

    private void compare(Selection before, Selection after) {
        say("filter before:    " + before.filterText());
        say("filter after:     " + after.filterText());
        say("transform before: " + before.transformText());
        say("transform after:  " + after.transformText());
    }

    private void say(String line) {
        session.err().println(line.replaceAll("\\p{Cc}", " "));
    }
}
