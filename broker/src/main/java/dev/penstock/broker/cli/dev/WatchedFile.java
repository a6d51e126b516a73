package dev.penstock.broker.cli.dev;

import com.fasterxml.jackson.databind.ObjectMapper;
import dev.penstock.broker.cli.common.CommandFailed;
import dev.penstock.broker.cli.resources.LocalResources;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;

/** A resource file that an editor changes. One thread. */
public final class WatchedFile {
    private final Path path;
    private final Map<String, String> destinations;
    private String seen = "";
    private String read = "";

    public WatchedFile(Path path, Map<String, String> destinations) {
        this.path = path;
        this.destinations = destinations;
    }

    /** Reports a change only when the next call finds the same, because an editor may not have finished writing. */
    public boolean hasChanged() {
        String before = seen;
        seen = version();
        return seen.equals(before) && !seen.equals(read);
    }

    private String version() {
        return path.toFile().lastModified() + " " + path.toFile().length();
    }

    public Declared read() throws IOException, DevException {
        read = version();
        try {
            return new ObjectMapper()
                    .treeToValue(LocalResources.read(path, System.getenv(), destinations), Declared.class);
        } catch (CommandFailed e) {
            throw new DevException(String.valueOf(e.getMessage()));
        }
    }
}
