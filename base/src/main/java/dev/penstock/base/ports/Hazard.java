package dev.penstock.base.ports;

import dev.penstock.base.text.ShellWord;
import dev.penstock.storage.model.TableArgument;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * What a request would get wrong, with the ways out of it. Users know it as a limitation.
 *
 * @param sql the statements that cure it; empty if none are known to be safe
 * @param alternative a sentence about what works without them; may be empty
 * @param needsFullIdentity the tables whose REPLICA IDENTITY FULL cures it; none if the guard sees an obstacle to that
 * @param ids one for each table and column that it is about
 * @param source the source that the advised commands name; may be empty
 */
public record Hazard(
        Risk risk,
        String cause,
        String sql,
        String alternative,
        List<String> needsFullIdentity,
        Fix fix,
        Acceptable acceptable,
        Set<Id> ids,
        String source,
        Set<Trait> traits) {

    /** Stands for the name of the source in the advice of a hazard that does not know it yet. */
    public static final String SOURCE = "SOURCE";

    private static final int MAX_NAMED_TABLES = 5;

    /** A table can have thousands of partitions, whose statements would bury the cause. */
    private static final int MAX_SQL_IN_TEXT = 2_000;

    /** What changes only the advice. */
    public enum Trait {
        /** The source's role may not run the statements. */
        NEEDS_OWNER,
        /** The database has the name that events lack, so no migration will bring it. */
        NAME_EXISTS
    }

    /** Whether {@code accept} allows it. */
    public enum Acceptable {
        YES,
        /** A name is missing. It lets the consumer wait for its migration, and an alert stays until then. */
        UNTIL_MIGRATION,
        /** The filter, or a comparison in it, cannot match. */
        NO
    }

    /**
     * Tells a cause from the others of its risk. Digests of the three texts are stored, so they never change with the wording.
     *
     * @param table may be empty, or a pattern
     * @param detail such as a column; may be empty
     */
    public record Id(String kind, String table, String detail) {}

    /**
     * The change that does what the user has most likely meant.
     *
     * @param sentence without its full stop
     * @param options of the command line, which replace those of the same name in the refused command; may be empty
     */
    public record Fix(String sentence, String options) {
        public static final Fix NONE = new Fix("", "");

        public static Fix of(String sentence) {
            return new Fix(sentence, "");
        }

        /** Returns the fix that gives the option once for each of the values. */
        public static Fix of(String sentence, String option, List<String> values) {
            List<String> words = values.stream()
                    .flatMap(value -> ShellWord.of(value).stream())
                    .toList();
            return words.size() < values.size()
                    ? of(sentence)
                    : new Fix(
                            sentence,
                            words.stream().map(word -> option + " " + word).collect(Collectors.joining(" ")));
        }
    }

    public Hazard {
        needsFullIdentity = List.copyOf(needsFullIdentity);
        ids = Set.copyOf(ids);
        traits = Set.copyOf(traits);
    }

    /** Makes a hazard that counts as the only cause of its risk, until {@link #about} says what it is about. */
    public Hazard(Risk risk, String cause, String sql, String alternative, List<String> needsFullIdentity) {
        this(
                risk,
                cause,
                sql,
                alternative,
                needsFullIdentity,
                Fix.NONE,
                Acceptable.YES,
                Set.of(new Id("", "", "")),
                "",
                Set.of());
    }

    public static Hazard of(Risk risk, String cause, String alternative) {
        return new Hazard(risk, cause, "", alternative, List.of());
    }

    public Hazard about(String kind, String table, String detail) {
        return about(List.of(new Id(kind, table, detail)));
    }

    public Hazard about(Collection<Id> others) {
        return new Hazard(
                risk, cause, sql, alternative, needsFullIdentity, fix, acceptable, Set.copyOf(others), source, traits);
    }

    public Hazard fixedBy(Fix other) {
        return new Hazard(risk, cause, sql, alternative, needsFullIdentity, other, acceptable, ids, source, traits);
    }

    public Hazard with(Acceptable other) {
        return new Hazard(risk, cause, sql, alternative, needsFullIdentity, fix, other, ids, source, traits);
    }

    public Hazard withTraits(Set<Trait> others) {
        return new Hazard(risk, cause, sql, alternative, needsFullIdentity, fix, acceptable, ids, source, others);
    }

    public Hazard withCause(String other) {
        return new Hazard(risk, other, sql, alternative, needsFullIdentity, fix, acceptable, ids, source, traits);
    }

    /** Returns the hazard whose advice names this source. */
    public Hazard in(String name) {
        return new Hazard(
                risk, cause, sql, naming(name, alternative), needsFullIdentity, fix, acceptable, ids, name, traits);
    }

    /** Returns the advice with the name of the source in place of {@link #SOURCE} in its commands. */
    public static String naming(String source, String advice) {
        return advice.replaceAll("(penstock sources [a-z-]+ )" + SOURCE, "$1" + Matcher.quoteReplacement(source));
    }

    /** Returns the hazard without a step that a client could take by itself. The command stays in its advice. */
    public Hazard withoutStep() {
        return new Hazard(risk, cause, sql, advice(), List.of(), fix, acceptable, ids, source, traits);
    }

    /** Returns the cause with its cures as a warning. */
    public String text() {
        boolean showsSql = !sql.isEmpty() && (needsFullIdentity.isEmpty() || sql.length() <= MAX_SQL_IN_TEXT);
        // A question suggests the name that the fix has.
        String first = cause.endsWith("?") ? "" : fix.sentence;
        return sentences(
                cause, first, advice(), showsSql ? (needsFullIdentity.isEmpty() ? "Run: " : "Or run: ") + sql : "");
    }

    /** Returns the ways out as lines of a refusal, the likeliest first. */
    List<String> ways(boolean showsOptions) {
        String first =
                showsOptions && !fix.options.isEmpty() ? fix.sentence + ": `" + fix.options + "`" : ended(fix.sentence);
        String withOldValues = needsFullIdentity.isEmpty()
                ? ""
                : "Let Postgres send the old values, at the cost of more WAL"
                        + sqlOfOwner()
                                .map(text -> ". Run this as the owner of the tables: `" + text + "`")
                                .orElse(": " + fullIdentity() + otherTables());
        String other = needsFullIdentity.isEmpty() && !sql.isEmpty()
                ? sentences(alternative, "Run: " + sql)
                : ended(alternative);
        return Stream.of(first, withOldValues, other)
                .filter(way -> !way.isEmpty())
                .toList();
    }

    /** Returns the statements for all tables if only their owner may run them, unless they are too long to be shown. */
    public Optional<String> sqlOfOwner() {
        return Optional.of(sql)
                .filter(text -> traits.contains(Trait.NEEDS_OWNER)
                        && !text.isEmpty()
                        && text.length() <= MAX_SQL_IN_TEXT
                        && needsFullIdentity.size() <= MAX_NAMED_TABLES);
    }

    private String advice() {
        return needsFullIdentity.isEmpty()
                ? alternative
                : sentences(
                        alternative,
                        fullIdentity() + " helps" + otherTables()
                                + ", at the cost of the whole old row in the WAL for each update and delete");
    }

    private String fullIdentity() {
        return needsFullIdentity.stream()
                .limit(MAX_NAMED_TABLES)
                .map(table -> " --table " + TableArgument.of(table))
                .collect(Collectors.joining(
                        "",
                        "`penstock sources replica-identity",
                        (source.isEmpty() ? "" : " " + source)
                                + (traits.contains(Trait.NEEDS_OWNER) ? " --as OWNER`" : "`")));
    }

    private String otherTables() {
        return needsFullIdentity.size() > MAX_NAMED_TABLES ? ", if you add the other tables" : "";
    }

    private static String sentences(String... parts) {
        return Stream.of(parts)
                .filter(part -> !part.isEmpty())
                .reduce((before, next) -> ended(before) + " " + next)
                .orElse("");
    }

    static String ended(String sentence) {
        return sentence.isEmpty() || sentence.endsWith("?") || sentence.endsWith(".") ? sentence : sentence + ".";
    }
}
