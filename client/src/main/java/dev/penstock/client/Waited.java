package dev.penstock.client;

import java.util.List;

/**
 * Result of a wait.
 *
 * @param offset the group has finished all events below it
 * @param warnings why the wait may cover less than you expect
 */
public record Waited(String group, String offset, List<String> warnings) {

    public Waited {
        warnings = List.copyOf(warnings);
    }

    /** JSON of the HTTP API, in one line. */
    public String toJson() {
        return Json.text(this);
    }
}
