package dev.penstock.broker.sim;

import dev.penstock.storage.model.GroupConfig;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The contract of filters, written from its words over the text of an event: a {@code tables} filter matches row events
 * and truncates of these tables; a logical message reaches a group only if it has no tables filter or names the action; one
 * to a queue only if it names the action. In mode rows there is no deletion and no truncate. A queue gets what is sent to it.
 *
 * @param where an expression of the form of {@link #WHERE}, {@link #FAILING} or empty: what has no such value does not match
 * @param queue its name, or empty
 */
record FilterModel(
        List<String> tables, List<String> actions, String where, boolean rows, String queue, boolean ordered) {

    /** It selects all rows, but divides by zero for one of them. */
    static final String FAILING = "100 / (record.id - 2) < 1000";

    private static final int FAILING_ID = 2;

    private static final Pattern WHERE = Pattern.compile("record\\.id > (\\d+)");
    private static final Pattern ID = Pattern.compile("\\{\"id\":(\\d+)}");

    static FilterModel of(String name, GroupConfig config) {
        return new FilterModel(
                config.filter().tables(),
                config.filter().actions(),
                config.filter().where(),
                config.mode() == GroupConfig.Mode.ROWS,
                config.queue().isPresent() ? name : "",
                config.ordering() == GroupConfig.Ordering.KEY);
    }

    boolean isOfQueue() {
        return !queue.isEmpty();
    }

    boolean matches(SeenEvent event) {
        if (isOfQueue()) {
            return event.queue().equals(queue) && (ordered || !event.orderedOnly());
        }
        String action = event.action();
        if (!actions.isEmpty() && !actions.contains(action)) {
            return false;
        }
        if (action.equals("message")) {
            return where.isEmpty() && (actions.contains("message") || (tables.isEmpty() && !event.isForQueue()));
        }
        if (rows && (action.equals("delete") || action.equals("truncate"))) {
            return false;
        }
        return isOfTables(event)
                && (where.isEmpty() || where.equals(FAILING) || number(ID, event.key()) > number(WHERE, where));
    }

    /** Such an event {@linkplain #matches matches}, so that it can become a dead letter. */
    boolean fails(SeenEvent event) {
        return where.equals(FAILING) && number(ID, event.key()) == FAILING_ID;
    }

    /** -1 if there is none. */
    private static int number(Pattern pattern, String text) {
        Matcher found = pattern.matcher(text);
        return found.matches() ? Integer.parseInt(found.group(1)) : -1;
    }

    private boolean isOfTables(SeenEvent event) {
        return tables.isEmpty() || tables.contains(event.place()) || tables.contains(schemaOf(event.place()) + ".*");
    }

    private static String schemaOf(String table) {
        return table.substring(0, table.indexOf('.'));
    }
}
