package dev.penstock.broker.features.sources;

import dev.penstock.base.config.ConnectionString;
import dev.penstock.base.config.DatabaseUrl;
import dev.penstock.base.config.SourceSettings;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.ports.Refused;
import dev.penstock.base.secrets.MasterKey;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.Setting;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.expressions.settings.SettingCodec;
import dev.penstock.replicator.SourceConfig;
import dev.penstock.storage.command.Command;
import dev.penstock.storage.model.AddedSource;
import dev.penstock.storage.model.SourceSetup;
import dev.penstock.storage.model.TableFilter;
import dev.penstock.storage.model.TablePattern;
import dev.penstock.storage.model.TaggedFields;
import java.nio.charset.StandardCharsets;
import java.security.SecureRandom;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.stream.Stream;

/** Checks what an operator says about a new source, and makes its stored form. Thread-safe; throws {@link Refused}. */
public final class SourceSetups {

    private static final int MAX_SLOT_LENGTH = 63;

    public static final String DEFAULT_NAME = "penstock";

    /** Syntax without a path, so that only files from {@code node.secrets_dir} can be sent to a database. */
    private static final String FILE_NAME = "[A-Za-z0-9_-][A-Za-z0-9._-]{0,99}";

    private final ClusterSources sources;
    private final Optional<MasterKey> masterKey;
    private final SettingCodec codec;
    private final SecureRandom random = new SecureRandom();

    SourceSetups(ClusterSources sources, Optional<MasterKey> masterKey) {
        this.sources = sources;
        this.masterKey = masterKey;
        this.codec = new SettingCodec(sources, masterKey);
    }

    AddedSource of(NewSource source) {
        ConnectionString connection = connection(source.url());
        byte[] password = password(source, connection)
                .map(text -> encrypted(source.name(), text))
                .orElse(new byte[0]);
        return setup(source, connection.url(), password);
    }

    /** Fills in what the description leaves out from the stored source of its name, if there is one. */
    NewSource completed(NewSource given) {
        return sources.added(given.name())
                .map(stored -> completed(given, stored))
                .orElse(given);
    }

    private NewSource completed(NewSource given, AddedSource stored) {
        SourceSetup setup = stored.setup();
        String name = given.name();
        String url = given.url().isEmpty() ? setup.url() : given.url();
        boolean keepsLogin = given.passwordFile().isEmpty()
                && password(given, connection(url)).isEmpty();
        return new NewSource(
                name,
                url,
                // A named slot would be adopted.
                given.slot().or(() -> Optional.of(setup.slot()).filter(slot -> !slot.equals(defaultSlot(name)))),
                given.publication().or(() -> Optional.of(setup.publication())),
                given.tables().isEmpty() ? setup.tables() : given.tables(),
                // The Java client sends null for what its caller has not named. A former default must not pass as
                // named.
                codec.open(
                                CaptureSettings.ALL,
                                CaptureSettings.owner(name),
                                CaptureSettings.of(stored),
                                given.settings().withoutNulls())
                        .only(setting -> !CaptureSettings.OF_NEW_SOURCE.all().containsKey(setting)
                                || given.settings().get(setting).isPresent()),
                keepsLogin && setup.password().length > 0 ? Optional.of(decrypted(stored)) : given.password(),
                keepsLogin && !setup.passwordFile().isEmpty()
                        ? Optional.of(setup.passwordFile())
                        : given.passwordFile());
    }

    private String decrypted(AddedSource source) {
        return masterKey
                .flatMap(
                        key -> key.decryptPassword(source.name(), source.setup().password()))
                .orElseThrow(() -> new Refused(
                        ErrorCode.MASTER_KEY,
                        "the stored password was encrypted with another master key; give the password again"));
    }

    /** Returns the command that stores the result of {@link #of}. */
    static Command command(AddedSource source) {
        Command.PutSource put = new Command.PutSource(source.name(), source.setup());
        return source.setup().numeric().isEmpty()
                ? new Command.PutSourceWithSettings(put, CaptureSettings.replacingWith(source.settings()))
                : put;
    }

