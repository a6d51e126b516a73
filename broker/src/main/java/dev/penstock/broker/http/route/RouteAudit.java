package dev.penstock.broker.http.route;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import dev.penstock.base.settings.Setting;
import dev.penstock.broker.http.Headers;
import dev.penstock.broker.http.HttpCounters;
import dev.penstock.broker.http.HttpFailure;
import dev.penstock.broker.http.Response;
import dev.penstock.broker.http.audit.AuditEntry;
import dev.penstock.broker.http.audit.AuditKind;
import dev.penstock.broker.http.audit.AuditTrail;
import dev.penstock.broker.http.audit.AuditedValues;
import dev.penstock.broker.http.auth.Authenticator;
import dev.penstock.broker.http.auth.Scope;
import dev.penstock.broker.http.bind.SettingMembers;
import java.net.InetAddress;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Counts whom the router denies, and has that and each administrative change in the audit trail. Thread-safe. */
final class RouteAudit {

    private static final Pattern PARAMETER = Pattern.compile("\\{([a-z_]+)}");

    /** Members of bodies that name what a request is about. */
    private static final List<String> NAMES =
            List.of("QueueUrl", "QueueName", "SourceArn", "TaskHandle", "name", "id", "table", "stream");

    /** These change nothing and connect to no address that the request names. */
    private static final Set<String> PREVIEWS =
            Set.of("/v1/filters/test", "/v1/transforms/test", "/v1/backfills/preview");

    /** Other routes may ignore the member {@code dry_run}, so it must not keep them out of the trail. */
    private static final Set<String> WITH_DRY_RUN = Set.of(
            "/v1/groups/{group}/seek",
            "/v1/groups/{group}/replays",
            "/v1/groups/{group}/discard",
            "/v1/sources/{source}/replica-identity",
            "/v1/sources/{source}/exclude-columns",
            "/v1/sources/{source}/include-columns");

    /** These are recorded because they connect somewhere or give access, but they set nothing themselves. */
    private static final Pattern SETS_NOTHING =
            Pattern.compile(".*/(test|check|preview|plan|apply|tokens|databases/tables)");

    private final Authenticator authenticator;
    private final AuditTrail trail;
    private final HttpCounters counters;

    RouteAudit(Authenticator authenticator, AuditTrail trail, HttpCounters counters) {
        this.authenticator = authenticator;
        this.trail = trail;
        this.counters = counters;
    }

    /** Nobody is known to have asked: their body is not read. */
    void denied(Exchange exchange, String route, Authenticator.Denied denied, int status) {
        if (denied.reason() != Authenticator.Reason.NOT_KNOWN_YET) {
            String path = HttpFailure.shown(exchange.request().head().rawPath());
            String key = authenticator.named(exchange.request());
            add(exchange, HttpCounters.Denial.valueOf(denied.reason().name()), status, key, route, path);
        }
    }

    void lacksScope(Exchange exchange, Route route, int status) {
        String key = exchange.identity().keyId();
        add(exchange, HttpCounters.Denial.SCOPE, status, key, route.name(), object(exchange, route));
    }

    private void add(
            Exchange exchange, HttpCounters.Denial reason, int status, String key, String route, String object) {
        counters.denied(reason);
        trail.add(new AuditEntry(
                reason.word(),
                status,
                key,
                route,
                object,
                address(exchange),
                exchange.requestId(),
                Map.of(),
                authenticator.isRevokedKey(key)));
    }

    void changed(Exchange exchange, Route route, Response response) {
        ObjectNode body = body(exchange);
        if (PREVIEWS.contains(route.path())
                || (WITH_DRY_RUN.contains(route.path()) && body.path("dry_run").booleanValue())) {
            return;
        }
        boolean hasSet =
                response.status() < 300 && !SETS_NOTHING.matcher(route.path()).matches();
        // A name that the cluster has generated is in the response only.
        String object = new Headers(response.headers())
                .first("Location")
                .map(location -> location.substring(location.lastIndexOf('/') + 1))
                .orElseGet(() -> object(exchange, route));
        trail.add(
                new AuditEntry(
                        "",
                        response.status(),
                        exchange.identity().keyId(),
                        route.name(),
                        object,
                        address(exchange),
                        exchange.requestId(),
                        hasSet ? AuditedValues.of(body, settings(route)) : Map.of()),
                kind(exchange, route));
    }

    private static List<Setting<?>> settings(Route route) {
        return route.contract()
                .flatMap(Contract::body)
                .map(SettingMembers::inBody)
                .orElse(List.of());
    }

    private static AuditKind kind(Exchange exchange, Route route) {
        if (route.makesTokens()) {
            return AuditKind.TOKEN;
        }
        return exchange.identity().may(Scope.ADMIN) ? AuditKind.ADMINISTRATIVE : AuditKind.CLIENT;
    }

    private static String address(Exchange exchange) {
        return exchange.client().map(InetAddress::getHostAddress).orElse("");
    }

    /** The names in the request's path, else the one in its body. */
    private static String object(Exchange exchange, Route route) {
        String named = PARAMETER
                .matcher(route.path())
                .results()
                .map(found -> String.join("", exchange.known(found.group(1))))
                .collect(Collectors.joining("/"));
        return HttpFailure.shown(named.isEmpty() ? nameInBody(exchange) : named);
    }

    private static String nameInBody(Exchange exchange) {
        ObjectNode body = body(exchange);
        return NAMES.stream()
                .filter(name -> body.path(name).isTextual())
                .map(name -> body.path(name).asText())
                .findFirst()
                .orElse("");
    }

    private static ObjectNode body(Exchange exchange) {
        try {
            return exchange.request().json();
        } catch (HttpFailure notWellFormed) {
            return JsonNodeFactory.instance.objectNode();
        }
    }
}
