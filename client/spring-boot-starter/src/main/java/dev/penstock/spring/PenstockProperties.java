package dev.penstock.spring;

import dev.penstock.client.PenstockClient;
import java.util.List;
import java.util.Map;
import org.springframework.boot.context.properties.ConfigurationProperties;
import org.springframework.boot.context.properties.bind.DefaultValue;

/** The settings of the client. Spring also takes them from the variables that the client reads without it. */
@ConfigurationProperties("penstock")
record PenstockProperties(
        @DefaultValue List<String> url,
        @DefaultValue("") String token,
        @DefaultValue("") String caFile,
        @DefaultValue("true") boolean consume) {

    boolean hasCluster() {
        return !url.isEmpty() && !token.isBlank();
    }

    PenstockClient client() {
        if (!hasCluster()) {
            throw new IllegalStateException(
                    "expected the properties penstock.url and penstock.token, or the variables PENSTOCK_URL and"
                            + " PENSTOCK_TOKEN, but the " + (url.isEmpty() ? "URL" : "token")
                            + " is not set; a test gets both from @WithThrowawayNode, and penstock.enabled=false turns the starter off");
        }
        return PenstockClient.fromEnvironment(
                Map.of("PENSTOCK_URL", String.join(",", url), "PENSTOCK_TOKEN", token, "PENSTOCK_CA_FILE", caFile));
    }

    @Override
    public String toString() {
        return "PenstockProperties" + url;
    }
}