    /** Returns a stored source with the patterns among these tables, if it lacks any. */
    Optional<AddedSource> withPatterns(String name, List<String> tables) {
        List<String> patterns = new TableFilter(tables)
                .patterns().stream().map(TablePattern::text).toList();
        return sources.added(name)
                .filter(stored -> !stored.setup().tables().containsAll(patterns))
                .map(stored -> withTables(
                        stored,
                        Stream.concat(stored.setup().tables().stream(), patterns.stream())
                                .distinct()
                                .toList()));
    }

    static AddedSource withTables(AddedSource stored, List<String> tables) {
        SourceSetup old = stored.setup();
        SourceSetup setup = new SourceSetup(
                old.url(),
                old.database(),
                old.slot(),
                old.publication(),
                tables,
                old.numeric(),
                old.passwordFile(),
                old.password());
        return new AddedSource(stored.name(), 0, setup, stored.settings());
    }

    /** Returns the configuration that the source would have. It needs no master key, because nothing is stored. */
    SourceConfig configOf(NewSource source) {
        if (source.url().isEmpty() && sources.isConfigured(source.name())) {
            return sources.named(source.name()).config();
        }
        ConnectionString connection = connection(source.url());
        SourceConfig config = sources.configOf(setup(source, connection.url(), new byte[0]));
        return password(source, connection)
                .map(text -> config.withAccount(config.jdbcUrl(), config.user(), () -> text))
                .orElse(config);
    }

    public static String defaultSlot(String source) {
        String slot = DEFAULT_NAME + "_" + source.toLowerCase(Locale.ROOT).replace('-', '_');
        return slot.substring(0, Math.min(slot.length(), MAX_SLOT_LENGTH));
    }

    public static ConnectionString connection(String url) {
        try {
            return ConnectionString.parse(url);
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

    private AddedSource setup(NewSource source, DatabaseUrl url, byte[] password) {
        String slot = source.slot().orElse(defaultSlot(source.name()));
        String publication = source.publication().orElse(DEFAULT_NAME);
        require(slot, SourceSettings.SLOT, SourceSettings.SLOT_IN_WORDS, "slot");
        require(publication, SourceSettings.PUBLICATION, SourceSettings.PUBLICATION_IN_WORDS, "publication");
        checkTables(source.tables());
        TaggedFields settings = settings(source);
        source.passwordFile()
                .ifPresent(file -> require(
                        file, FILE_NAME, "the name of a file in each node's node.secrets_dir", "password_file"));
        SourceSetup setup = new SourceSetup(
                url.text(),
                url.database(),
                slot,
                publication,
                source.tables(),
                "",
                source.passwordFile().orElse(""),
                password);
        return new AddedSource(source.name(), 0, setup, settings);
    }

    private TaggedFields settings(NewSource source) {
        String owner = CaptureSettings.owner(source.name());
        // A source that exists keeps its values of the settings whose default is another one for a new source.
        SettingValues unnamed = sources.added(source.name())
                .map(stored -> SettingValues.stored(CaptureSettings.ALL, CaptureSettings.of(stored))
                        .only(CaptureSettings.OF_NEW_SOURCE.all()::containsKey))
                .orElse(CaptureSettings.OF_NEW_SOURCE);
        SettingValues all = unnamed.changedBy(source.settings().withoutNulls());
        TaggedFields fields = TaggedFields.NONE.changedBy(codec.change(all, owner, TaggedFields.NONE));
        return sources.isOld(source.name()) ? withChoices(fields, source, all) : fields;
    }

    /** A former default is stored once a user has named it, because only that tells it from one that nobody has chosen. */
    private TaggedFields withChoices(TaggedFields fields, NewSource source, SettingValues all) {
        TaggedFields stored =
                sources.added(source.name()).map(CaptureSettings::of).orElse(TaggedFields.NONE);
        TaggedFields chosen = fields;
        for (Setting<?> setting : CaptureSettings.OF_NEW_SOURCE.all().keySet()) {
            if (stored.has(setting.tag()) || source.settings().get(setting).isPresent()) {
                chosen = chosen.with(setting.tag(), all.json(setting).toString().getBytes(StandardCharsets.UTF_8));
            }
        }
        return chosen;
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
