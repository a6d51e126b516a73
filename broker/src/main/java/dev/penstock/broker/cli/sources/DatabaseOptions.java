package dev.penstock.broker.cli.sources;

import dev.penstock.base.config.ConfigLoader;
import dev.penstock.base.config.ConfigProblem;
import dev.penstock.base.config.ConfigRefused;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.cli.common.CliEnvironment;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.common.ExitCode;
import dev.penstock.broker.cli.common.PasswordFile;
import dev.penstock.broker.node.NodeSettings;
import dev.penstock.replicator.SourceConfig;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Options that select a database: by its URL, or by the source in a node's configuration. */
public final class DatabaseOptions {
    private static final String DEFAULT_NAME = "penstock";

    @Parameters(
            paramLabel = "URL",
            arity = "0..1",
            description = "postgresql://user@host:port/database, as for psql or JDBC.")
    private @Nullable String url;

    @Option(names = "--config", paramLabel = "FILE", description = "Use the source in this configuration of a node.")
    private @Nullable Path config;

    @Option(
            names = "--user",
            paramLabel = "ROLE",
            description = "Role to connect with. Default: from the URL, else PGUSER.")
    private String user = "";

    @Mixin
    private final PasswordFile passwordFile = new PasswordFile();

    @Option(
            names = "--publication",
            paramLabel = "NAME",
            description = "Publication. Default: from --config, else penstock.")
    private @Nullable String publication;

    /** Returns whether the user has named a database, its role or its publication. */
    public boolean isGiven() {
        return url != null || config != null || publication != null || !user.isEmpty();
    }

    /**
     * @param command name of the command, for the error message
     * @param options the settings of the source, unless {@code --config} has them
     */
    public SourceConfig source(CliEnvironment cli, String command, SettingValues options) {
        if (url != null && config == null) {
            return named(url, cli, options);
        }
        if (url == null && config != null) {
            return configured(config, cli);
        }
        throw new CommandFailed(
                ExitCode.USAGE,
                "expected either a URL or --config",
                "penstock " + command + " postgresql://user@host:5432/database");
    }

    private SourceConfig named(String text, CliEnvironment cli, SettingValues options) {
        DatabaseArgument target = DatabaseArgument.parse(text, user, cli);
        return new SourceConfig(
                "main",
                target.url().jdbcUrl(),
                target.url().user(),
                password(target::password),
                DEFAULT_NAME,
                publication == null ? DEFAULT_NAME : publication,
                List.of(),
                "",
                "doctor",
                SourceConfig.Limits.defaults(),
                false,
                options);
    }

    /** Options override the configuration. */
    private SourceConfig configured(Path file, CliEnvironment cli) {
        try {
            List<SourceConfig> sources = NodeSettings.sources(
                    ConfigLoader.load(file, cli.environment()).config());
            if (sources.isEmpty()) {
                throw new CommandFailed(ExitCode.USAGE, file + " has no source", "add the section 'source' to it");
            }
            SourceConfig source = sources.get(0);
            return source.withAccount(
                            source.jdbcUrl(), user.isEmpty() ? source.user() : user, password(source.password()))
                    .withNames(
                            source.slot(), publication == null ? source.publication() : publication, source.tables());
        } catch (ConfigRefused e) {
            throw new CommandFailed(
                    ExitCode.USAGE,
                    e.problems().stream().map(ConfigProblem::toString).collect(Collectors.joining("\n")),
                    "see docs/reference/configuration.md");
        }
    }

    private Supplier<String> password(Supplier<String> otherwise) {
        Optional<String> given = passwordFile.password();
        return given.isPresent() ? given::get : otherwise;
    }
}
