package dev.penstock.broker.features.sources.api;

import com.fasterxml.jackson.annotation.JsonUnwrapped;
import dev.penstock.base.ports.ErrorCode;
import dev.penstock.base.settings.CaptureSettings;
import dev.penstock.base.settings.SettingValues;
import dev.penstock.broker.features.sources.NewSource;
import dev.penstock.broker.http.bind.As;
import dev.penstock.broker.http.bind.Codecs;
import dev.penstock.broker.http.bind.Default;
import dev.penstock.broker.http.bind.Doc;
import dev.penstock.broker.http.bind.None;
import dev.penstock.broker.http.bind.Range;
import dev.penstock.broker.http.bind.SettingMembers;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.Api;
import dev.penstock.broker.http.route.Endpoint;
import dev.penstock.broker.http.route.GroupNames;
import dev.penstock.broker.http.route.Route;
import java.net.URL;
import java.util.List;
import java.util.Optional;

/** The parts that several requests about sources have. */
public final class SourceRequests {

    public static final Api API = new Api("sources", "The databases that are read, and their existing rows.");

    static final int MAX_TABLES = 1_000;

    /** A slot may have to be created or dropped, or the database may not respond. */
    static final Route.Wait FOR_DATABASE = exchange -> 30_000;

    static final String URL =
            "`postgresql://user:password@host:port/database?sslmode=require`, or another form that a provider shows.";

    private SourceRequests() {}

    record SourcePath(@As(Name.class) String source) {}

    /** The members of a source beside its name, its URL and its settings. */
    record Details(
            @Doc("Takes precedence over that of the URL. It is stored encrypted, and no response or log has it.")
            Optional<String> password,

            @Doc("Instead of `password`: the name of a file in `node.secrets_dir` of each node.")
            Optional<String> passwordFile,

            @Doc("Is adopted if it exists and is unused. The default is a new slot, `penstock_` and the source's name.")
            Optional<String> slot,

            @Doc("The default is `penstock`.") Optional<String> publication,

            @Doc(
                    "The tables that the source stores, each as `schema.table` or as a pattern such as `public.*`. The default is its whole publication.")
            @Default("")
            @Range(max = MAX_TABLES)
            List<String> tables) {

        NewSource toSource(String name, String url, SettingValues settings) {
            return new NewSource(name, url, slot, publication, tables, settings, password, passwordFile);
        }
    }

    /** The members of a new source beside its name. */
    record Connection(
            @Doc(URL) String url,
            @JsonUnwrapped Details details,
            @JsonUnwrapped @As(NewSettings.class) SettingValues settings) {

        NewSource toSource(String name) {
            return details.toSource(name, url, settings);
        }
    }

    static final class Name extends Codecs.Text {
        Name() {
            super("[A-Za-z0-9_-]{1,75}", name -> GroupNames.checked(name, "source"));
        }
    }

    static final class NewSettings extends SettingMembers.Given {
        NewSettings() {
            super(CaptureSettings.ALL, false);
        }
    }

    /** Begins a route below {@code /v1/sources/{source}}. */
    static Endpoint<SourcePath, None, None> ofSource(String method, String rest, Access access) {
        return API.route(method, "/v1/sources/{source}" + rest, access)
                .parameters(SourcePath.class)
                .fails(ErrorCode.UNKNOWN_STREAM);
    }

    /** Begins a route by which an administrator acts on a source. */
    static Endpoint<SourcePath, None, None> command(String name) {
        return ofSource("POST", "/" + name, Access.admin()).fails(ErrorCode.SOURCE_CONFLICT);
    }
}
