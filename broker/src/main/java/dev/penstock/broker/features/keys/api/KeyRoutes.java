package dev.penstock.broker.features.keys.api;

import dev.penstock.broker.features.keys.KeyService;
import dev.penstock.broker.http.auth.ApiKey;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.route.Access;
import dev.penstock.broker.http.route.ErrorForm;
import dev.penstock.broker.http.route.ProblemForm;
import dev.penstock.broker.http.route.ReaderPool;
import dev.penstock.broker.http.route.Route;
import dev.penstock.broker.http.route.Route.Repeat;
import java.util.List;

/** The keys' part of the table of routes. Stateless. */
public final class KeyRoutes {

    private KeyRoutes() {}

    /** @param configured keys of this node's configuration */
    public static List<Route> of(KeyService keys, List<ApiKey> configured, ClusterKeyUses uses, ReaderPool readers) {
        ErrorForm form = new ProblemForm();
        KeyApi api = new KeyApi(keys, configured, uses, readers);
        return List.of(
                Route.of("GET", "/v1/me", Access.any("it describes the key itself", Scope.values()), form, KeyApi::me),
                Route.of("GET", "/v1/keys", Access.admin().orView(), form, api::list)
                        .onLeader(Repeat.SAFE),
                // A repeated creation or rotation would return a secret that is not valid any more.
                Route.of("POST", "/v1/keys", Access.admin(), form, api::create).onLeaderThenHere(Repeat.NEVER),
                Route.of("POST", "/v1/keys/{key}/rotate", Access.admin(), form, api::rotate)
                        .onLeaderThenHere(Repeat.NEVER),
                Route.of("DELETE", "/v1/keys/{key}", Access.admin(), form, api::revoke)
                        .onLeaderThenHere(Repeat.SAFE));
    }
}
