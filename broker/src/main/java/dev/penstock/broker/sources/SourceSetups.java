package dev.penstock.broker.sources;

import dev.penstock.broker.config.ConnectionString;
import dev.penstock.broker.config.DatabaseUrl;
import dev.penstock.broker.config.NumberWords;
import dev.penstock.broker.config.SourceSettings;
import dev.penstock.broker.keys.MasterKey;
import dev.penstock.broker.ports.ErrorCode;
import dev.penstock.broker.ports.Refused;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceSetup;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;

/** Checks what an operator says about a new source, and makes its stored form. Thread-safe; throws {@link Refused}. */
final class SourceSetups {

    private static final int MAX_SLOT_LENGTH = 63;
    private static final String DEFAULT_NAME = "penstock";

    /** Syntax without a path, so that only files from {@code node.secrets_dir} can be sent to a database. */
    private static final String FILE_NAME = "[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}";

    private final ClusterSources sources;
    private final Optional<MasterKey> masterKey;
    private final SecureRandom random = new SecureRandom();

    SourceSetups(ClusterSources sources, Optional<MasterKey> masterKey) {
        this.sources = sources;
        this.masterKey = masterKey;
    }

    SourceSetup of(NewSource source) {
        ConnectionString connection = connection(source);
        byte[] password = password(source, connection)
                .map(text -> encrypted(source.name(), text))
                .orElse(new byte[0]);
        return setup(source, connection.url(), password);
    }

    /** Returns the configuration that the source would have. It needs no master key, because nothing is stored. */
    SourceConfig configOf(NewSource source) {
        ConnectionString connection = connection(source);
        SourceConfig config =
                sources.configOf(new AddedSource(source.name(), 0, setup(source, connection.url(), new byte[0])));
        return password(source, connection)
                .map(text -> config.withAccount(config.jdbcUrl(), config.user(), () -> text))
                .orElse(config);
    }

    private static ConnectionString connection(NewSource source) {
        try {
            return ConnectionString.parse(source.url());
        } catch (IllegalArgumentException e) {
            throw invalid("expected postgresql://user:password@host:port/database as 'url', but " + e.getMessage());
        }
    }

    /** A password or a file that is given beside the URL replaces the password in the URL. */
    private static Optional<String> password(NewSource source, ConnectionString connection) {
        if (source.password().isPresent() && source.passwordFile().isPresent()) {
            throw invalid("expected 'password' or 'password_file', but got both");
        }
        if (source.password().isPresent() || source.passwordFile().isPresent()) {
            return source.password();
        }
        if (connection.hasPlaceholder()) {
            throw invalid(
                    "expected the password of the role in 'url' or in 'password', but the URL has a placeholder for it");
        }
        return Optional.of(connection.password()).filter(text -> !text.isEmpty());
    }

    static void checkTables(List<String> tables) {
        tables.forEach(table -> require(table, SourceSettings.TABLE, SourceSettings.TABLE_IN_WORDS, "tables"));
    }

    private SourceSetup setup(NewSource source, DatabaseUrl url, byte[] password) {
        String ownSlot =
                DEFAULT_NAME + "_" + source.name().toLowerCase(Locale.ROOT).replace('-', '_');
        String slot = source.slot().orElse(ownSlot.substring(0, Math.min(ownSlot.length(), MAX_SLOT_LENGTH)));
        String publication = source.publication().orElse(DEFAULT_NAME);
        require(slot, SourceSettings.SLOT, SourceSettings.SLOT_IN_WORDS, "slot");
        require(publication, SourceSettings.PUBLICATION, SourceSettings.PUBLICATION_IN_WORDS, "publication");
        checkTables(source.tables());
        require(source.numbers().numeric(), SourceSettings.NUMERIC, SourceSettings.NUMERIC_IN_WORDS, "numeric");
        require(source.numbers().bigint(), SourceSettings.BIGINT, SourceSettings.BIGINT_IN_WORDS, "bigint");
        if (!source.numbers().isUsual() && !sources.hasFeatureLevel(NumberWords.FEATURE_LEVEL)) {
            throw new Refused(
                    ErrorCode.SOURCE_CONFLICT,
                    "'bigint' can be chosen when the upgrade of the cluster is finished: a node of the version"
                            + " before does not know it");
        }
        source.passwordFile()
                .ifPresent(file -> require(
                        file, FILE_NAME, "the name of a file in each node's node.secrets_dir", "password_file"));
        return new SourceSetup(
                url.text(),
                url.database(),
                slot,
                publication,
                source.tables(),
                source.numbers().text(),
                source.passwordFile().orElse(""),
                password);
    }

    private byte[] encrypted(String source, String password) {
        return masterKey
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the leader has no master key to encrypt the password with; configure the same cluster.master_key on"
                                + " all nodes and restart them one by one, or name a 'password_file'"))
                .encryptPassword(source, password, random);
    }

    private static void require(String text, String pattern, String inWords, String member) {
        if (!text.matches(pattern)) {
            throw invalid("expected " + inWords + " in '" + member + "'");
        }
    }

    private static Refused invalid(String detail) {
        return new Refused(ErrorCode.INVALID_REQUEST, detail);
    }
}
