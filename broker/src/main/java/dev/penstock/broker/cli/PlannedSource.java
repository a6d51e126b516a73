package dev.penstock.broker.cli;

import dev.penstock.broker.config.DatabaseUrl;
import dev.penstock.broker.config.SourceSettings;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Source of a new cluster.
 *
 * @param url URL as given, without the password
 * @param password empty = the nodes take it from the environment
 * @param slot slot that the user has named, which is adopted if it exists
 */
record PlannedSource(
        String url, Optional<String> password, List<String> tables, Optional<String> slot, String publication) {

    private static final Pattern WITH_PASSWORD = Pattern.compile("(postgres(?:ql)?://[^:@/?]+):([^@/]*)@(.*)");

    static Optional<PlannedSource> of(
            String databaseUrl, List<String> tables, Optional<String> slot, Optional<String> publication) {
        checkTables(tables);
        slot.ifPresent(name -> check(name, SourceSettings.SLOT, SourceSettings.SLOT_IN_WORDS + " for --slot"));
        publication.ifPresent(name ->
                check(name, SourceSettings.PUBLICATION, SourceSettings.PUBLICATION_IN_WORDS + " for --publication"));
        if (databaseUrl.isEmpty()) {
            if (slot.isPresent() || publication.isPresent()) {
                throw new CommandFailed(ExitCode.USAGE, "expected --database-url with --slot and --publication", "");
            }
            return Optional.empty();
        }
        String url = databaseUrl;
        Optional<String> password = Optional.empty();
        Matcher matcher = WITH_PASSWORD.matcher(databaseUrl);
        if (matcher.matches()) {
            url = matcher.group(1) + "@" + matcher.group(3);
            password = Optional.of(decoded(matcher.group(2)));
        }
        try {
            DatabaseUrl.parse(url);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "expected --database-url postgresql://user@host:port/database, but " + e.getMessage(),
                    "");
        }
        return Optional.of(new PlannedSource(url, password, tables, slot, publication.orElse("penstock")));
    }

    /** Refuses names that are not {@code schema.table}. */
    static void checkTables(List<String> tables) {
        tables.forEach(table -> check(table, SourceSettings.TABLE, SourceSettings.TABLE_IN_WORDS));
    }

    private static void check(String name, String pattern, String inWords) {
        if (!name.matches(pattern)) {
            throw new CommandFailed(ExitCode.USAGE, "expected " + inWords + ", but got '" + name + "'", "");
        }
    }

    private static String decoded(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    "the password in --database-url has a '%' that is not part of %XX",
                    "write it as %25");
        }
    }

    @Override
    public String toString() {
        return "PlannedSource[" + url + "]";
    }
}
