package dev.penstock.client;

/**
 * Something that is wrong with the cluster, or worth knowing.
 *
 * @param code stable, for programs; the runbook has a section for each one
 * @param severity {@code critical}, {@code warning} or {@code info}
 * @param subject name of what the alert is about
 * @param subjectKind cluster, node, source, stream, group, webhook, sink or documents
 * @param since time in RFC 3339
 * @param summary one sentence with the cause
 * @param fix what to do; commands and SQL stand between backticks
 */
public record Alert(
        String code, String severity, String subject, String subjectKind, String since, String summary, String fix) {

    /** Whether an operator should act. */
    public boolean needsAction() {
        return !severity.equals("info");
    }
}
