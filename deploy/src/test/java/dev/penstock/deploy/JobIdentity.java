package dev.penstock.deploy;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.sun.net.httpserver.HttpExchange;
import java.io.IOException;
import java.util.Base64;

/**
 * Imitates the OIDC endpoint from which a job of GitHub Actions gets the proof of its identity. The tokens are not signed, so a registry
 * compares them with {@link #trustedToken}. It has no state.
 */
final class JobIdentity {
    /** With this in {@code ACTIONS_ID_TOKEN_REQUEST_TOKEN}, a job has an identity that no registry trusts. */
    static final String OTHER_JOB = "job-of-another-repository";

    private static final String TRUSTED_JOB = "job-of-the-release";

    private JobIdentity() {}

    /** Gives the shell the variables of a job that has the permission {@code id-token: write}. */
    static void grant(Shell shell, FileServer server) {
        server.route("/id-token", JobIdentity::issue);
        shell.export("GITHUB_ACTIONS", true);
        shell.export("ACTIONS_ID_TOKEN_REQUEST_URL", server.url() + "/id-token?api-version=2.0");
        shell.export("ACTIONS_ID_TOKEN_REQUEST_TOKEN", TRUSTED_JOB);
    }

    static String trustedToken(String audience) {
        return token(TRUSTED_JOB, audience);
    }

    private static void issue(HttpExchange exchange) throws IOException {
        String job = String.valueOf(exchange.getRequestHeaders().getFirst("Authorization"))
                .replace("Bearer ", "");
        String audience = exchange.getRequestURI().getQuery().replace("api-version=2.0&audience=", "");
        if (job.equals(TRUSTED_JOB) || job.equals(OTHER_JOB)) {
            FileServer.respond(exchange, 200, "{\"value\": \"" + token(job, audience) + "\"}");
        } else {
            FileServer.respond(exchange, 401, "{\"message\": \"unknown job\"}");
        }
    }

    /** The repository is private, because for a public one npm would have the package's provenance signed by the real Sigstore. */
    private static String token(String job, String audience) {
        String claims =
                "{\"sub\": \"%s\", \"aud\": \"%s\", \"repository_visibility\": \"private\"}".formatted(job, audience);
        return encoded("{\"alg\": \"none\"}") + "." + encoded(claims) + ".";
    }

    private static String encoded(String json) {
        return Base64.getUrlEncoder().withoutPadding().encodeToString(json.getBytes(UTF_8));
    }
}
