package dev.penstock.base.config;

import dev.penstock.base.config.YamlNode.Mapping;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Reads a node's configuration file. */
public final class ConfigLoader {

    /** Far larger than any configuration: a wrong path to a large file is refused, not read. */
    private static final int MAX_FILE_BYTES = 1 << 20;

    private ConfigLoader() {}

    /** @param warnings hints that do not prevent a start; one sentence each */
    public record Loaded(NodeConfig config, List<String> warnings) {
        public Loaded {
            warnings = List.copyOf(warnings);
        }
    }

    /**
     * Reads and checks the file.
     *
     * @param environment the process's environment: for secrets, and for {@code PENSTOCK_SECTION__KEY} overrides
     * @throws ConfigRefused with all problems at once
     */
    public static Loaded load(Path file, Map<String, String> environment) throws ConfigRefused {
        ConfigProblems problems = new ConfigProblems();
        @Nullable NodeConfig config = read(file, environment, problems);
        if (config == null || !problems.isEmpty()) {
            throw new ConfigRefused(problems.sorted());
        }
        return new Loaded(config, problems.warnings());
    }

    private static @Nullable NodeConfig read(Path file, Map<String, String> environment, ConfigProblems problems) {
        @Nullable
        String text = text(
                file,
                MAX_FILE_BYTES,
                problems,
                "; name the penstock.yaml in it",
                "; 'penstock init --nodes …' writes one for each node");
        if (text == null) {
            return null;
        }
        problems.areIn(file.toString(), text);
        Mapping top = new YamlReader(file.toString(), problems).read(text);
        if (!problems.isEmpty() && top.entries().isEmpty()) {
            // Not understood at all: a list of missing keys would only hide that.
            return null;
        }
        EnvironmentOverrides.apply(environment, top, problems);
        AwsVariables.apply(environment, top);
        Path baseDirectory = file.toAbsolutePath().normalize().resolveSibling("");
        SecretBinder secrets = new SecretBinder(problems, environment, baseDirectory);
        BoundValues bound = new BoundValues();
        KnownKeys known = new KnownKeys(NodeConfig.class);
        EnvironmentOverrides.refuseNearOnes(environment, known, text, top, problems);
        @Nullable
        NodeConfig config =
                new RecordBinder(known, problems, secrets, baseDirectory, bound).bind(NodeConfig.class, top, "");
        new NodeChecks(bound, problems).run();
        if (secrets.sawInline()) {
            secrets.warnIfOpenToOthers(file, "secrets");
        }
        bound.filesOf("key_file").forEach(key -> secrets.warnIfOpenToOthers(key, "a private key"));
        return config == null ? null : withSelfAmongPeers(config);
    }

    /** The last two parameters are appended to the message of their problem. */
    static @Nullable String text(
            Path file, int maxBytes, ConfigProblems problems, String ifDirectory, String ifMissing) {
        Place place = Place.of(file.toString());
        if (Files.isDirectory(file)) {
            problems.add(place, "", "expected a file, but it is a directory" + ifDirectory);
            return null;
        }
        // A pipe has no size that could be asked for first.
        try (InputStream in = Files.newInputStream(file)) {
            byte[] bytes = in.readNBytes(maxBytes + 1);
            if (bytes.length > maxBytes) {
                problems.add(place, "", "expected a file of at most " + maxBytes + " bytes; is it the right one?");
                return null;
            }
            return TextBytes.decode(bytes);
        } catch (NoSuchFileException e) {
            problems.add(place, "", "no such file" + ifMissing);
        } catch (TextBytes.NotText e) {
            problems.add(new Place(file.toString(), e.line), "", String.valueOf(e.getMessage()));
        } catch (IOException e) {
            problems.add(place, "", "cannot be read (" + e.getClass().getSimpleName() + "); check its permissions");
        }
        return null;
    }

    /** Adds the node itself as the only peer if the configuration of a single node has no {@code peers}. */
    private static NodeConfig withSelfAmongPeers(NodeConfig config) {
        if (!config.peers().isEmpty()) {
            return config;
        }
        PeerSettings self = new PeerSettings(
                config.node().id(),
                config.http().advertise().orElse(config.http().bind()),
                config.raft().advertise().orElse(config.raft().bind()));
        return new NodeConfig(
                config.cluster(),
                config.node(),
                config.http(),
                config.raft(),
                List.of(self),
                config.source(),
                config.keys(),
                config.metrics(),
                config.limits(),
                config.delivery(),
                config.sqs(),
                config.webhooks(),
                config.storage(),
                config.backup(),
                config.aws(),
                config.timeouts(),
                config.log(),
                config.allowsLoopback(),
                config.insecure());
    }
}
