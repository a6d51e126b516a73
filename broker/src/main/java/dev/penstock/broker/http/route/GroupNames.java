package dev.penstock.broker.http.route;

import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.storage.model.GroupName;
import dev.penstock.storage.model.StreamName;
import java.util.regex.Pattern;

/** Names of groups and streams. Stateless. */
public final class GroupNames {

    private static final Pattern NAME = Pattern.compile(StreamName.ORIGIN);

    /** The codec of the name of a group, a webhook or a sink. */
    public static final class OfGroup extends Codecs.Text {
        OfGroup() {
            super("([A-Za-z0-9_-]{1,80}|[A-Za-z0-9_-]{1,75}[.](fifo|standard))", GroupNames::checkedGroup);
        }
    }

    /** The codec of the name of a stream. */
    public static final class OfStream extends Codecs.Text {
        OfStream() {
            super(NAME.pattern() + "([.]" + StreamName.LABEL + ")?", GroupNames::checkedStream);
        }
    }

    /** The parameters of a route that has only {@code {group}} in its path. */
    public record GroupPath(@As(OfGroup.class) String group) {}

    /** The parameters of a route that has only {@code {stream}} in its path. */
    public record StreamPath(@As(OfStream.class) String stream) {}

    private GroupNames() {}

    public static String checked(String name, String what) {
        return checked(name, what, isValid(name));
    }

    /** Returns whether a stream or a source can have this name. */
    public static boolean isValid(String name) {
        return NAME.matcher(name).matches();
    }

    private static String checked(String name, String what, boolean valid) {
        if (!valid) {
            throw HttpFailure.invalid("expected 1 to 75 letters, digits, '-' and '_' as the name of a " + what
                    + ", but got '" + HttpFailure.shown(name) + "'");
        }
        return name;
    }

    /** Takes the name of a filled stream too. */
    public static String checkedStream(String name) {
        return checked(name, "stream", StreamName.parse(name).isValid());
    }

    /** The log checks the length: names of queues can be longer. */
    public static String checkedGroup(String name) {
        return checked(name, "group", GroupName.isValid(name));
    }

    public static String ofGroup(Exchange exchange) {
        return checkedGroup(exchange.parameter("group"));
    }

    public static String ofStream(Exchange exchange) {
        return checkedStream(exchange.parameter("stream"));
    }
}
